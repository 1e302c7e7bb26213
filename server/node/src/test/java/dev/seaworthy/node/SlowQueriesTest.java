package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import io.netty.util.internal.ThreadExecutorMap;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what queries of a user's state machine do to the node. */
@Timeout(180)
@Tag("e2e")
class SlowQueriesTest {
    private static final int QUERY_MILLIS = 10;

    @TempDir
    Path home;

    private final AtomicInteger applied = new AtomicInteger();

    /** Has no state. */
    private record Answering(Function<byte[], byte[]> answer, AtomicInteger applied) implements StateMachine {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            applied.incrementAndGet();
            return new byte[0];
        }

        @Override
        public byte[] query(byte[] query) {
            return answer.apply(query);
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {
            // There is nothing to restore.
        }
    }

    private static byte[] slowly(byte[] query) {
        long end = System.nanoTime() + QUERY_MILLIS * 1_000_000L;
        while (System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        return query;
    }

    @Test
    void hundredsOfSlowQueriesAtOnceDoNotDeposeTheLeader() throws Exception {
        try (Cluster cluster = new Cluster(home)) {
            cluster.with(it -> it.stateMachine(new Answering(SlowQueriesTest::slowly, applied)))
                    .startAll(3);
            RaftNode leader = cluster.node(cluster.leader());
            assertInstanceOf(
                    ReadOutcome.Answered.class, leader.read(new byte[1]).get());
            long term = leader.status().get().replica().term();
            List<CompletableFuture<ReadOutcome>> reads = new ArrayList<>();
            for (int i = 0; i < 250; i++) {
                reads.add(leader.read(new byte[1]));
            }
            for (CompletableFuture<ReadOutcome> read : reads) {
                assertInstanceOf(ReadOutcome.Answered.class, read.get());
            }
            for (long node = 1; node <= 3; node++) {
                assertEquals(term, cluster.node(node).status().get().replica().term());
            }
        }
    }

    @Test
    void theSocketsAreServedBetweenSlowQueriesThatKeepComing() throws Exception {
        AtomicInteger left = new AtomicInteger(30);
        AtomicInteger inARow = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        try (Cluster cluster = new Cluster(home)) {
            Function<byte[], byte[]> answer = query -> {
                most.accumulateAndGet(inARow.incrementAndGet(), Math::max);
                // Netty turns to its timers after its sockets.
                Future<?> unused =
                        ThreadExecutorMap.currentExecutor().schedule(() -> inARow.set(0), 0, TimeUnit.SECONDS);
                if (left.decrementAndGet() > 0) {
                    unused = cluster.node(1).readLocal(query);
                }
                return slowly(query);
            };
            cluster.with(it -> it.stateMachine(new Answering(answer, applied))).startAll(1);
            cluster.leader();
            cluster.node(1).readLocal(new byte[0]).get();
            Await.until(() -> left.get() == 0);
            assertEquals(1, most.get());
        }
    }

    @Test
    void inputThatArrivesDuringALongTurnDoesNotWaitForATimer() throws Exception {
        long hour = TimeUnit.HOURS.toNanos(1);
        CompletableFuture<Void> answered = new CompletableFuture<>();
        try (Cluster cluster = new Cluster(home)) {
            Function<byte[], byte[]> answer = query -> {
                RaftNode node = cluster.node(1);
                Future<?> unused;
                if (query.length == 0) {
                    // One more than a turn takes, the first of them slow.
                    unused = node.readLocal(new byte[1]);
                    for (int i = 0; i < 256; i++) {
                        unused = node.status();
                    }
                } else {
                    unused = node.status().thenRun(() -> answered.complete(null));
                }
                return slowly(query);
            };
            cluster.with(it -> it.stateMachine(new Answering(answer, applied))
                            .limits(RaftNodeBuilder.DEFAULT_LIMITS
                                    .withTimeoutsNanos(hour, 3 * hour, 6 * hour)
                                    .withDiskStallNanos(6 * hour)))
                    .startAll(1);
            cluster.node(cluster.leader()).propose(new byte[0]).get();
            cluster.node(1).readLocal(new byte[0]).get();
            answered.get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void queriesWaitWhileTheAnswersOfEarlierOnesHaveNotBeenTaken() throws Exception {
        int answerBytes = (int) Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 8) / 2 + 1;
        AtomicInteger built = new AtomicInteger();
        CompletableFuture<Void> listening = new CompletableFuture<>();
        CompletableFuture<Void> taking = new CompletableFuture<>();
        try (Cluster cluster = new Cluster(home)) {
            cluster.with(it -> it.stateMachine(new Answering(
                            query -> {
                                listening.join();
                                built.incrementAndGet();
                                return new byte[answerBytes];
                            },
                            applied)))
                    .startAll(1);
            cluster.leader();
            RaftNode node = cluster.node(1);
            CompletableFuture<Void> first = node.readLocal(new byte[0]).thenAccept(outcome -> taking.join());
            listening.complete(null);
            List<CompletableFuture<Integer>> more = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                more.add(node.readLocal(new byte[0])
                        .thenApply(outcome -> ((ReadOutcome.Answered) outcome).result().length));
            }
            Await.until(() -> built.get() == 2);
            var _ = node.propose(new byte[0]);
            Await.until(() -> applied.get() == 1);
            assertEquals(2, built.get());
            taking.complete(null);
            first.get();
            for (CompletableFuture<Integer> read : more) {
                assertEquals(answerBytes, read.get());
            }
        }
    }

    @Test
    void theAnswersToQueriesThatWereCancelledCountAsTaken() throws Exception {
        int answerBytes = (int) Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 8);
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        try (Cluster cluster = new Cluster(home)) {
            cluster.with(it -> it.stateMachine(new Answering(
                            query -> {
                                cancelled.join();
                                return new byte[query.length * answerBytes];
                            },
                            applied)))
                    .startAll(1);
            cluster.leader();
            cluster.node(1).readLocal(new byte[1]).cancel(false);
            cancelled.complete(null);
            assertInstanceOf(
                    ReadOutcome.Answered.class,
                    cluster.node(1).readLocal(new byte[0]).get(20, TimeUnit.SECONDS));
        }
    }
}
