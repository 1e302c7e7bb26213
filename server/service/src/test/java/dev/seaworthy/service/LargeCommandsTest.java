package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The option {@code maxRequestBytes} of members and hosts. */
@Tag("e2e")
@Timeout(180)
@Tag("release")
class LargeCommandsTest {
    private static final int MIB = 1 << 20;
    private static final int DEFAULT = StateMachineClient.REQUEST_BYTES_MAX;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final HostOptions PATIENT = HostOptions.DEFAULT.withLimits(
            HostOptions.DEFAULT.limits().withTimeoutsNanos(100_000_000, 1_000_000_000, 2_000_000_000));

    @TempDir
    Path home;

    /** Adds up the lengths of its commands. */
    private static final class Lengths implements StateMachine {
        private long sum;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            sum += command.length;
            return query(command);
        }

        @Override
        public byte[] query(byte[] query) {
            return ByteBuffer.allocate(Long.BYTES).putLong(sum).array();
        }

        @Override
        public SnapshotView snapshot() {
            byte[] state = query(new byte[0]);
            return out -> out.write(state);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            sum = new DataInputStream(in).readLong();
        }
    }

    interface Texts {
        void put(String text);

        @Query
        boolean has(String text);
    }

    record Rules(Transaction tx) implements Texts {
        static final Table<Integer, String> TEXTS = Table.of("texts", Integer.class, String.class);
        static final Service<Texts> SERVICE = Service.of(Texts.class, Rules::new);

        @Override
        public void put(String text) {
            tx.put(TEXTS, text.length(), text);
        }

        @Override
        public boolean has(String text) {
            return tx.get(TEXTS, text.length()).filter(text::equals).isPresent();
        }
    }

    @Test
    void membersTakeTheLargestCommandsAndTheirLogOutlivesTheOption() throws Exception {
        int[] limit = {ApiOptions.REQUEST_BYTES_CEILING};
        try (var cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.stateMachine(new Lengths())
                        .maxRequestBytes(limit[0])
                        .requestTimeout(TIMEOUT))) {
            RaftServer follower = followerOf(cluster);
            try (var client = new StateMachineClient(optionsOf(follower))) {
                assertExactLimit(client, limit[0]);
            }
            assertExactLimit(follower, limit[0]);

            long sum = 2L * limit[0];
            limit[0] = DEFAULT;
            LongStream.rangeClosed(1, 3).forEach(cluster::stop);
            for (long id = 1; id <= 3; id++) {
                cluster.restart(id);
            }
            for (RaftServer server : cluster.servers()) {
                assertEquals(sum, number(server.query(new byte[0])));
            }
        }
    }

    @Test
    void limitOfTheMemberThatIsAskedApplies() throws Exception {
        try (var cluster = EmbeddedCluster.start(
                        home,
                        3,
                        (id, server) -> server.stateMachine(new Lengths())
                                .maxRequestBytes(id == 1 ? 4 * MIB : DEFAULT)
                                .keyValueStore(ApiOptions.DEFAULT.withMaxRequestBytes(1000)));
                var raised = new SeaworthyClient(optionsOf(cluster.server(1)));
                var other = new StateMachineClient(optionsOf(cluster.server(2)))) {
            assertEquals(4 * MIB, number(raised.execute(new byte[4 * MIB])));
            assertExactLimit(cluster.server(1), 4 * MIB);
            assertExactLimit(other, DEFAULT);
        }
    }

    @Test
    void serviceOnMembersTakesArgumentsUpToTheSizeOfAValue() throws Exception {
        try (var cluster = EmbeddedCluster.start(
                home,
                3,
                (id, server) -> server.durableStateMachine(Rules.SERVICE.onDisk())
                        .maxRequestBytes(17 * MIB)
                        .requestTimeout(TIMEOUT))) {
            RaftServer follower = followerOf(cluster);
            try (var client = new StateMachineClient(optionsOf(follower))) {
                assertArgumentLimit(client, 16 * MIB);
            }
            assertArgumentLimit(follower, 16 * MIB);
        }
    }

    @Test
    void hostsTakeLargeCommandsOfManyGroupsAtOnce() throws Exception {
        int[] limit = {8 * MIB};
        try (var cluster = EmbeddedGroupCluster.start(
                        home,
                        3,
                        (id, host) -> host.stateMachines(group -> group == 1 ? Rules.SERVICE.inMemory() : new Lengths())
                                .options(PATIENT)
                                .maxRequestBytes(limit[0])
                                .requestTimeout(TIMEOUT));
                var client = new GroupClient(cluster.connectOptions().withTimeout(TIMEOUT))) {
            for (long group = 1; group <= 6; group++) {
                client.createGroup(group, List.of(1L, 2L, 3L)).join();
            }
            assertArgumentLimit(client.group(1), 8 * MIB);
            assertExactLimit(client.group(2), 8 * MIB);
            for (GroupServer host : cluster.servers()) {
                assertExactLimit(host.client().group(2), 8 * MIB);
            }

            cluster.stop(3);
            List<CompletableFuture<byte[]>> sums = LongStream.rangeClosed(3, 6)
                    .mapToObj(group -> client.group(group).execute(new byte[8 * MIB]))
                    .toList();
            sums.forEach(sum -> assertEquals(8 * MIB, number(sum)));
            // The next command needs the host that has to catch up, whatever its own limit is.
            limit[0] = DEFAULT;
            cluster.restart(3);
            cluster.stop(1);
            assertEquals(8 * MIB + 1, number(client.group(3).execute(new byte[1])));
        }
    }

    @Test
    void optionBeyondItsBoundsIsRefused() {
        assertInvalid("to 33554432", () -> RaftServer.builder().maxRequestBytes(32 * MIB + 1));
        assertInvalid("from 1572864", () -> RaftServer.builder().maxRequestBytes(DEFAULT - 1));
        assertInvalid("to 8388608", () -> GroupServer.builder().maxRequestBytes(8 * MIB + 1));
        assertInvalid("an election timeout of 1000 ms", () -> startHost(HostOptions.DEFAULT));
        assertInvalid("memoryBytesMax of 102 MiB", () -> startHost(PATIENT.withMemoryBytesMax(64 * MIB)));
    }

    private void startHost(HostOptions options) throws IOException {
        GroupServer.builder()
                .directory(home)
                .nodeId(1)
                .hosts("1=127.0.0.1:0")
                .clientAddress("127.0.0.1:0")
                .stateMachines(group -> new Lengths())
                .maxRequestBytes(8 * MIB)
                .options(options)
                .start()
                .close();
    }

    private static RaftServer followerOf(EmbeddedCluster cluster) {
        // It is answered, or refused by the state machine, once there is a leader.
        cluster.server(1).query(new byte[0]).exceptionally(refused -> null).join();
        return cluster.server(cluster.server(1).leaderId() == 1 ? 2 : 1);
    }

    private static ConnectOptions optionsOf(RaftServer server) {
        return ConnectOptions.of(server.clientAddress().orElseThrow().toString())
                .withTimeout(TIMEOUT);
    }

    private static void assertExactLimit(StateMachineHandle handle, int limit) {
        long before = number(handle.query(new byte[limit]));
        assertRefused("at most " + limit + " bytes", handle.execute(new byte[limit + 1]));
        assertRefused("at most " + limit + " bytes", handle.query(new byte[limit + 1]));
        // The port does not even read this one.
        assertRefused("maxRequestBytes", handle.execute(new byte[limit + MIB]));
        assertEquals(before + limit, number(handle.execute(new byte[limit])));
    }

    private static void assertArgumentLimit(StateMachineHandle handle, int limit) {
        Texts texts = ServiceClient.of(Texts.class, handle).blocking();
        String text = "x".repeat(limit - 100);
        texts.put(text);
        assertTrue(texts.has(text));
        CallFailedException failure = assertThrows(CallFailedException.class, () -> texts.put("x".repeat(limit)));
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind());
    }

    private static void assertRefused(String text, CompletableFuture<byte[]> answer) {
        var failure = (StateMachineException)
                assertThrows(CompletionException.class, answer::join).getCause();
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind(), failure::toString);
        assertTrue(failure.getMessage().contains(text), failure::toString);
    }

    private static void assertInvalid(String text, Executable action) {
        String message = assertThrows(IllegalArgumentException.class, action).getMessage();
        assertTrue(message.contains(text), message);
    }

    private static long number(CompletableFuture<byte[]> answer) {
        return ByteBuffer.wrap(answer.join()).getLong();
    }
}
