package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.group.CatalogCalls.Placements;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.served.CatalogChange;
import dev.seaworthy.sim.group.served.CatalogChange.Verb;
import dev.seaworthy.sim.group.served.HostCall;
import dev.seaworthy.sim.group.served.OperatorCalls;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.Verdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Creates, moves and deletes groups, and adds and removes hosts. It also makes the manual's repairs, going by what the
 * hosts report: it replaces a lost disk in the catalog, and moves a group away from a replica whose data is damaged.
 * After the heal it restarts the hosts on which a replica has halted, and moves the group if that does not help.
 *
 * <p>It knows its machines, their {@linkplain OperatorReports status}, and the answers to its calls. When the status
 * shows work to do, it lists the groups and hosts, and acts on that list.
 */
final class GroupOperator {
    /** A placement on the fragile host has so many replicas that the loss of one is survived. */
    private static final int SAFE_REPLICAS = 3;

    private static final int CREATE_ATTEMPTS_MAX = 4;

    /** Longer than a host waits for the catalog. */
    private static final int DEADLINE_TIMEOUTS = 15;

    private static final int REPAIR_DEADLINE_TIMEOUTS = 3;

    /** How many calls go straight to the host, as those of a service on a {@code RaftHost} do. */
    private static final int DIRECT_PERCENT = 35;

    private final World world;
    private final HostCluster cluster;
    private final DrawSequence repairs;
    private final OperatorReports reports;
    private final HostOperator hosts;
    private final OperatorCalls calls;

    /** The hosts that the cluster is to have. */
    private final TreeSet<Long> wanted = new TreeSet<>();

    /** When each group may next be moved for a repair. */
    private final TreeMap<Long, Long> nextRepairNanos = new TreeMap<>();

    /** The halted replicas whose hosts it has restarted. */
    private final Set<ReplicaId> restarted = new LinkedHashSet<>();

    /** The groups as they were last listed. */
    private List<GroupPlacement> listed = List.of();

    /** The unwanted hosts whose groups it does not move, because a plan is to do that. */
    private final Set<Long> leftToPlans = new TreeSet<>();

    private boolean listing;
    private boolean isSuspended;

    /** Whether the last list showed work to do, or the wanted hosts have changed since. */
    private boolean unfinished;

    GroupOperator(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        repairs = world.draws(RandomStream.OPERATOR, 0, 0);
        reports = new OperatorReports(cluster, wanted);
        hosts = new HostOperator(cluster, wanted, reports);
        calls = new OperatorCalls(cluster.clients);
        LongStream.rangeClosed(1, world.scenario().voters()).forEach(wanted::add);
    }

    void create(long groupId, SimHost via, DrawSequence draws) {
        create(groupId, via, draws, CREATE_ATTEMPTS_MAX);
    }

    private void create(long groupId, SimHost via, DrawSequence draws, int attemptsLeft) {
        submit(
                new CatalogChange(Verb.CREATE, groupId, drawHosts(draws, List.of())),
                via,
                DEADLINE_TIMEOUTS,
                outcome -> {
                    boolean early = outcome instanceof RequestOutcome.Refused refused
                            && CatalogChange.namesNoHost(refused.reason());
                    if (early && attemptsLeft > 1) {
                        world.after(world.timeoutNanos() / 4, () -> create(groupId, via, draws, attemptsLeft - 1));
                    }
                });
    }

    void move(long groupId, SimHost via, DrawSequence draws) {
        List<Long> current = reports.hostsOf(groupId, via);
        List<Long> nodeIds = drawHosts(draws, !current.isEmpty() && draws.percent(40) ? current : List.of());
        move(groupId, via, nodeIds);
    }

    void move(long groupId, SimHost via, List<Long> nodeIds) {
        submit(new CatalogChange(Verb.MOVE, groupId, nodeIds), via, DEADLINE_TIMEOUTS, outcome -> {});
    }

    void delete(long groupId, SimHost via) {
        submit(new CatalogChange(Verb.DELETE, groupId, List.of()), via, DEADLINE_TIMEOUTS, outcome -> {});
    }

    /** Two operators add or remove a member at once. With a fragile host, not every placement would be safe. */
    void changeMembers(long groupId, DrawSequence draws) {
        for (int left = fragileHost() == 0 ? 2 : 0; left > 0; left--) {
            Verb verb = draws.percent(50) ? Verb.ADD_MEMBER : Verb.REMOVE_MEMBER;
            CatalogChange change = new CatalogChange(verb, groupId, List.of(draws.oneOf(List.copyOf(wanted))));
            submit(change, anyHost(), DEADLINE_TIMEOUTS, outcome -> {});
        }
    }

