package dev.seaworthy.server;

import static dev.seaworthy.server.TestCluster.MILLI;
import static dev.seaworthy.server.TestCluster.TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.EventLog.Page;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.server.TestCluster.Pending;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Events and versions of an application, in the server core. */
class ApplicationTest {
    private static final int RETAINED = 40;

    private TestCluster cluster;
    private long session;
    private long sequence;

    @Test
    void subscriberFromNowAtALaggingMemberSkipsWhatWasAcknowledged() {
        start(1, 1, 1);
        cluster.isolate(3);
        execute("a");
        Pending<Page> page = cluster.submit(3, new AwaitEvents("a", AwaitEvents.FROM_NOW, 0));
        cluster.run(10 * MILLI);
        cluster.heal();
        assertEquals(new Page(List.of(), 2), value(page));
    }

    @Test
    void laggingMemberWaitsForTheRequestedEvent() {
        start(1, 1, 1);
        cluster.isolate(3);
        execute("aa");
        Pending<Page> page = cluster.submit(3, new AwaitEvents("a", 3, TIMEOUT));
        cluster.run(10 * MILLI);
        cluster.heal();
        cluster.run(500 * MILLI);
        assertEquals(List.of(), page.outcomes);
        execute("bab");
        assertEquals(
                List.of(4L),
                value(page).events().stream().map(EventLog.Event::sequence).toList());
        assertEquals(6, value(page).next());
    }

    @Test
    void quietTopicAdvancesBeforeItsPositionIsDiscarded() {
        start(1, 1, 1);
        Pending<Page> page = cluster.submit(1, new AwaitEvents("a", 1, TIMEOUT));
        execute("b".repeat(RETAINED / 2));
        execute("b".repeat(RETAINED));
        assertEquals(new Page(List.of(), RETAINED / 2 + 1), value(page));
    }

    @Test
    void positionOutsideTheRetainedEventsIsRejected() {
        start(1, 1, 1);
        Pending<Page> overtaken = cluster.submit(1, new AwaitEvents("a", 1, TIMEOUT));
        execute("a" + "b".repeat(RETAINED));
        assertRejected(Cause.EVENTS_DISCARDED, overtaken);
        assertRejected(Cause.FUTURE_SEQUENCE, cluster.submit(2, new AwaitEvents("a", RETAINED + 3, 0)));
        assertEquals(RETAINED + 2, cluster.call(2, new AwaitEvents("a", 2, 0)).next());
    }

    @Test
    void isolatedMemberDoesNotClaimThatThereAreNoEvents() {
        start(1, 1, 1);
        cluster.isolate(3);
        assertRejected(Cause.NO_LEADER, cluster.submit(3, new AwaitEvents("a", 1, MILLI)));
    }

    @Test
    void manySubscribersAreAnsweredOverSeveralRunsAndWithinTheBudget() {
        start(1, 1, 1);
        List<Pending<Page>> pages = Stream.generate(() -> cluster.submit(1, new AwaitEvents("a", 1, TIMEOUT)))
                .limit(30)
                .toList();
        cluster.run(100 * MILLI);
        execute("a".repeat(RETAINED));
        assertEquals(1, pages.stream().filter(it -> !it.outcomes.isEmpty()).count());
        cluster.run(100 * MILLI);
        assertEquals(9, pages.stream().filter(it -> !it.outcomes.isEmpty()).count());
        for (Pending<Page> page : pages) {
            assertEquals(9, value(page).next());
            cluster.core(1).close(page.handle);
        }
    }

    @Test
    void commandAboveTheClustersVersionNeverReachesTheLog() {
        start(3, 3, 2);
        long applied = cluster.replica(1).appliedIndex();
        for (long node = 1; node <= 3; node++) {
            assertRejected(Cause.VERSION_NOT_SUPPORTED, submit(node, "a", 3));
        }
        assertEquals(applied, cluster.replica(1).appliedIndex());
        assertArrayEquals(new byte[] {2}, value(submit(3, "a", 2)).result());
    }

