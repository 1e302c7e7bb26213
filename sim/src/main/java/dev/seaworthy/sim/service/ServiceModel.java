package dev.seaworthy.sim.service;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.oracle.ServiceBounds;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Which members must serve, and since when. Every bound on time before the end of a run refers to this.
 *
 * <p>A member is <em>healthy</em> if no fault affects it, and its release is {@linkplain ReplicaSet#runsUsableRelease
 * usable}. It <em>serves</em> if it also has all its data and follows the leader closely, as a majority does, and
 * neither the leader nor the configuration changes. The other members do not matter. Other oracles check that a healthy
 * majority gets there.
 */
public final class ServiceModel {
    private static final long NEVER = Long.MAX_VALUE;

    /** A leader with these faults may stay, and then has to let the others serve. */
    private static final Set<FaultKind> TOLERABLE = EnumSet.of(FaultKind.SLOW_DISK, FaultKind.FILE_SHORTAGE);

    /** These may slow a leader down so much that it has to be replaced. If it stays, it has to let the others serve. */
    static final Set<FaultKind> DELAYING = EnumSet.of(FaultKind.LOSS, FaultKind.BANDWIDTH, FaultKind.SLOW_DATABASE);

    /** For how many progress units the frames that another fault has delayed may still arrive. */
    private static final int AFTEREFFECT_UNITS = 4;

    private final World world;
    private final ReplicaSet replicas;
    private final ServiceBounds bounds;
    private final DivergenceOracle divergences;

    /** By node, since when it has been healthy and has followed the leader closely. */
    private final long[] followsSinceNanos;

    /** By node, when something last held it up. */
    private final long[] disturbedNanos;

    /** By node, when a frame from the leader was last lost. */
    private final long[] lostNanos;

    /** Since when that holds for a majority. */
    private long sinceNanos = NEVER;

    private int leader;

    /** Until when calls may end that a leader with a {@linkplain #DELAYING delaying} fault has served. */
    private long delayedUntilNanos;

    /** The leader's last index at the last check, and at the one before. */
    private long lastIndex;

    private long dueIndex;

    public ServiceModel(World world, ReplicaSet replicas) {
        this.world = world;
        this.replicas = replicas;
        divergences = new DivergenceOracle(world, this);
        bounds = ServiceBounds.of(world.scenario());
        followsSinceNanos = new long[world.scenario().nodes() + 1];
        Arrays.fill(followsSinceNanos, NEVER);
        disturbedNanos = new long[followsSinceNanos.length];
        lostNanos = new long[followsSinceNanos.length];
        world.disturbances().onBegin(this::disturb);
    }

    public ServiceBounds bounds() {
        return bounds;
    }

    /** Within how long a call that ends now must have succeeded. */
    public long callNanos() {
        return world.now() < delayedUntilNanos ? bounds.noisyCallNanos() : bounds.callNanos();
    }

    public boolean isHealthy(int node) {
        return replicas.replica(node) != null
                && replicas.runsUsableRelease(node)
                && world.disturbances().healthyNanos(node) > 0;
    }

    /** Whether the healthy members that have all their data are a quorum. */
    public boolean hasHealthyQuorum(Configuration configuration) {
        return isQuorum(configuration, node -> isHealthy(node) && !replicas.isRecovering(node));
    }

    private boolean isQuorum(Configuration configuration, IntPredicate counts) {
        return configuration.isQuorum(member -> runs(member) && counts.test((int) member.nodeId()));
    }

    /** Whether a node runs this very member. */
    public boolean runs(Member member) {
        Replica replica = member.nodeId() > world.scenario().nodes() ? null : replicas.replica((int) member.nodeId());
        return replica != null && replica.core().self().equals(member);
    }

    public DivergenceOracle divergences() {
        return divergences;
    }

    ReplicaSet replicas() {
        return replicas;
    }

    /** Since when a majority has served; {@link Long#MAX_VALUE} if none does. */
    public long servingSinceNanos() {
        return sinceNanos;
    }

    /** The same for one member. */
    public long servingSinceNanos(int node) {
        return Math.max(sinceNanos, followsSinceNanos[node]);
    }

    /** Why a call that has arrived at this time need not succeed; null if it must. */
    public String excuse(int node, long arrivedNanos) {
        if (servingSinceNanos(node) <= arrivedNanos - bounds.settleNanos()) {
            // Members are checked only periodically.
            return replicas.replica(node).core().leaderId() == 0
                            && (world.network().hasStalled(arrivedNanos - bounds.settleNanos())
                                    || lostNanos[node] > arrivedNanos - bounds.settleNanos())
                    ? "heartbeats were delayed or lost"
                    : null;
        } else if (!isMember(node)) {
            return "the process is no member";
        } else if (!isHealthy(node)) {
            return "the process has a fault";
        } else if (!hasHealthyQuorum(replicas.oracles().committedConfiguration())) {
            return "no majority is healthy";
        }
        return leader != 0 && !isHealthy(leader) ? "the leader has a fault" : "the majority is settling";
    }

