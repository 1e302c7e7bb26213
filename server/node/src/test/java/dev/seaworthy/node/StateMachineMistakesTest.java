package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.SessionedStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Mistakes in a state machine, or in its use, are named where a person finds them. */
@Timeout(60)
class StateMachineMistakesTest {
    @TempDir
    Path home;

    private final Logger logger = (Logger) LoggerFactory.getLogger(StateMachineLog.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private Cluster cluster;

    @BeforeEach
    void make() {
        cluster = new Cluster(home);
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.setLevel(Level.WARN);
        logger.addAppender(lines);
    }

    @AfterEach
    void stop() throws Exception {
        cluster.close();
        logger.detachAppender(lines);
        logger.setLevel(null);
    }

    /** A counter without a memory of what it has applied, whose methods fail or are slow on request. */
    private static final class Careless implements StateMachine {
        private final CounterMachine counter = new CounterMachine();
        private long pauseNanos;
        private boolean forgetful;
        private volatile Throwable thrown;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            throwIfAsked(thrown);
            long end = System.nanoTime() + pauseNanos;
            while (System.nanoTime() < end) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            return counter.apply(index, timeNanos, command);
        }

        @Override
        public byte[] query(byte[] query) {
            throwIfAsked(thrown);
            if (query.length == 1) {
                throw new IllegalStateException("no such question");
            }
            return query.length == 0 ? counter.query(query) : null;
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {
                throw new IllegalStateException("cannot write");
            };
        }

        @Override
        public void restore(InputStream in) throws IOException {
            counter.restore(in);
        }

        @Override
        public long lastApplied() {
            return forgetful ? 0 : counter.lastApplied();
        }
    }

    /** Throws checked exceptions, too, without declaring them, as other languages of the JVM do. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwIfAsked(Throwable thrown) throws T {
        if (thrown != null) {
            throw (T) thrown;
        }
    }

    private RaftNode start(Careless machine, int snapshotEntries) throws IOException {
        return cluster.with(it -> it.stateMachine(machine).snapshotEntries(snapshotEntries))
                .startAll(1)
                .node(1);
    }

    private ILoggingEvent said(String part) throws Exception {
        Await.until(() ->
                lines.list.stream().anyMatch(it -> it.getFormattedMessage().contains(part)));
        return lines.list.stream()
                .filter(it -> it.getFormattedMessage().contains(part))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void exceptionInApplyIsLoggedWithItsLocationAndARemedy() throws Exception {
        RaftNode node = start(new Careless(), 1000);
        cluster.add(1);
        node.propose(CounterMachine.POISON).get();
        ILoggingEvent event = said("threw an exception while it applied entry 3, a command of 6 bytes");
        assertTrue(event.getFormattedMessage().contains("correct the state machine"), event.getFormattedMessage());
        assertEquals(
                "CounterMachine.java",
                event.getThrowableProxy()
                        .getStackTraceElementProxyArray()[0]
                        .getStackTraceElement()
                        .getFileName());
    }

    @Test
    void failedQueriesAreLoggedOncePerMinute() throws Exception {
        RaftNode node = start(new Careless(), 1000);
        for (int i = 0; i < 5; i++) {
            assertInstanceOf(
                    ReadOutcome.Failed.class, node.readLocal(new byte[1]).get());
        }
        assertEquals(
                "no such question",
                said("threw an exception during a query of 1 bytes")
                        .getThrowableProxy()
                        .getMessage());
        // On a busy machine, there is also a line about a slow query.
        assertEquals(
                1,
                lines.list.stream()
                        .filter(line -> line.getThrowableProxy() != null)
                        .count());
    }

    @Test
    void aQueryThatThrowsAnErrorOrACheckedExceptionOrAnswersNullFailsAlone() throws Exception {
        Careless machine = new Careless();
        RaftNode node = start(machine, 1000);
        assertEquals(1, cluster.add(1));
        ReadOutcome failed = new ReadOutcome.Failed(Reason.QUERY_FAILED, 0);
        assertEquals(failed, node.readLocal(new byte[2]).get());
        for (Throwable thrown : List.of(new StackOverflowError(), new AssertionError(), new IOException("checked"))) {
            machine.thrown = thrown;
            assertEquals(failed, node.readLocal(new byte[0]).get());
            machine.thrown = null;
            assertInstanceOf(
                    ReadOutcome.Answered.class, node.readLocal(new byte[0]).get());
        }
    }

    @Test
    void aCheckedExceptionInApplyHaltsTheNodeLikeAnyOther() throws Exception {
        Careless machine = new Careless();
        RaftNode node = start(machine, 1000);
        assertEquals(1, cluster.add(1));
        machine.thrown = new IOException("checked");
        node.propose(CounterMachine.POISON).get();
        Await.until(() -> node.status().get().halt() != null);
        assertEquals(HaltCode.STATE_MACHINE_FAILED, node.status().get().halt().code());
    }

    @Test
    void exceptionInASnapshotIsLoggedWithItsLocation() throws Exception {
        start(new Careless(), 1);
        assertEquals(
                "cannot write",
                said("threw an exception while its state was written out for a snapshot")
                        .getThrowableProxy()
                        .getMessage());
    }

    @Test
    void aSlowCommandIsNamedWithItsDuration() throws Exception {
        Careless machine = new Careless();
        machine.pauseNanos = TimeUnit.MILLISECONDS.toNanos(80);
        start(machine, 1000);
        cluster.add(1);
        cluster.add(1);
        String said = said("the state machine took ").getFormattedMessage();
        assertTrue(said.matches("node 1: the state machine took ([89]\\d|\\d{3,}) ms to apply entry 2\\..*"), said);
        assertEquals(1, lines.list.size());
    }

    @Test
    void oneObjectIsNotGivenToTwoNodes() throws Exception {
        Careless machine = new Careless();
        assertRefused(
                "node 1 is using the same object",
                () -> cluster.with(it -> it.stateMachine(machine)).startAll(2));
        StateMachine wrapped = new SessionedStateMachine(machine, SessionLimits.DEFAULT);
        assertRefused(
                "node 1 is using the same object",
                () -> cluster.with(it -> it.stateMachine(wrapped)).start(2));
        cluster.with(it -> it.stateMachine(new Careless())).start(2);
        assertEquals(1, cluster.add(1));
    }

    @Test
    void stateMachineIsReusedAfterARestartOnlyIfItKnowsItsAppliedIndex() throws Exception {
        Careless machine = new Careless();
        start(machine, 1000);
        assertEquals(2, cluster.add(2));
        cluster.kill(1);
        machine.forgetful = true;
        assertRefused("node 1 has used the same object before", () -> cluster.start(1));
        machine.forgetful = false;
        cluster.start(1);
        assertEquals(2, cluster.count(1));
    }

    private interface Start {
        void run() throws IOException;
    }

    private static void assertRefused(String why, Start start) {
        String said = assertThrows(IllegalArgumentException.class, start::run).getMessage();
        assertTrue(said.contains(why), said);
        assertTrue(said.contains("a new state machine"), said);
    }

    @Tag("slow")
    @Test
    void exceptionInAGroupOfAHostIsLoggedWithItsStackTrace() throws Exception {
        try (HostCluster hosts = new HostCluster(home, 1, HostOptions.DEFAULT)) {
            hosts.createGroups(2, List.of(1L));
            hosts.propose(2, CounterMachine.POISON);
            ILoggingEvent line = said("host 1, group 2: the state machine threw an exception while it applied");
            assertTrue(line.getThrowableProxy().getMessage().contains("cannot digest"), line.toString());
        }
    }
}
