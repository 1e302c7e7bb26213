package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The last phase of some runs, with a new cluster on the same machines. Under load, an operator takes backups, and
 * hosts are lost. The operator recovers the catalog and the groups, or restores them, while survivors lose power or run
 * out of file descriptors, and lost hosts return for a moment. Then those return for good.
 */
final class DisasterDrill implements DrillOperator.Disaster {
    private static final long CATALOG = GroupCatalog.GROUP_ID;
    private static final int ATTEMPTS_MAX = 60;

    /** More entries than the other replicas commit meanwhile. */
    private static final int UNCOMMITTED_ENTRIES = 40;

    /** After so many election timeouts, the operator repeats a command that has had no effect. */
    private static final int RETRY_TIMEOUTS = 3;

    final DrillOracle oracle;
    final RecoveryLimitsOracle limits;

    private final World world;
    private final HostCluster cluster;
    private final List<SimHost> survivors = new ArrayList<>();
    private final List<Long> groupIds;

    /** By group, the backup, and the values that a recovery must keep. */
    private final TreeMap<Long, byte[]> backups = new TreeMap<>();

    private final TreeMap<Long, List<Long>> required = new TreeMap<>();

    /** Null unless a drill is planned. */
    private DrawSequence draws;

    /** The host that runs release 0.3.0, as far as its bundles show; null if none does. */
    private SimHost oldHost;

    /** Null until the drill begins. */
    private DrillOperator operator;

    private boolean writing;
    private boolean fenced;
    private boolean hasSentRestore;
    private boolean haveLostHostsReturned;

    /** The group that is restored from its old backup although it may have survivors; 0 for none. */
    private long rolledBack;

    private int powerFailuresLeft = 2;

    DisasterDrill(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        oracle = new DrillOracle(cluster);
        limits = new RecoveryLimitsOracle(world);
        groupIds = cluster.spec.options().groupsPerHostMax() > 1 ? List.of(1L, 2L) : List.of(1L);
    }

    void plan(DrawSequence choices) {
        draws = choices;
    }

    /** From then on, the other oracles of hosts get no events. */
    boolean hasBegun() {
        return operator != null;
    }

    boolean runsOldRelease(long nodeId) {
        return oldHost != null && oldHost.id == nodeId;
    }

    /** Whether a restore would halt a host of the old release that the operator has not given up. */
    boolean wouldHaltOldHost(BackupCalls.Target target) {
        return oldHost != null && !fenced && !target.exemptNodeIds().contains((long) oldHost.id);
    }

    /** Its states grow without end, and would outrun the lowest rate limits. */
    HostOptions options() {
        return cluster.spec.options().withSnapshotBytesPerSecond(HostOptions.DEFAULT.snapshotBytesPerSecond());
    }

    void runIfPlanned(Runnable done) {
        if (draws == null || !(cluster.subject instanceof StoreSubject)) {
            done.run();
            return;
        }
        world.disturbances().begin(Disturbances.ALL);
        List<Member> founders = cluster.hosts.stream()
                .map(it -> new Member(it.id, it.member().diskId() + 1))
                .toList();
        cluster.hosts.forEach(it -> it.reinstall(founders.get(it.id - 1), Configuration.ofVoters(founders)));
        operator = new DrillOperator(cluster, survivors, this);
        writing = true;
        oldHost = draws.percent(50) ? draws.oneOf(cluster.hosts) : null;
        cluster.trace(0, HostCluster.NO_GROUP, () -> "a disaster drill begins, with empty disks");
        survivors.addAll(cluster.hosts);
        survivors.forEach(SimHost::commission);
        write();
        world.runBlocking(() -> {
            untilAll("NOT_CREATED", this::serves, this::create);
            untilAll("NO_BACKUP", backups::containsKey, this::backUp);
            loseHosts();
            recover();
            returnHosts();
            finish();
            done.run();
        });
    }

    void close() {
        if (operator != null) {
            operator.close();
        }
    }