    /** Whether all members have had to serve since this time. */
    public boolean allServe(long nanos) {
        return replicas.oracles().committedConfiguration().members().stream()
                .allMatch(it -> runs(it) && excuse((int) it.nodeId(), nanos) == null);
    }

    /** Something may hold up a member for a while, or {@linkplain Disturbances#ALL all}. */
    public void disturb(int node) {
        if (node == Disturbances.ALL || node == leader) {
            Arrays.fill(followsSinceNanos, NEVER);
        }
        followsSinceNanos[node] = NEVER;
        disturbedNanos[node] = world.now();
        updateMajority();
    }

    /** The network has lost a frame. */
    public void onFrameLost(int from, int to) {
        lostNanos[to] = from == leader ? world.now() : lostNanos[to];
    }

    public void onEvent(TriggerEvent event, int node) {
        switch (event) {
            case BECAME_LEADER -> disturb(Disturbances.ALL);
            case STEPPED_DOWN, CONFIGURATION_APPENDED, TRANSFER_STARTED, SNAPSHOT_INSTALLED -> disturb(node);
            default -> {}
        }
    }

    /** Called twice per progress unit. */
    public void check() {
        leader = replicas.oracles().leader();
        Replica leading = leader == 0 ? null : replicas.replica(leader);
        boolean isLed = leading != null && isSteady(leading.core());
        if (isLed && leadsInSpiteOfDelays()) {
            delayedUntilNanos = world.now() + bounds.noisyCallNanos();
        }
        for (int node = 1; node < followsSinceNanos.length; node++) {
            followsSinceNanos[node] = isLed && follows(node) ? Math.min(followsSinceNanos[node], world.now()) : NEVER;
        }
        updateMajority();
        dueIndex = lastIndex;
        lastIndex = leading == null ? lastIndex : leading.core().lastEntry().index();
    }

    /** During a transfer, the leader rejects writes. Other oracles bound how long it may take. */
    private boolean isSteady(RaftCore leading) {
        return (isHealthy(leader) || leadsInSpiteOfItsDisk() || leadsInSpiteOfDelays())
                && !leading.configuration().isJoint()
                && leading.status().transferTarget() == null
                && leading.configurationIndex() == replicas.oracles().committedConfigurationIndex();
    }

    /** The others commit without the leader's disk. But a database on that disk must apply each command. */
    private boolean leadsInSpiteOfItsDisk() {
        return replicas.runsUsableRelease(leader)
                && !replicas.hasDatabase(leader)
                && world.faults()
                        .hasSufferedOnly(
                                leader,
                                TOLERABLE,
                                AFTEREFFECT_UNITS * world.scenario().progressUnitNanos());
    }

    private boolean leadsInSpiteOfDelays() {
        return !isHealthy(leader)
                && world.now() - Math.max(disturbedNanos[leader], disturbedNanos[Disturbances.ALL])
                        > bounds.electionNanos()
                && IntStream.range(1, disturbedNanos.length).allMatch(replicas::runsNewestRelease)
                && world.faults().hasSufferedOnly(leader, DELAYING, bounds.electionNanos());
    }

    private boolean follows(int node) {
        return isHealthy(node)
                && isMember(node)
                && !replicas.isRecovering(node)
                && (replicas.replica(node).core().leaderId() == leader
                                && replicas.replica(node).appliedIndex() >= dueIndex
                        || hasHadTimeToCatchUp(node));
    }

    /** Only the disks and links of hosts have a longest delay. A snapshot has none, because of its rate limit. */
    private boolean hasHadTimeToCatchUp(int node) {
        long undisturbedNanos = world.now() - Math.max(disturbedNanos[node], disturbedNanos[Disturbances.ALL]);
        return world.scenario().hosts() != null
                && replicas.replica(node).core().lastEntry().index()
                        >= replicas.replica(leader).core().baseEntry().index()
                && Math.min(
                                undisturbedNanos,
                                Math.min(
                                        world.disturbances().healthyNanos(node),
                                        world.disturbances().healthyNanos(leader)))
                        >= 3 * world.timeoutNanos() / 2;
    }

    boolean isMember(int node) {
        Configuration members = replicas.oracles().committedConfiguration();
        Replica replica = replicas.replica(node);
        return replica == null
                ? members.members().stream().anyMatch(it -> it.nodeId() == node)
                : members.contains(replica.core().self());
    }

    private void updateMajority() {
        sinceNanos = NEVER;
        for (long nanos : followsSinceNanos) {
            if (nanos < sinceNanos
                    && isQuorum(
                            replicas.oracles().committedConfiguration(), node -> followsSinceNanos[node] <= nanos)) {
                sinceNanos = nanos;
            }
        }
    }
}
