package dev.seaworthy.cli.embedded;

import static dev.seaworthy.cli.embedded.CounterLogic.await;
import static dev.seaworthy.cli.embedded.CounterLogic.bytes;
import static dev.seaworthy.cli.embedded.CounterLogic.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each entry point refuses the directory of the other, also as earlier releases have left it. */
@Tag("e2e")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OtherRuntimeTest {
    private static final Member SELF = new Member(1, 11);

    @TempDir
    Path data;

    @BeforeEach
    void format() {
        RaftNode.format(data, 42, SELF, Configuration.ofVoters(List.of(SELF)));
    }

    private RaftNode node() throws IOException {
        return RaftNode.builder()
                .identity(42, SELF)
                .directory(data)
                .stateMachine(new KvStateMachine())
                .start();
    }

    private RaftServerBuilder server() {
        return RaftServer.builder().nodeId(1).directory(data).members("1=127.0.0.1:0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serverRefusesTheDataOfANode(boolean hasSnapshot) throws Exception {
        try (RaftNode node = node()) {
            await(() -> node.propose(bytes("SET x")).join() instanceof ProposalOutcome.Committed);
            if (hasSnapshot) {
                node.takeSnapshot().join();
            }
        }
        assertRefused(
                "RaftNode",
                () -> server().stateMachine(new MemoryCounter()).start().close());
        assertRefused(
                "RaftNode",
                () -> server().durableStateMachine(LevelDbCounter::new).start().close());
        node().close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nodeRefusesTheDataOfAServer(boolean hasSnapshot) throws Exception {
        try (RaftServer server = server().stateMachine(new KvStateMachine()).start()) {
            // The first entry opens the term, and the next ones are the server's own.
            await(() -> metric(server, "raft_applied_index") > 1);
            if (hasSnapshot) {
                server.takeSnapshot().join();
            }
        }
        assertRefused("RaftServer", () -> node().close());
        Files.delete(data.resolve("addresses"));
        server().stateMachine(new KvStateMachine()).start().close();
    }

    /** With the marker, and then without it. */
    private void assertRefused(String owner, Executable start) throws IOException {
        do {
            Map<Path, ByteBuffer> before = contents(data);
            String refusal = assertThrows(StoreException.class, start).getMessage();
            assertTrue(refusal.contains("belongs to a " + owner), refusal);
            assertEquals(before, contents(data));
        } while (Files.deleteIfExists(data.resolve("runtime")));
    }

    static Map<Path, ByteBuffer> contents(Path data) throws IOException {
        Map<Path, ByteBuffer> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(it -> Files.isRegularFile(it) && !it.endsWith("lock"))
                    .toList()) {
                contents.put(file, ByteBuffer.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }
}