    private void write() {
        for (SimHost host : cluster.hosts) {
            if (host.isUp()) {
                host.process.execute(it -> groupIds.forEach(groupId -> oracle.write(it, groupId)));
            }
        }
        world.after(draws.between(1, 2 * world.timeoutNanos()), () -> {
            if (writing) {
                write();
            }
        });
    }

    private void create(long groupId) {
        List<Long> nodeIds =
                groupId == 1 && draws.percent(survivors.size() > 3 ? 85 : 60) ? idsOf(survivors) : someSurvivors();
        survivors.get(0).process.execute(it -> it.createGroup(groupId, nodeIds, outcome -> {}));
    }

    private boolean serves(long groupId) {
        return operator.placement(groupId)
                        .filter(it -> !it.moving() && !oracle.acknowledged(it).isEmpty())
                        .isPresent()
                && operator.survivors(groupId).canElect();
    }

    private void backUp(long groupId) {
        List<Long> acknowledged =
                oracle.acknowledged(operator.placement(groupId).orElseThrow());
        operator.save(groupId).ifPresent(backup -> {
            oracle.load(backup, acknowledged);
            backups.put(groupId, backup);
        });
    }

    private void loseHosts() {
        limits.exceedBackups(draws.oneOf(survivors), groupIds.get(0));
        pause(2);
        // Logs that differ matter only if two replicas survive.
        boolean diverges = draws.percent(survivors.size() > 3 ? 75 : 50);
        SimHost lagging = diverges ? deposeLeader() : draws.oneOf(survivors);
        lagging.crash();
        pause(diverges ? 4 * RETRY_TIMEOUTS : 2);
        for (int left = diverges ? (survivors.size() + 1) / 2 : draws.below(survivors.size());
                left > 0 && survivors.size() > 1;
                left--) {
            SimHost lost = draws.oneOf(survivors.stream()
                    .filter(it -> !diverges || !it.equals(lagging))
                    .toList());
            survivors.remove(lost);
            lose(lost);
        }
        if (survivors.contains(oldHost)) {
            survivors.stream()
                    .filter(it -> it.isUp() && !it.equals(oldHost))
                    .limit(1)
                    .forEach(this::restoreBeforeUpgrade);
            SimHost upgraded = oldHost;
            oldHost = null;
            failPower(upgraded);
        }
        world.runFor(RETRY_TIMEOUTS * world.timeoutNanos());
        lagging.start();
        world.runFor(RETRY_TIMEOUTS * world.timeoutNanos());
    }

    private void restoreBeforeUpgrade(SimHost host) {
        BackupCalls.Target target =
                new BackupCalls.Target(groupIds.size() + 1L, idsOf(List.of(host)), 0, idsOf(lostHosts()));
        if (restoreAt(host, target, oracle.load(backups.get(1L), List.of())).orElse(null)
                instanceof GroupReply.Failed<Void> refusal) {
            operator.onWarning(refusal.message());
        }
    }

    /** Gives the leader of the first group a long end of its log that no other replica gets, and crashes it. */
    private SimHost deposeLeader() {
        SimHost leader = survivors.stream()
                .filter(it -> Optional.ofNullable(it.process.host().status(1).replica())
                        .filter(replica -> replica.leaderId() == it.id)
                        .isPresent())
                .findFirst()
                .orElse(survivors.get(0));
        List<SimHost> others =
                survivors.stream().filter(it -> !it.equals(leader)).toList();
        others.forEach(SimHost::crash);
        leader.process.execute(host -> IntStream.range(0, UNCOMMITTED_ENTRIES).forEach(i -> oracle.write(host, 1)));
        world.runFor(world.timeoutNanos());
        leader.crash();
        world.runFor(world.timeoutNanos());
        others.forEach(SimHost::start);
        return leader;
    }

