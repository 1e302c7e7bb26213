package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A node starts again in the heap in which it ran, even if its log is larger than that heap. */
@Tag("e2e")
class SmallHeapTest {
    private static final int COMMAND_BYTES = 500_000;
    private static final int COMMANDS = 200;
    private static final Member SELF = new Member(1, 1);

    @ParameterizedTest
    @EnumSource
    @DefaultCases(1)
    void logLargerThanTheHeapIsReplayed(LogStoreKind logStore, @TempDir Path home) throws Exception {
        Path directory = home.resolve("data");
        RaftNode.format(directory, 1, SELF, Configuration.ofVoters(List.of(SELF)), logStore);

        OtherJvm.run(1024, SmallHeapTest.class, "-Xmx48m", "-Ddirectory=" + directory);
    }

    public static void main(String[] arguments) throws Exception {
        try (RaftNode node = start()) {
            for (int i = 0; i < COMMANDS; i++) {
                propose(node, COMMAND_BYTES);
            }
        }
        try (RaftNode node = start()) {
            Await.until(() -> node.status().get().replica().commitIndex() > COMMANDS);
            assertEquals((long) COMMANDS * COMMAND_BYTES + 1, propose(node, 1));
        }
    }

    private static RaftNode start() throws Exception {
        RaftNode node = RaftNode.builder()
                .identity(1, SELF)
                .directory(Path.of(System.getProperty("directory")))
                .stateMachine(new ByteCounter())
                .listen(new HostPort("127.0.0.1", 0))
                .snapshotEntries(1_000_000)
                .start();
        Await.until(() -> node.leaderId() == SELF.nodeId());
        return node;
    }

    private static long propose(RaftNode node, int bytes) throws Exception {
        ProposalOutcome outcome = node.propose(new byte[bytes]).get();
        return CounterMachine.number(
                assertInstanceOf(ProposalOutcome.Committed.class, outcome).result());
    }

    /** Counts the bytes of all commands. */
    private static final class ByteCounter implements StateMachine {
        private long total;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            total += command.length;
            return query(command);
        }

        @Override
        public byte[] query(byte[] query) {
            return CounterMachine.bytes(total);
        }

        @Override
        public SnapshotView snapshot() {
            byte[] content = CounterMachine.bytes(total);
            return out -> out.write(content);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            total = CounterMachine.number(in.readAllBytes());
        }
    }
}