    @Test
    void commandWaitsForTheUpgradeOfANewCluster() {
        cluster = new TestCluster(id -> application(3));
        cluster.isolate(3);
        cluster.electFirstNode();
        openSession();
        Pending<Submitted> first = submit(2, "a", 3);
        cluster.run(100 * MILLI);
        assertEquals(List.of(), first.outcomes);
        cluster.heal();
        assertArrayEquals(new byte[] {3}, value(first).result());
    }

    @Test
    void earlierReleaseStaysExcludedAfterTheLastTimerHasFired() {
        start(1, 1, 1);
        assertEquals(0, cluster.core(2).requiredCapabilities() & Capabilities.APPLICATION_VERSIONS);
        execute("");
        cluster.run(100 * MILLI);
        assertNotEquals(0, cluster.core(2).requiredCapabilities() & Capabilities.APPLICATION_VERSIONS);
    }

    @Test
    void applicationThatIsDurableOnOneMemberIsNeitherUpgradedNorUsed() {
        cluster = new TestCluster(id -> id == 3 ? announcingCheckpoints(application(2)) : application(2));
        cluster.electFirstNode();
        assertEquals(
                new Outcome.Rejected<>(Cause.MEMBER_STATE_MACHINE_DIFFERS, 3),
                cluster.await(cluster.submit(2, Submit.open())));
    }

    @Test
    void stampedCommandThatADeadLeaderHasCommittedIsUnknown() {
        cluster = new TestCluster(id -> new ApplicationStateMachine(new Publisher(1, true), ApplicationLimits.DEFAULT));
        cluster.electFirstNode();
        openSession();
        cluster.delivers = sent -> !(sent.isForwarding() && sent.from() == 1);
        Pending<Submitted> command = submit(2, "a", 1);
        cluster.run(20 * MILLI);
        cluster.isolate(1);

        assertEquals(new Outcome.Unknown<>(Cause.OUTCOME_UNKNOWN), cluster.await(command));
    }

    private static HostedApplication announcingCheckpoints(HostedApplication application) {
        return (HostedApplication) Proxy.newProxyInstance(
                HostedApplication.class.getClassLoader(),
                new Class<?>[] {HostedApplication.class},
                (proxy, method, arguments) -> method.getName().equals("capabilities")
                        ? application.capabilities() | Capabilities.CHECKPOINTS
                        : method.invoke(application, arguments));
    }

    private void start(int... versions) {
        cluster = new TestCluster(id -> application(versions[(int) id - 1]));
        cluster.electFirstNode();
        openSession();
    }

    private void openSession() {
        session = cluster.call(1, Submit.open()).reply().clientId();
    }

    private static HostedApplication application(int version) {
        return new ApplicationStateMachine(
                new Publisher(version, false),
                new ApplicationLimits(ApplicationLimits.DEFAULT.sessions(), RETAINED, 1 << 20, 1, TIMEOUT));
    }

    private void execute(String topics) {
        assertArrayEquals(new byte[] {1}, value(submit(1, topics, 1)).result());
    }

    private Pending<Submitted> submit(long node, String topics, int version) {
        sequence++;
        return cluster.submit(
                node,
                Submit.execute(7, session, sequence, sequence, topics.getBytes(UTF_8))
                        .withVersion(version));
    }

    private <R> R value(Pending<R> pending) {
        assertNull(cluster.await(pending).cause());
        return ((Outcome.Done<R>) pending.outcomes.get(0)).value();
    }

    private void assertRejected(Cause cause, Pending<?> pending) {
        assertEquals(new Outcome.Rejected<>(cause), cluster.await(pending));
    }

    /** Publishes to the topic of each letter, or else schedules a timer. Answers with the command's version. */
    private record Publisher(int version, boolean stamps) implements InMemoryStateMachine {
        @Override
        public boolean usesStamps(int clusterVersion) {
            return stamps;
        }

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            for (byte topic : command) {
                context.publish(Character.toString(topic), new byte[0]);
            }
            if (command.length == 0) {
                context.schedule("timer", Duration.ZERO);
            }
            return new byte[] {(byte) context.commandVersion()};
        }

        @Override
        public void onTimer(CommandContext context, String timerId) {}

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