    private void recover() {
        for (long groupId : groupIds) {
            required.put(
                    groupId,
                    operator.survivors(groupId).replicas().stream()
                            .flatMap(it -> oracle.applied(groupId, it.member()).stream())
                            .distinct()
                            .toList());
        }
        // A replica that restarts without a quorum applies nothing beyond its snapshot.
        survivors.stream().filter(it -> draws.percent(50)).forEach(DisasterDrill::failPower);
        rolledBack = draws.percent(40) ? draws.oneOf(groupIds) : 0;
        pause(2);
        untilAll("CATALOG_NOT_RECOVERED", any -> operator.survivors(CATALOG).canElect(), any -> {
            fenced = true;
            operator.recoverCatalog(draws.oneOf(survivors), idsOf(lostHosts()), mayFailPower() ? draws.below(30) : -1);
        });
        untilAll(
                "NOT_RECOVERED",
                groupId -> serves(groupId) && (groupId != rolledBack || isRestored(groupId)),
                this::repair);
    }

    private void repair(long groupId) {
        List<Long> lostIds = draws.percent(70) ? idsOf(lostHosts()) : List.of();
        boolean isUnknown = operator.placement(groupId).isEmpty();
        if (isUnknown
                && survivors.stream()
                        .anyMatch(it -> it.process.host().recovery().storedReplicaId(groupId) != 0)) {
            // The hosts have yet to apply their catalog again.
            return;
        }
        if (isUnknown || operator.lost.remove(groupId) || groupId == rolledBack && !isRestored(groupId)) {
            required.put(groupId, List.of());
            operator.restore(groupId, someSurvivors(), lostIds);
        } else {
            operator.recover(Optional.empty(), someSurvivors(), lostIds);
        }
    }

    @Override
    public ReplicaImage load(long groupId, byte[] backup) {
        return oracle.load(backup, required.get(groupId));
    }

    /** Once, lets the lost hosts run for a while before the operator's next call. A survivor may restart meanwhile. */
    @Override
    public void onFencing() {
        if (!fenced && !haveLostHostsReturned && draws.percent(60)) {
            haveLostHostsReturned = true;
            survivors.stream().filter(it -> draws.percent(30)).forEach(DisasterDrill::failPower);
            lostHosts().forEach(SimHost::commission);
            pause(3 * RETRY_TIMEOUTS);
            lostHosts().forEach(DisasterDrill::lose);
            pause(2);
        }
    }