    /** Takes the hosts to avoid only if there are too few others. */
    private List<Long> drawHosts(DrawSequence draws, List<Long> avoided) {
        int count = draws.oneOf(List.of(1, 2, 3, 3, 3, 3, 3, 4, 5));
        List<Long> left = new ArrayList<>(wanted);
        TreeSet<Long> chosen = new TreeSet<>();
        while (!left.isEmpty() && (chosen.size() < count || !survivesLoss(chosen))) {
            List<Long> preferred =
                    left.stream().filter(node -> !avoided.contains(node)).toList();
            Long node = draws.oneOf(preferred.isEmpty() ? left : preferred);
            left.remove(node);
            chosen.add(node);
        }
        return List.copyOf(chosen);
    }

    private int fragileHost() {
        return cluster.isInDisaster ? 0 : world.scenario().hosts().fragileHost();
    }

    private boolean survivesLoss(Collection<Long> nodeIds) {
        return nodeIds.size() >= SAFE_REPLICAS || !nodeIds.contains((long) fragileHost());
    }

    private void submit(CatalogChange change, SimHost via, int timeouts, Consumer<RequestOutcome> then) {
        cluster.trace(0, change.groupId(), () -> "the operator asks to " + change);
        hosts.countUndecided(change.nodeIds(), 1);
        HostCall<Void> call = change.toCall(cluster.clients, cluster.catalog, repairs.percent(DIRECT_PERCENT));
        SimGroupClient.Caller caller =
                new SimGroupClient.Caller(world.now() + timeouts * world.timeoutNanos(), outcome -> {
                    if (!(outcome instanceof RequestOutcome.Unknown)) {
                        hosts.countUndecided(change.nodeIds(), -1);
                    }
                    then.accept(outcome);
                });
        new SimGroupClient(cluster.clients, via.id).call(GroupCatalog.GROUP_ID, call, RetryPolicy.WRITE, caller);
    }

    private SimHost anyHost() {
        return cluster.host(repairs.oneOf(List.copyOf(wanted)));
    }

    /**
     * Mostly asks the leader first, for a transfer to this host; if that is the leader, mostly for one to any other.
     */
    void transfer(GroupGhost group, SimHost successor, DrawSequence draws) {
        int leader = reports.leader(group.id);
        int via = leader == 0 || draws.percent(20) ? successor.id : leader;
        long target = successor.id == leader && draws.percent(90) ? 0 : successor.id;
        boolean direct = draws.percent(DIRECT_PERCENT);
        calls.repeatable(via, new HostCall<Long>(group.id, true, "a transfer to n" + target, (port, done) -> {
            TransferCallOracle oracle = new TransferCallOracle(cluster, group, port.node(), target);
            group.onChange();
            if (direct) {
                port.host()
                        .requests()
                        .transferLeadership(group.id, target, outcome -> done.accept(new GroupReply.Done<>(target)));
            } else {
                cluster.onActivity(GroupCatalog.GROUP_ID);
                port.core().replicas().transfer(group.id, target, done.andThen(oracle::check));
            }
        }));
    }

    void snapshot(GroupGhost group, SimHost via) {
        HostCall<Long> call = new HostCall<>(group.id, false, "a snapshot", (port, done) -> {
            group.snapshotRequests[port.node()]++;
            port.core().replicas().takeSnapshot(group.id, done);
        });
        calls.repeatable(via.id, calls.mustSucceed(group.id, call));
    }

    /** Reads the state of the cluster or of a group a few times. */
    void read(long groupId, SimHost via, DrawSequence draws) {
        for (int left = 1 + draws.below(3); left > 0; left--) {
            calls.inspect(draws.percent(15) ? GroupCatalog.GROUP_ID : groupId, via.id, draws);
        }
    }

    void addHost() {
        SimHost spare = cluster.host(cluster.hosts.size());
        if (spare.id > world.scenario().voters() && !spare.wasCommissioned()) {
            wanted.add((long) spare.id);
            spare.commission();
        }
    }

    void removeHost(SimHost host) {
        if (wanted.size() > SAFE_REPLICAS && host.id != fragileHost()) {
            unfinished |= wanted.remove((long) host.id);
        }
    }

    /** Like {@link #removeHost}, but acts only when the plans have ended. Returns whether the host is to go. */
    boolean leaveToPlan(SimHost host) {
        long node = host.id;
        if (wanted.size() <= SAFE_REPLICAS || hosts.hasUndecided(host) || !wanted.remove(node)) {
            return false;
        }
        hosts.countUndecided(List.of(node), 1);
        return leftToPlans.add(node);
    }

    void onPlansEnded() {
        hosts.countUndecided(List.copyOf(leftToPlans), -1);
        unfinished |= !leftToPlans.isEmpty();
        leftToPlans.clear();
    }

