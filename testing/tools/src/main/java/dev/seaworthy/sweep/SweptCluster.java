package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertDoesNotThrow;
import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertInstanceOf;
import static dev.seaworthy.sweep.Checks.assertTrue;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.server.repair.HostConnection;
import dev.seaworthy.server.repair.HostEndpoints;
import dev.seaworthy.sim.group.served.DirectConnection;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.sweep.fs.Faults;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Hosts in virtual time. Group 1 has the series 'a', group 2 has 'b', and so on. */
final class SweptCluster {
    private static final long TIMEOUT_NANOS = 3 * HostOptions.DEFAULT.limits().electionTimeoutMaxNanos();

    final boolean isDurable;
    long now;

    Predicate<Bundle.Item> delivers = item -> true;

    /** Runs when a host has received a backup, before that replaces any replica. */
    Runnable beforeRestore = () -> {};

    /** Those of host 1, whose end also ends the operator's command. */
    private final Faults faults;

    private final TreeMap<Long, SweptHost> hosts = new TreeMap<>();

    SweptCluster(boolean isDurable, Faults faults) {
        this.isDurable = isDurable;
        this.faults = faults;
    }

    static char seriesOf(long groupId) {
        return (char) ('a' + groupId - 1);
    }

    static void format(Path data, long nodeId, int hosts, LogStoreKind kind) {
        Configuration all = Configuration.ofVoters(LongStream.rangeClosed(1, hosts)
                .mapToObj(id -> new Member(id, 100 + id))
                .toList());
        Member self = new Member(nodeId, 100 + nodeId);
        HostDirectory.init(
                data, new StoreIdentity(7, self), all, kind, (store, slots) -> SharedLog.init(store, slots, self, all));
    }

    void start(long nodeId, Path data) {
        hosts.put(nodeId, new SweptHost(this, data));
    }

    SweptHost host(long nodeId) {
        return hosts.get(nodeId);
    }

    boolean runs(long nodeId) {
        return hosts.containsKey(nodeId) && host(nodeId).running() != null;
    }

    private List<SweptHost> running() {
        return hosts.keySet().stream().filter(this::runs).map(this::host).toList();
    }

    void stop() {
        running().forEach(SweptHost::stop);
    }

    void send(Member to, ByteBuffer frame) {
        if (runs(to.nodeId())) {
            SweptHost receiver = host(to.nodeId());
            receiver.execute(() -> receiver.host.receive(frame));
        }
    }

    HostEndpoints endpoints() {
        return new HostEndpoints(
                hosts.values().stream()
                        .<HostConnection>map(DirectConnection::new)
                        .toList(),
                TIMEOUT_NANOS,
                () -> now,
                nanos -> runUntil(nanos, () -> false));
    }

    /** Lets elections and openings end. */
    void settle() {
        runUntil(TIMEOUT_NANOS, () -> false);
    }

    boolean await(BooleanSupplier condition) {
        return runUntil(10 * TIMEOUT_NANOS, condition);
    }

    private boolean runUntil(long nanos, BooleanSupplier condition) {
        for (long end = now + nanos; now < end && !condition.getAsBoolean(); ) {
            now = Math.max(
                    now + 100_000,
                    running().stream().mapToLong(SweptHost::nextDeadlineNanos).reduce(end, Math::min));
            running().stream().filter(it -> it.nextDeadlineNanos() <= now).forEach(SweptHost::turn);
            faults.requireAlive();
        }
        return condition.getAsBoolean();
    }

    void create(long groupId, List<Long> nodeIds) {
        assertTrue(await(() -> leaderOf(GroupCatalog.GROUP_ID).isPresent()));
        SweptHost leader = leaderOf(GroupCatalog.GROUP_ID).orElseThrow();
        assertEquals(
                Optional.of(new GroupOutcome.Done()),
                leader.<GroupOutcome>await((calls, done) -> leader.host.createGroup(groupId, nodeIds, done)));
    }

    private Optional<SweptHost> leaderOf(long groupId) {
        return running().stream()
                .filter(it -> {
                    GroupStatus status = it.host.status(groupId);
                    return status.replica() != null
                            && status.replica().leaderId()
                                    == status.replica().self().nodeId()
                            && status.appliedIndex() == status.replica().lastIndex();
                })
                .findFirst();
    }

    /** What a group serves; empty if it has no leader. */
    Optional<String> valuesOf(long groupId) {
        runUntil(2 * TIMEOUT_NANOS, () -> leaderOf(groupId).isPresent());
        return leaderOf(groupId).map(it -> valuesOn(it, groupId));
    }

    private static String valuesOn(SweptHost host, long groupId) {
        return new String(assertDoesNotThrow(() -> host.machines.get(groupId).query(null)), ISO_8859_1);
    }

    /** Each group serves exactly so many values of its series, and so does each follower that has caught up. */
    void checkServes(Map<Long, Integer> counts) {
        counts.forEach(this::checkGroup);
    }

    private void checkGroup(long groupId, int count) {
        String expected = Values.upTo(seriesOf(groupId), count);
        assertEquals(Optional.of(expected), valuesOf(groupId));
        long applied = leaderOf(groupId).orElseThrow().host.status(groupId).appliedIndex();
        for (SweptHost other : running()) {
            GroupStatus status = other.host.status(groupId);
            if (status.replica() != null && status.appliedIndex() == applied) {
                assertEquals(expected, valuesOn(other, groupId));
            }
        }
    }

    /** Commits the next value of a group's series, and returns its number. */
    int write(long groupId) {
        int next = Values.count(valuesOf(groupId).orElseThrow(), seriesOf(groupId)) + 1;
        SweptHost leader = leaderOf(groupId).orElseThrow();
        propose(
                leader,
                groupId,
                Values.execute(propose(leader, groupId, Values.openSession()), Values.of(seriesOf(groupId), next)));
        return next;
    }

    private static long propose(SweptHost leader, long groupId, byte[] command) {
        Optional<ProposalOutcome> outcome =
                leader.await((calls, done) -> leader.host.requests().propose(groupId, command, done::accept));
        return assertInstanceOf(ProposalOutcome.Committed.class, outcome.orElseThrow())
                .id()
                .index();
    }
}