    /** Delivers a restore amid faults. First it goes to each host that is not to get it, which must refuse it. */
    @Override
    public Optional<GroupReply<Void>> restore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        onFencing();
        survivors.stream()
                .filter(it -> !target.nodeIds().contains((long) it.id))
                .forEach(it -> restoreAt(it, target, image));
        if (!hasSentRestore && draws.percent(20)) {
            limits.restoreOnFullDisk(host, () -> restoreAt(host, target, image));
        }
        hasSentRestore = true;
        if (draws.percent(20)) {
            host.disk.blobs.setLacksDescriptors(true);
            world.after(world.timeoutNanos(), () -> host.disk.blobs.setLacksDescriptors(false));
        }
        if (mayFailPower()) {
            SimHost victim = draws.percent(70) ? host : draws.oneOf(survivors);
            world.after(
                    draws.logUniform(1 + cluster.spec.hosts().jobNanos() / 8, world.timeoutNanos()),
                    () -> failPower(victim));
        }
        return restoreAt(host, target, image);
    }

    private Optional<GroupReply<Void>> restoreAt(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        host.trace("is asked to restore group " + target.groupId() + " on " + target.nodeIds());
        Optional<GroupReply<Void>> reply = operator.await(host, (calls, done) -> {
            boolean[] ended = {false};
            calls.restore(target, image, done.andThen(it -> ended[0] = true));
            if (!ended[0]) {
                limits.repeatRestore(host, target, image);
            }
        });
        reply.filter(GroupReply.Done.class::isInstance).ifPresent(it -> oracle.onRestored(host, target));
        return reply;
    }

    private void returnHosts() {
        oldHost = null;
        lostHosts().forEach(SimHost::commission);
        survivors.forEach(SimHost::pause);
        // Each restart of the lost hosts lets them elect leaders of a higher term, if they are a majority.
        for (int restarts = fenced ? draws.below(6) : 0; restarts > 0; restarts--) {
            lostHosts().forEach(DisasterDrill::failPower);
            world.runFor(2 * world.timeoutNanos());
        }
        survivors.forEach(SimHost::resume);
    }

    private void finish() {
        limits.restoreInvalid(
                survivors.get(0),
                operator.placement(1).orElseThrow(),
                idsOf(cluster.hosts),
                oracle.load(backups.get(1L), List.of()));
        world.runFor(2 * RETRY_TIMEOUTS * world.timeoutNanos());
        writing = false;
        untilAll("NOT_AT_REST", this::isAtRest, groupId -> {});
        for (long groupId : groupIds) {
            GroupPlacement placement = operator.placement(groupId).orElseThrow();
            oracle.check(placement, operator.survivors(groupId).replicas());
            if (groupId != rolledBack) {
                oracle.checkKept(placement, operator.survivors(groupId).replicas(), survivors);
            }
        }
    }

    private boolean isRestored(long groupId) {
        return operator.placement(groupId).orElseThrow().founders().isEmpty();
    }

    private List<SimHost> lostHosts() {
        return cluster.hosts.stream().filter(it -> !survivors.contains(it)).toList();
    }

    private static List<Long> idsOf(List<SimHost> hosts) {
        return hosts.stream().map(it -> (long) it.id).toList();
    }

    private static void lose(SimHost host) {
        host.crash();
        host.decommission();
        host.trace("is lost");
    }

    private boolean isOpening(long groupId) {
        return survivors.stream()
                .map(it -> it.process.host().recovery())
                .anyMatch(it ->
                        it.storedReplicaId(groupId) != 0 && it.position(groupId).isEmpty());
    }

    private boolean mayFailPower() {
        return draws.percent(50) && powerFailuresLeft-- > 0;
    }

    private static void failPower(SimHost host) {
        host.crash();
        host.start();
    }

    private boolean isAtRest(long groupId) {
        List<ReplicaPosition> replicas = operator.survivors(groupId).replicas();
        return serves(groupId)
                && !isOpening(groupId)
                && replicas.stream()
                        .allMatch(it -> cluster.host(it.member().nodeId())
                                        .process
                                        .host()
                                        .status(groupId)
                                        .appliedIndex()
                                == replicas.get(0).last().index());
    }

    /** Only a host that a recovery has removed may stop. */
    void onHalted(SimHost host, String failure) {
        if (survivors.contains(host) || !fenced) {
            oracle.report("HOST_HALTED", Sentence.node(host.id), " halted: ", failure);
        }
        host.decommission();
    }

    /** At least one, in any order. */
    private List<Long> someSurvivors() {
        return Stream.concat(
                        Stream.of(draws.oneOf(survivors)), survivors.stream().filter(it -> draws.percent(60)))
                .map(it -> (long) it.id)
                .distinct()
                .toList();
    }

    private void pause(int timeoutsMax) {
        world.runFor(draws.between(1, timeoutsMax * world.timeoutNanos()));
    }

    /** Takes the groups one after another. */
    private void untilAll(String failure, Predicate<Long> goal, Consumer<Long> attempt) {
        for (int timeouts = 0; !groupIds.stream().allMatch(goal); timeouts++) {
            if (timeouts == ATTEMPTS_MAX * RETRY_TIMEOUTS) {
                oracle.report(failure, "a step of the drill has failed ", ATTEMPTS_MAX, " times");
            } else if (timeouts % RETRY_TIMEOUTS == 0) {
                groupIds.stream().filter(goal.negate()).findFirst().ifPresent(attempt);
            }
            world.runFor(world.timeoutNanos());
        }
    }
}
