package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.group.CatalogCalls.Placements;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.served.HostCall;
import dev.seaworthy.sim.group.served.InvalidCalls;
import dev.seaworthy.sim.group.served.JoinRequests;
import dev.seaworthy.sim.group.served.OperatorCalls;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Predicate;

/** Adds, promotes and removes hosts through the server core, one call at a time, until they are the wanted ones. */
final class HostOperator {
    /** So long after the heal, no call from before it is left in any host. */
    private static final int JOIN_TIMEOUTS_MAX = 60;

    private static final int VOTERS_MIN = 3;

    private final World world;
    private final HostCluster cluster;
    private final OperatorReports reports;
    private final OperatorCalls calls;
    private final DrawSequence draws;
    private final SortedSet<Long> wanted;

    /**
     * By node, the placements on it that the catalog may still execute. It cannot be removed before they have ended.
     */
    private final int[] undecided;

    /** By node, when that number last changed. */
    private final long[] placedNanos;

    /** When its last change of hosts ended; {@link Long#MAX_VALUE} while one is under way. */
    private long changedNanos = -1;

    /** The hosts as they were last listed. */
    private Configuration listed;

    /** @param wanted a view of the hosts that the cluster is to have */
    HostOperator(HostCluster cluster, SortedSet<Long> wanted, OperatorReports reports) {
        this.cluster = cluster;
        world = cluster.world;
        this.wanted = wanted;
        this.reports = reports;
        listed = world.initialConfiguration();
        calls = new OperatorCalls(cluster.clients);
        draws = world.draws(RandomStream.OPERATOR, 1, 0);
        undecided = new int[cluster.hosts.size() + 1];
        placedNanos = new long[undecided.length];
    }

    /** @param change 1 when a placement on these hosts is requested, and -1 when its outcome is known */
    void countUndecided(List<Long> nodeIds, int change) {
        for (long node : nodeIds) {
            undecided[(int) node] += change;
            placedNanos[(int) node] = world.now();
        }
    }

    boolean hasUndecided(SimHost host) {
        return undecided[host.id] > 0;
    }

    /** Whether the machines, or their reports, differ from the last list of hosts. */
    boolean mayHaveWork() {
        return wanted.stream().anyMatch(node -> !hasItsRole(node, listed))
                || cluster.hosts.stream()
                        .anyMatch(host -> isUnwanted(host) && (undecided[host.id] == 0 || hasWaitedInVain(host)))
                || reports.contradict(listed);
    }

    /**
     * Takes the next step. Returns whether the catalog's members are as they should be.
     *
     * @param askedNanos when the list was requested; it may lack what has happened since
     */
    boolean onListed(Placements list, long askedNanos) {
        listed = list.hosts();
        if (changedNanos >= askedNanos) {
            return false;
        }
        Predicate<SimHost> isUnused = host -> undecided[host.id] == 0
                && placedNanos[host.id] < askedNanos
                && list.groups().stream().allMatch(group -> group.replicaOn(host.member()) == null);
        boolean done = !listed.isJoint() && !changeNext(listed, isUnused);
        for (SimHost host : cluster.hosts) {
            if (isUnwanted(host) && !listed.contains(host.member()) && (isUnused.test(host) || hasWaitedInVain(host))) {
                host.decommission();
            }
        }
        return done;
    }

    private boolean hasItsRole(long node, Configuration hosts) {
        Member member = cluster.host(node).member();
        return hosts.isVoter(member)
                || hosts.contains(member)
                        && world.scenario().replica().has(Variation.LEARNER_HOSTS)
                        && hosts.voters().stream()
                                        .filter(it -> wanted.contains(it.nodeId()))
                                        .count()
                                >= VOTERS_MIN;
    }

    private boolean isUnwanted(SimHost host) {
        return host.isInService() && !wanted.contains((long) host.id);
    }

    /**
     * Adds hosts before it removes any that work, so that the catalog always survives the loss of one. Returns whether
     * a change is needed.
     */
    private boolean changeNext(Configuration current, Predicate<SimHost> isUnused) {
        for (Member member : current.members()) {
            if (!member.equals(cluster.host(member.nodeId()).member())) {
                remove(member.nodeId(), /* isLost= */ true);
                return true;
            }
        }
        for (long node : wanted) {
            Member member = cluster.host(node).member();
            if (!hasItsRole(node, current)) {
                addOrPromote(node, current.contains(member));
                return true;
            }
        }
        for (Member member : current.members()) {
            SimHost host = cluster.host(member.nodeId());
            if (!wanted.contains(member.nodeId()) && isUnused.test(host)) {
                remove(member.nodeId(), /* isLost= */ false);
                return true;
            } else if (!wanted.contains(member.nodeId()) && undecided[host.id] == 0 && draws.percent(30)) {
                removeTooEarly(host);
                return false;
            }
        }
        return false;
    }

    private void addOrPromote(long node, boolean isLearner) {
        if (isLearner && draws.percent(70)) {
            change(
                    "the promotion of n" + node,
                    (port, done) -> port.core().hosts().promote(node, done),
                    hosts -> has(hosts.voters(), node));
        } else {
            change(
                    "the addition of n" + node,
                    (port, done) -> port.core().hosts().add(node, JoinRequests.addressOf(node), done),
                    hosts -> has(hosts.members(), node));
        }
    }

    private void remove(long node, boolean isLost) {
        change(
                "the removal of n" + node,
                (port, done) -> port.core().hosts().remove(node, isLost, done),
                hosts -> !has(hosts.members(), node));
    }

    /**
     * Asks only the host itself. Any other would remove it if it were unreachable, and its groups would lose a replica.
     */
    private void removeTooEarly(SimHost host) {
        HostCall.Start<Configuration> start = (port, done) -> {
            if (port.node() == host.id) {
                port.core().hosts().remove(host.id, /* force= */ false, done);
            } else {
                done.accept(new GroupReply.Failed<>(GroupReply.Failure.REFUSED, "not asked"));
            }
        };
        calls.changeHosts("its own removal", host.id, start, hosts -> hasNoGroups(host), () -> {});
    }

    private void change(String name, HostCall.Start<Configuration> start, Predicate<Configuration> effect) {
        changedNanos = Long.MAX_VALUE;
        HostCall.Start<Configuration> noted = (port, done) -> {
            cluster.catalogGroup.onChange();
            start.at(port, done);
        };
        int leader = reports.leader(GroupCatalog.GROUP_ID);
        calls.changeHosts(name, draws.percent(60) ? leader : 0, noted, effect, () -> changedNanos = world.now());
        // Other operators' calls meet the change.
        world.after(draws.logUniform(1, 8 * cluster.spec.frameNanos()), () -> calls.listHosts(0));
        if (draws.percent(30)) {
            world.after(
                    draws.logUniform(1, 8 * cluster.spec.frameNanos()),
                    () -> new InvalidCalls(cluster.clients).makeAboutHosts(leader, draws));
        }
    }

    private static boolean has(List<Member> members, long node) {
        return members.stream().anyMatch(it -> it.nodeId() == node);
    }

    /** A placement of unknown outcome must not keep a host that was never admitted asking to join for good. */
    private boolean hasWaitedInVain(SimHost host) {
        return !host.hasRun() && world.now() > world.scenario().healNanos() + JOIN_TIMEOUTS_MAX * world.timeoutNanos();
    }

    /** For the oracle of the call. The operator does not know this. */
    private boolean hasNoGroups(SimHost host) {
        return cluster.groups.values().stream()
                .allMatch(
                        group -> group.placement() == null || group.placement().replicaOn(host.member()) == null);
    }
}
