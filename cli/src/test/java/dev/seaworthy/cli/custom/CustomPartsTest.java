package dev.seaworthy.cli.custom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.node.RaftNodeBuilder;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.Inspector;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and servers on a custom log store and a custom transport. */
@Tag("e2e")
@Timeout(120)
class CustomPartsTest {
    private static final LogStoreProvider STORE = new SingleFileStore.Provider("single-file");
    private static final Member SELF = new Member(1, 1);
    private static final byte[] NOTHING = {};

    private final LocalNetwork network = new LocalNetwork();

    @TempDir
    Path home;

    @Test
    void serversFormRestartAndGrow() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(home, 3, (id, builder) -> {
            builder.stateMachine(new Counter()).snapshotEntries(5);
            builder.logStore(STORE).peerTransport(network.transport(id));
        })) {
            for (long id = 1; id <= 3; id++) {
                assertEquals(id, cluster.restart(id).execute(NOTHING).join()[0]);
            }
            assertEquals(4, cluster.addMember().execute(NOTHING).join()[0]);
            assertTrue(Files.exists(cluster.directory(4).resolve("custom-log/pairs")));
            assertTrue(Files.exists(cluster.directory(4).resolve("founders")));
        }
    }

    @Test
    void firstStartIsRepeatedAfterItsStoreHasFailed() throws IOException {
        RaftServerBuilder builder =
                RaftServer.builder().directory(home).nodeId(1).members("1=127.0.0.1:0");
        builder.stateMachine(new Counter()).logStore(new SingleFileStore.Provider("Not a name"));
        assertThrows(IllegalArgumentException.class, builder::start);

        try (RaftServer server =
                builder.stateMachine(new Counter()).logStore(STORE).start()) {
            assertEquals(1, server.execute(NOTHING).join()[0]);
        }
    }

    @Test
    void directoryOpensOnlyWithItsStoreAndMigratesBothWays() throws Exception {
        format();
        assertEquals(1, count(node().logStore(STORE)));
        assertRefused("in the custom store 'single-file'", node()::start);
        assertRefused("in the custom store 'single-file'", () -> Inspector.verify(home));
        assertRefused("not in the custom store 'other'", node().logStore(new SingleFileStore.Provider("other"))::start);

        LogMigration.migrate(home, STORE, LogStoreKind.SEGMENTS);
        assertRefused("in the store 'segments'", node().logStore(STORE)::start);
        assertEquals(2, count(node()));
        LogMigration.migrate(home, STORE);
        LogMigration.migrate(home, STORE);
        assertEquals(3, count(node().logStore(STORE)));
    }

    @Test
    void storeThatHasLostDataIsNotTakenForAShorterLog() throws Exception {
        format();
        Path file = home.resolve("custom-log/pairs");
        byte[] outdated = Files.readAllBytes(file);
        assertEquals(1, count(node().logStore(STORE)));
        Files.delete(file);
        assertThrows(AmnesiaException.class, node().logStore(STORE)::start);
        Files.write(file, outdated);
        try (RaftNode node = node().logStore(STORE).start()) {
            assertTrue(node.status().join().replica().recovering());
        }
    }

    private void format() {
        RaftNode.format(home, 7, SELF, Configuration.ofVoters(List.of(SELF)), STORE);
    }

    private RaftNodeBuilder node() {
        return RaftNode.builder()
                .identity(7, SELF)
                .directory(home)
                .stateMachine(new Counter())
                .peerTransport(network.transport(1));
    }

    private static int count(RaftNodeBuilder builder) throws Exception {
        try (RaftNode node = builder.start()) {
            while (node.leaderId() == 0) {
                Thread.sleep(5);
            }
            return assertInstanceOf(
                            ProposalOutcome.Committed.class,
                            node.propose(NOTHING).join())
                    .result()[0];
        }
    }

    private static void assertRefused(String words, Executable action) {
        String message = assertThrows(StoreException.class, action).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static final class Counter implements StateMachine {
        private byte count;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return new byte[] {++count};
        }

        @Override
        public byte[] query(byte[] query) {
            return new byte[] {count};
        }

        @Override
        public SnapshotView snapshot() {
            byte captured = count;
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = new DataInputStream(in).readByte();
        }
    }
}