    /** Makes no repairs while a procedure runs, and then gives up the hosts that it has fenced. */
    void suspendDuring(Runnable procedure) {
        isSuspended = true;
        procedure.run();
        isSuspended = false;
        unfinished |= wanted.removeIf(node -> cluster.host(node).isFenced);
        if (wanted.isEmpty()) {
            // The only survivor was about to be removed.
            cluster.hosts.stream()
                    .filter(it -> it.isInService() && !it.isFenced)
                    .forEach(it -> wanted.add((long) it.id));
        }
    }

    /** Looks at the cluster, and takes the next step of every repair. Returns whether none is needed. */
    boolean inspect() {
        if (isSuspended) {
            return false;
        }
        if (world.now() >= world.scenario().healNanos()) {
            cluster.hosts.forEach(this::restartIfHalted);
        }
        boolean hasWork = listing
                || unfinished
                || hosts.mayHaveWork()
                || reports.hasDegradedGroup()
                || cluster.hosts.stream().anyMatch(host -> !lostReplicas(host).isEmpty());
        if (hasWork && !listing) {
            listing = true;
            long askedNanos = world.now();
            calls.listAll(reports.leader(GroupCatalog.GROUP_ID), list -> {
                listing = false;
                list.filter(it -> !isSuspended).ifPresent(it -> onListed(it, askedNanos));
            });
        }
        return !hasWork;
    }

    private void onListed(Placements list, long askedNanos) {

        listed = list.groups();
        unfinished = !hosts.onListed(list, askedNanos);
        List<ReplicaId> lost = cluster.hosts.stream()
                .flatMap(host -> lostReplicas(host).stream())
                .toList();
        for (GroupPlacement group : listed) {
            unfinished |= !repair(group, lost);
        }
    }

    private void restartIfHalted(SimHost host) {
        boolean restarts = false;
        for (GroupStatus halted : reports.halted(host)) {
            restarts |= !namesDamage(halted) && restarted.add(replicaOf(halted, host));
        }
        if (restarts) {
            host.process.stop();
            host.start();
        }
    }

    /** The halted replicas of a host that a restart cannot help. */
    private List<ReplicaId> lostReplicas(SimHost host) {
        return reports.halted(host).stream()
                .filter(halted -> namesDamage(halted) || restarted.contains(replicaOf(halted, host)))
                .map(halted -> replicaOf(halted, host))
                .toList();
    }

    private static ReplicaId replicaOf(GroupStatus status, SimHost host) {
        return new ReplicaId(
                status.groupId(), status.placement().replicaOn(host.member()).member());
    }

    /** The detail of a replica that could not be opened begins with the verdict on its data. */
    private static boolean namesDamage(GroupStatus status) {
        return status.detail().startsWith(new Verdict.Amnesia("").word());
    }

    private boolean repair(GroupPlacement group, List<ReplicaId> lost) {
        TreeSet<Long> target = new TreeSet<>(group.hosts());
        for (GroupPlacement.Assignment replica : group.replicas()) {
            if (replica.wanted()
                    && (!isOnWantedDisk(replica) || lost.contains(new ReplicaId(group.groupId(), replica.member())))) {
                target.remove(replica.host().nodeId());
            }
        }
        if (target.size() == group.hosts().size()) {
            return true;
        }
        if (target.isEmpty() || !survivesLoss(target)) {
            target.remove((long) fragileHost());
            target.add(repairs.oneOf(
                    wanted.stream().filter(node -> node != fragileHost()).toList()));
        }
        if (world.now() >= nextRepairNanos.getOrDefault(group.groupId(), 0L)) {
            nextRepairNanos.put(group.groupId(), Long.MAX_VALUE);
            submit(
                    new CatalogChange(Verb.MOVE, group.groupId(), List.copyOf(target)),
                    anyHost(),
                    REPAIR_DEADLINE_TIMEOUTS,
                    outcome -> onRepairEnded(group.groupId(), outcome));
        }
        return false;
    }

    /** If the other hosts have no room for its groups, a host stays. */
    private void onRepairEnded(long groupId, RequestOutcome outcome) {
        nextRepairNanos.put(groupId, world.now() + world.timeoutNanos() / 2);
        if (outcome instanceof RequestOutcome.Refused refused
                && refused.reason()
                        .equals(new GroupOutcome.Refused(groupId, GroupOutcome.Cause.TOO_MANY_GROUPS).sentence())) {
            listed.stream()
                    .filter(group -> group.groupId() == groupId)
                    .flatMap(group -> group.hosts().stream())
                    .filter(node -> cluster.host(node).isInService())
                    .forEach(wanted::add);
        }
    }

    private boolean isOnWantedDisk(GroupPlacement.Assignment replica) {
        long node = replica.host().nodeId();
        return (wanted.contains(node) || leftToPlans.contains(node))
                && cluster.host(node).member().equals(replica.host());
    }
}
