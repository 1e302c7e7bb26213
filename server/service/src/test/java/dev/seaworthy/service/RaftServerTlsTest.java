package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class RaftServerTlsTest {
    @Test
    void membersJoinOverTlsAndAClientWithoutItIsRefused(@TempDir Path home) throws Exception {
        TlsFiles tls = new Certificates(home.resolve("ca"))
                .certificate("member", "dns:localhost,ip:127.0.0.1,uri:seaworthy:node:1,uri:seaworthy:node:2", "-1H");
        AtomicInteger applied = new AtomicInteger();
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                        home,
                        1,
                        (id, server) -> server.tls(tls)
                                .logStore(LogStoreKind.SEGMENTS)
                                .metricsAddress("127.0.0.1:0")
                                .stateMachine(new NoOpStateMachine(applied::incrementAndGet)));
                StateMachineClient plaintext = new StateMachineClient(cluster.connectOptions())) {
            RaftServer added = cluster.addMember();
            added.execute(new byte[1]).join();
            added.query(new byte[1]).join();

            assertThrows(CompletionException.class, plaintext.execute(new byte[1], Duration.ofMillis(500))::join);
            assertEquals(2, applied.get());
            assertEquals(LogStoreKind.SEGMENTS, DataDirectory.logStoreOf(cluster.directory(2)));
            assertTrue(added.metricsAddress().isPresent());
        }
    }
}
