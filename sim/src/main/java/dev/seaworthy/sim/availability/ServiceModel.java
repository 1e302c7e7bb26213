package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * The service windows of one group: which members must serve, and since when. Every bound on time before the end of a
 * run refers to this.
 *
 * <p>A member is <em>healthy</em> if no fault affects it. Its window opens as soon as it is seen to follow a leader
 * closely, as a majority does. The {@link Obligation}s say by when that must be. Faults and the operator's actions
 * {@linkplain #disturb close} the window. An election or a transfer that the group begins itself counts against its
 * {@link OutageBudget}. A member that falls behind, or loses its leader, still has to serve.
 *
 * <p>A run with tiny limits or a noisy network is not {@linkplain #isStrict strict}: its load can exceed its capacity,
 * so it owes only progress. Its calls are judged nevertheless, for as long as their member keeps up.
 */
public final class ServiceModel {
    private static final long NEVER = Long.MAX_VALUE;

    /** A disk that merges less may need a sync for each entry. */
    private static final long MERGE_BYTES_MIN = 4_096;

    /** With fewer trailing entries, one burst of writes can make a healthy follower need a snapshot. */
    private static final int TRAILING_ENTRIES_MIN = 30;

    /** A database with tiny batches may need a job for each entry, so it must do this many in an election timeout. */
    private static final int DATABASE_JOBS_MIN = 100;

    /**
     * A call waits for two jobs of the leader's database, and for those of the command before it. If they exceed its
     * bound, the leader is more than slightly slow. Followers can notice that only while the database is used, so
     * {@link ElectionMonitor} bounds the time for which it lags.
     */
    private static final int JOBS_PER_CALL = 4;

    /** A leader with these faults may stay, and then has to let the others serve. */
    private static final Set<FaultKind> TOLERABLE = EnumSet.of(FaultKind.SLOW_DISK, FaultKind.FILE_SHORTAGE);

    /** These may slow a leader down so much that it has to be replaced. If it stays, it has to let the others serve. */
    static final Set<FaultKind> DELAYING = EnumSet.of(FaultKind.LOSS, FaultKind.BANDWIDTH, FaultKind.SLOW_DATABASE);

    /** The same holds for these. On a host, an idle group need not notice them. */
    private static final Set<FaultKind> OF_LEADER = EnumSet.of(
            FaultKind.LOSS,
            FaultKind.BANDWIDTH,
            FaultKind.SLOW_DATABASE,
            FaultKind.SLOW_DISK,
            FaultKind.STALL_DISK,
            FaultKind.FULL_DISK,
            FaultKind.FILE_SHORTAGE);

    private final World world;
    final ReplicaSet replicas;
    private final DivergenceOracle divergences;
    private final DamageOracle damage;
    private final ServiceMonitor monitor;
    final OutageBudget budget;
    private final ObligationOracle obligations;
    private final ElectionMonitor elections;
    private final ProgressMonitor progress;
    private final boolean isQuiet;
    private final boolean isStrict;

    /** By node, how many faults and actions have closed its window. */
    private final long[] disturbances;

    /** By node, when the last of them has. */
    private final long[] disturbedNanos;

    /** By node, since when it has been healthy and has followed the leader closely. */
    private final long[] followsSinceNanos;

    /** By node, when something last held it up. */
    private final long[] closedNanos;

    /** By node, when a frame from the leader was last lost. */
    private final long[] lostNanos;

    public final ForwardingLosses forwardingLosses = new ForwardingLosses();

    final SlowCommits slowCommits = new SlowCommits();

    /** Since when that holds for a majority. */
    private long sinceNanos = NEVER;

    /** Until when calls may end that a leader with a {@linkplain #DELAYING delaying} fault has served. */
    private long delayedUntilNanos;

    private long replicaFaultNanos = Long.MIN_VALUE;

    /** The leader's last index at the last check, and at the one before. */
    private long lastIndex;

    private long dueIndex;

    public ServiceModel(World world, ReplicaSet replicas) {
        this.world = world;
        this.replicas = replicas;
        divergences = new DivergenceOracle(world, this);
        damage = new DamageOracle(world, this);
        monitor = new ServiceMonitor(world, this);
        budget = new OutageBudget(world, this);
        obligations = new ObligationOracle(world, replicas);
        elections = new ElectionMonitor(world, this);
        progress = new ProgressMonitor(world, this);
        isQuiet =
                world.scenario().network().hasNoNoise() && world.scenario().progressUnitNanos() == world.timeoutNanos();
        isStrict = world.scenario().hosts() != null || isQuiet && hasUsualWindows(world.scenario());
        followsSinceNanos = new long[world.scenario().nodes() + 1];
        Arrays.fill(followsSinceNanos, NEVER);
        closedNanos = new long[followsSinceNanos.length];
        disturbances = new long[followsSinceNanos.length];
        disturbedNanos = new long[followsSinceNanos.length];
        lostNanos = new long[followsSinceNanos.length];
        world.disturbances().onBegin(this::disturb);
    }

    private static boolean hasUsualWindows(Scenario scenario) {
        Limits limits = scenario.limits();
        Limits usual = Limits.DEFAULT;
        return limits.appendEntriesMax() >= usual.appendEntriesMax()
                && limits.appendBytesMax() >= usual.appendBytesMax()
                && limits.inflightMessagesMax() >= usual.inflightMessagesMax()
                && limits.inflightBytesMax() >= usual.inflightBytesMax()
                && scenario.disk().queueBatchesMax() == null
                && Objects.requireNonNullElse(scenario.disk().mergeBytesMax(), Long.MAX_VALUE) >= MERGE_BYTES_MIN;
    }

    /** Whether the capacity of healthy members is far above the load, so that they have no reason to fall behind. */
    public boolean isStrict() {
        return isStrict;
    }

    /** Whether a database needs production's batches for that capacity, because its jobs are slow. */
    public boolean needsFullBatches() {
        return isStrict
                && (DATABASE_JOBS_MIN * world.scenario().disk().readMeanNanos() > world.timeoutNanos()
                        || world.scenario().faults().stream().anyMatch(it -> it.kind() == FaultKind.SLOW_DATABASE));
    }

    public ServiceMonitor monitor() {
        return monitor;
    }

    /** See {@link ObligationOracle#pending}. */
    public void pending(Obligation obligation, Object subject, String excuse, long ownNanos, Object... story) {
        obligations.pending(obligation, subject, excuse, ownNanos, story);
    }

    int leader() {
        return replicas.oracles().leader();
    }

    /** Within how long a call that ends now must have succeeded. */
    public long callNanos() {
        return (isQuiet && world.now() >= delayedUntilNanos ? TimeBound.CALL : TimeBound.RETRIES)
                .nanos(world.scenario());
    }

    /** What a leader with a {@linkplain #DELAYING delaying} fault may add to a read. */
    public long leaderDelayNanos() {
        return world.now() < delayedUntilNanos ? callNanos() : 0;
    }

    public boolean isHealthy(int node) {
        return replicas.replica(node) != null && world.disturbances().healthyNanos(node) > 0;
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

    public DamageOracle damage() {
        return damage;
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
        if (servingSinceNanos(node) <= arrivedNanos - TimeBound.CALL.nanos(world.scenario())) {
            return null;
        } else if (!isMember(node)) {
            return "the process is no member";
        } else if (!isHealthy(node)) {
            return "the process has a fault";
        } else if (!hasHealthyQuorum(replicas.oracles().committedConfiguration())) {
            return "no majority is healthy";
        }
        return leader() != 0 && !isHealthy(leader()) ? "the leader has a fault" : "the majority is settling";
    }

    /** The same for the call itself, which need not wait until what follows from an election is over. */
    public String excuseOfCall(int node, long arrivedNanos) {
        long calmNanos = arrivedNanos - Math.max(disturbedNanos[node], disturbedNanos[Disturbances.ALL]);
        // A leader learns that a follower has space again only with the next periodic message.
        long fullNanos = world.faults().diskFullNanos();
        boolean hadFullDisk = fullNanos >= 0 && fullNanos > arrivedNanos - TimeBound.CALL.nanos(world.scenario());
        boolean mayTimeOut = awaitsHeartbeat(node, arrivedNanos) || awaitsHeartbeat(leader(), arrivedNanos);
        return servingSinceNanos(node) <= arrivedNanos && calmNanos >= aftermathNanos() && !hadFullDisk && !mayTimeOut
                ? null
                : excuse(node, arrivedNanos);
    }

    /** Whether a fault of this member had just ended. Until the next heartbeat, a follower's timer may still expire. */
    private boolean awaitsHeartbeat(int node, long nanos) {
        long healthyNanos = node == 0 ? 0 : world.disturbances().healthyNanos(node);
        return healthyNanos > 0
                && world.now() - healthyNanos
                        > nanos - 2 * world.scenario().limits().heartbeatNanos();
    }

    /** Whether all members have had to serve since this time. */
    public boolean allServe(long nanos) {
        return replicas.oracles().committedConfiguration().members().stream()
                .allMatch(it -> runs(it) && excuse((int) it.nodeId(), nanos) == null);
    }

    /** A fault or an action of the operator may hold up a member for a while, or {@linkplain Disturbances#ALL all}. */
    public void disturb(int node) {
        int affected = node == leader() ? Disturbances.ALL : node;
        disturbances[affected]++;
        disturbedNanos[affected] = world.now();
        budget.renew();
        elections.onDisturbed(node);
        if (affected == Disturbances.ALL && sinceNanos != NEVER) {
            world.checkAfter(aftermathNanos(), this::openWindows);
        }
        close(affected);
    }

    /** For how long a fault or an action excuses calls if it has no visible effect. */
    private long aftermathNanos() {
        return TimeBound.CALL.nanos(world.scenario()) / 4;
    }

    /** The operator has asked for something in any group that makes the hosts balance their leaders again. */
    public void onBalanceChanged() {
        budget.forgetOutages();
    }

    /** Changes whenever a fault or an action holds up this member. */
    long disturbances(int node) {
        return disturbances[node] + disturbances[Disturbances.ALL];
    }

    /** The group itself holds up a member, or all. */
    void interrupt(int node, String cause) {
        if (isStrict && (node == Disturbances.ALL ? sinceNanos : servingSinceNanos(node)) != NEVER) {
            budget.charge(cause);
        }
        close(node);
    }

    /** The leader no longer has the entries that a member lacks. */
    void onSnapshotNeeded(int node) {
        if (world.scenario().limits().trailingEntries() < TRAILING_ENTRIES_MIN
                || world.scenario().replica().internalLimits() != null) {
            close(node);
        } else {
            interrupt(node, "a snapshot for n" + node);
        }
    }

    /** The election timeout of a member has passed. That is excused only if the network has withheld heartbeats. */
    void onLeaderMissed(int node) {
        long recentNanos = world.now() - TimeBound.REACTION.nanos(world.scenario());
        if (world.network().hasStalled(recentNanos) || lostNanos[node] > recentNanos) {
            close(node);
        }
    }

    private void close(int node) {
        if (node == Disturbances.ALL) {
            Arrays.fill(followsSinceNanos, NEVER);
        }
        followsSinceNanos[node] = NEVER;
        closedNanos[node] = world.now();
        updateMajority();
    }

    /**
     * A client sends commands of this total size at once. If they alone need longer than a heartbeat at the bandwidth
     * that a fault leaves the leader, it is much slower than the others, and has the time of an election to be
     * replaced. No bound on a call could hold: the size is arbitrary, and followers measure for four timeouts.
     */
    public void onBurst(long bytes) {
        int leader = leader();
        if (leader != 0
                && world.network().transmissionNanos(leader, bytes)
                        > world.scenario().limits().heartbeatNanos()) {
            close(Disturbances.ALL);
        }
    }

    /** An injected fault strikes one replica of a host. The machine stays healthy for its other groups. */
    public void onReplicaFault() {
        replicaFaultNanos = world.now();
    }

    boolean hasHadReplicaFaultSince(long nanos) {
        return replicaFaultNanos >= nanos;
    }

    /** The network has lost a frame. */
    public void onFrameLost(int from, int to) {
        lostNanos[to] = from == leader() ? world.now() : lostNanos[to];
    }

    /** Opens windows, and judges the obligations that members and hosts share. Called twice per progress unit. */
    public void check() {
        openWindows();
        int leader = leader();
        // A snapshot takes as long as its rate limit demands.
        boolean sendsSnapshot = monitor.chunkNanos() > world.now() - TimeBound.REACTION.nanos(world.scenario());
        if (isStrict
                && sinceNanos == NEVER
                && !sendsSnapshot
                && (leader == 0 || isHealthy(leader))
                && elections.canElect()) {
            budget.onSettling(world.scenario().progressUnitNanos() / 2);
        }
        dueIndex = lastIndex;
        lastIndex = leader == 0 ? lastIndex : monitor.lastIndex(leader);
        obligations.beginRound();
        elections.check();
        progress.check();
    }

    /** A new leader should serve long before the next check. */
    void onElected() {
        world.checkAfter(world.scenario().progressUnitNanos() / 10, this::openWindows);
    }

    private void openWindows() {
        int leader = leader();
        boolean isLed = leader != 0 && isSteady(leader);
        if (isLed && leadsInSpiteOfDelays(leader)) {
            delayedUntilNanos = world.now() + TimeBound.RETRIES.nanos(world.scenario());
        }
        for (int node = 1; node < followsSinceNanos.length; node++) {
            boolean isOpen = isLed
                    && isHealthy(node)
                    && isMember(node)
                    && !divergences().awaitsCorrection(node)
                    && (isStrict && follows(node) || hasCaughtUp(node, leader));
            followsSinceNanos[node] = isOpen ? Math.min(followsSinceNanos[node], world.now()) : NEVER;
        }
        updateMajority();
    }

    boolean follows(int node) {
        return followsSinceNanos[node] != NEVER;
    }

    /** {@link Obligation#SERVICE} bounds how long a transfer or a change of members may take. */
    private boolean isSteady(int leader) {
        return (isHealthy(leader) || leadsInSpiteOfItsDisk(leader) || leadsInSpiteOfDelays(leader))
                && !monitor.isTransferring()
                && !monitor.configuration(leader).isJoint()
                && replicas.oracles().ghost().electorate(leader).index()
                        == replicas.oracles().committedConfigurationIndex();
    }

    private boolean hasCaughtUp(int node, int leader) {
        // Until the second check, all that is due is the snapshot from which a restored group begins.
        long index = dueIndex > 0 ? dueIndex : replicas.oracles().ghost().logs().base(leader);
        return !replicas.isRecovering(node)
                && (monitor.leaderOf(node) == leader && monitor.appliedIndex(node) >= index
                        || hasHadTimeToCatchUp(node, leader));
    }

    /** The others commit without the leader's disk. But a database on that disk must apply each command. */
    private boolean leadsInSpiteOfItsDisk(int leader) {
        return !replicas.hasDatabase(leader)
                && world.faults().hasSufferedOnly(leader, TOLERABLE, TimeBound.DETECTION.nanos(world.scenario()));
    }

    private boolean leadsInSpiteOfDelays(int leader) {
        long nanos = TimeBound.ELECTION.nanos(world.scenario());
        return !isHealthy(leader)
                && world.now() - closedNanos[Disturbances.ALL] > nanos
                && JOBS_PER_CALL * world.machine(leader).database().delayNanos()
                        < TimeBound.RETRIES.nanos(world.scenario())
                && world.faults()
                        .hasSufferedOnly(
                                leader, isStrict && world.scenario().hosts() == null ? OF_LEADER : DELAYING, nanos);
    }

    /** Only the disks and links of hosts have a longest delay. A snapshot has none, because of its rate limit. */
    private boolean hasHadTimeToCatchUp(int node, int leader) {
        long undisturbedNanos = world.now() - Math.max(closedNanos[node], closedNanos[Disturbances.ALL]);
        long healthyNanos = Math.min(
                world.disturbances().healthyNanos(node), world.disturbances().healthyNanos(leader));
        return world.scenario().hosts() != null
                && monitor.lastIndex(node) >= replicas.oracles().ghost().logs().base(leader)
                && Math.min(undisturbedNanos, healthyNanos) >= TimeBound.REACTION.nanos(world.scenario());
    }

    boolean isMember(int node) {
        for (Member member : replicas.oracles().committedConfiguration().members()) {
            if (member.nodeId() == node && (replicas.replica(node) == null || runs(member))) {
                return true;
            }
        }
        return false;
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
