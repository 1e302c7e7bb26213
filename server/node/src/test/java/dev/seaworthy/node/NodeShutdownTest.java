package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.ReplicaObserver;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that a node ends completely, whatever is out of order around it. */
@Timeout(60)
class NodeShutdownTest {
    private static final byte[] ONE = CounterMachine.bytes(1);
    private static final byte[] HOW_MANY = {};
    private static final long NEVER = 1_000_000;

    @TempDir
    Path home;

    private Cluster cluster;

    @BeforeEach
    void make() {
        cluster = new Cluster(home);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
    }

    @Test
    void interruptedThreadStillWaitsForShutdown() throws Exception {
        cluster.startAll(1);
        for (int i = 0; i < 6; i++) {
            Thread.currentThread().interrupt();
            if (i % 2 == 0) {
                cluster.node(1).close();
            } else {
                cluster.node(1).stopNow();
            }
            assertTrue(Thread.interrupted());
            // Refused as long as the data directory is in use.
            cluster.start(1);
        }
    }

    @Test
    void everyFutureCompletesEvenIfLoggingFails() throws Exception {
        ReplicaObserver broken = new ReplicaObserver() {
            @Override
            public void onApplied(LogEntry entry, byte[] result) {
                throw new IllegalStateException("broken");
            }
        };
        Logger logger = (Logger) LoggerFactory.getLogger(RaftNode.class.getPackageName());
        AppenderBase<ILoggingEvent> failing = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                throw new OutOfMemoryError("as if there were none");
            }
        };
        failing.start();
        logger.addAppender(failing);
        try {
            RaftNode node = cluster.with(it -> it.observer(broken)).startAll(1).node(1);
            assertInstanceOf(
                    ReadOutcome.Failed.class, node.readAt(HOW_MANY, NEVER).get());
            node.close();
            assertEquals(HaltCode.INVARIANT_BROKEN, node.status().get().halt().code());
        } finally {
            logger.detachAppender(failing);
        }
    }

    @Tag("slow")
    @Test
    void everyFutureCompletesEvenIfTheExecutorIsShutDown() throws Exception {
        Queue<Runnable> dropped = new ConcurrentLinkedQueue<>();
        cluster.with(it -> it.callbacks(dropped::add)).startAll(1);
        CompletableFuture<ReadOutcome> late = cluster.node(1).readAt(HOW_MANY, NEVER);
        cluster.kill(1);
        assertInstanceOf(ReadOutcome.Failed.class, late.get());
    }

    @Test
    void anExecutorThatDroppedItsWorkIsReplacedWhileTheNodeRuns() throws Exception {
        BlockingQueue<Runnable> queued = new LinkedBlockingQueue<>();
        ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, queued);
        cluster.with(it -> it.callbacks(executor)).startAll(1);
        cluster.add(1);
        RaftNode node = cluster.node(1);
        executor.execute(() -> {
            while (!executor.isShutdown()) {
                Thread.onSpinWait();
            }
        });
        CompletableFuture<ProposalOutcome> first = node.propose(ONE);
        Await.until(() -> !queued.isEmpty());
        executor.shutdownNow();
        assertInstanceOf(ProposalOutcome.Committed.class, first.get());
        assertInstanceOf(ProposalOutcome.Committed.class, node.propose(ONE).get());
    }
}
