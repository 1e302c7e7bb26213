package dev.seaworthy.cli.typed;

import static dev.seaworthy.cli.typed.Deployment.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.RejectedException;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters whose replicas all run every command, like those that release 0.5.0 has created. */
@Tag("e2e")
@Timeout(120)
class UnswitchedClusterTest {
    interface Points {
        void buy();

        void remindAtOnce();

        @OnTimer
        void remind();

        @Query
        long points();

        @Query
        long pointsAfter(Duration work);
    }

    @Version(2)
    interface NewPoints extends Points {}

    record Rules(Transaction tx, long step) implements NewPoints {
        static final Table<String, Long> POINTS = Table.of("points", String.class, Long.class);

        @Override
        public void buy() {
            tx.put(POINTS, "ann", points() + step);
        }

        @Override
        public void remindAtOnce() {
            tx.schedule("reminder", Duration.ZERO, Points.class, Points::remind);
        }

        @Override
        public void remind() {
            throw new RejectedException("no address");
        }

        @Override
        public long points() {
            return tx.get(POINTS, "ann").orElse(0L);
        }

        @Override
        public long pointsAfter(Duration work) {
            long end = System.nanoTime() + work.toNanos();
            while (System.nanoTime() - end < 0) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            return points();
        }
    }

    @TempDir
    Path home;

    private final Map<Long, HaltCode> halts = new ConcurrentHashMap<>();
    private volatile Service<?> service = Service.of(Points.class, tx -> new Rules(tx, 1));
    private volatile boolean hidesEvaluator = true;

    /** Has only the interfaces that the state machine had in 0.5.0. */
    private static Object hide(Object machine, Class<?>... types) {
        return Proxy.newProxyInstance(Points.class.getClassLoader(), types, (proxy, method, arguments) -> {
            try {
                return method.invoke(machine, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private EmbeddedCluster startWithOnePoint(boolean onDisk, int size) throws IOException {
        EmbeddedCluster cluster = EmbeddedCluster.start(home, size, (id, server) -> {
            server.requestTimeout(Duration.ofMinutes(1)).haltListener(halt -> halts.put(id, halt.code()));
            DurableStateMachine.Factory databases = service.onDisk();
            if (onDisk) {
                server.durableStateMachine(
                        hidesEvaluator
                                ? directory ->
                                        (DurableStateMachine) hide(databases.open(directory), DurableStateMachine.class)
                                : databases);
            } else {
                server.stateMachine(
                        hidesEvaluator
                                ? (InMemoryStateMachine)
                                        hide(service.inMemory(), InMemoryStateMachine.class, Digested.class)
                                : service.inMemory());
            }
        });
        at(cluster, 1).buy();
        hidesEvaluator = false;
        for (long id = 1; id <= size; id++) {
            assertEquals(1, at(cluster, id).points());
            cluster.restart(id);
        }
        return cluster;
    }

    private static Points at(EmbeddedCluster cluster, long id) {
        return ServiceClient.of(Points.class, cluster.server(id)).blocking();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(1)
    void memberWhoseNewVersionBehavesDifferentlyHaltsWhileTheOthersAgree(boolean onDisk) throws Exception {
        try (EmbeddedCluster cluster = startWithOnePoint(onDisk, 3)) {
            // Without a snapshot, a member in memory would already differ in its replay.
            assertEquals(1, at(cluster, 1).points());
            cluster.server(1).takeSnapshot().join();
            service = Service.of(NewPoints.class, tx -> new Rules(tx, 2));
            cluster.restart(1);
            at(cluster, 2).buy();
            await(() -> !halts.isEmpty());
            at(cluster, 3).buy();
            assertEquals(
                    List.of(3L, 3L),
                    List.of(at(cluster, 2).points(), at(cluster, 3).points()));
            assertEquals(Map.of(1L, HaltCode.DIVERGED), halts);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @DefaultCases(2)
    void queryIsLimitedOnlyByItsCaller(boolean onDisk) throws Exception {
        service = service.withCallTimeout(Duration.ofMillis(100));
        try (EmbeddedCluster cluster = startWithOnePoint(onDisk, 1)) {
            assertEquals(1, at(cluster, 1).pointsAfter(Duration.ofSeconds(1)));
        }
    }

    @Test
    void queriesInMemoryRunOneAtATime() throws Exception {
        try (EmbeddedCluster cluster = startWithOnePoint(false, 1)) {
            Set<Thread> threads = ConcurrentHashMap.newKeySet();
            service = Service.of(Points.class, tx -> {
                threads.add(Thread.currentThread());
                return new Rules(tx, 1);
            });
            ServiceClient<Points> client = ServiceClient.of(Points.class, cluster.restart(1));
            client.blocking().points();
            threads.clear();

            Stream.generate(() -> client.callAsync(it -> it.pointsAfter(Duration.ofMillis(50))))
                    .limit(4)
                    .toList()
                    .forEach(CompletableFuture::join);

            assertEquals(1, threads.size());
        }
    }

    @Test
    void declaredExceptionOfATimerIsLogged() throws Exception {
        BlockingQueue<LogRecord> records = new LinkedBlockingQueue<>();
        Logger logger = Logger.getLogger("dev.seaworthy.typed");
        Handler capture = new Handler() {
            @Override
            public void publish(LogRecord record) {
                records.add(record);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(capture);
        try (EmbeddedCluster cluster = startWithOnePoint(false, 1)) {
            at(cluster, 1).remindAtOnce();
            LogRecord record = records.take();
            assertTrue(record.getMessage().matches("the timer remind .* no effect: .*no address"), record.getMessage());
            assertEquals(RejectedException.class, record.getThrown().getClass());
            assertEquals(
                    List.of(), ServiceClient.of(Points.class, cluster.server(1)).parkedTimers());
        } finally {
            logger.removeHandler(capture);
        }
    }
}
