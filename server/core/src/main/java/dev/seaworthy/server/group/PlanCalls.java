package dev.seaworthy.server.group;

import static dev.seaworthy.server.group.GroupReply.refused;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostRegistry;
import dev.seaworthy.engine.placement.MovePlan;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves the calls that drain, replace and rebalance hosts. Any host serves them, except the one for leaderships. See
 * {@link GroupServerCore} for the thread rule.
 */
public final class PlanCalls {
    /** How many groups move at a time, unless a request says otherwise. */
    public static final int MOVES_DEFAULT = 32;

    /** The most groups that a request can move at a time. */
    public static final int MOVES_MAX = 1_000;

    private static final int NAMED_GROUPS_MAX = 10;

    /** What a plan is for. */
    public enum Goal {
        /** Evens out the hosts, spreads groups over the zones, and replaces the replicas of removed hosts. */
        REBALANCE,
        /** Empties a host, and keeps it empty. */
        DRAIN,
        /** Empties a host, and removes it. */
        REPLACE
    }

    /**
     * @param nodeId the host to empty; ignored for a rebalancing
     * @param successorId the host that should get its replicas; 0 for any
     * @param movesMax how many groups may move at a time
     */
    public record Request(Goal goal, long nodeId, long successorId, int movesMax, boolean isDryRun) {}

    /**
     * The hosts, and the plan in progress.
     *
     * @param plan null if there is none
     * @param criticalZone the zone without which the catalog has no majority; empty if there is none
     */
    public record Layout(
            List<HostRegistry.Host> hosts, HostTable.Plan plan, List<Long> movingGroups, String criticalZone) {}

    private final GroupHost host;
    private final CatalogReads catalog;

    PlanCalls(GroupHost host, CatalogReads catalog) {
        this.host = host;
        this.catalog = catalog;
    }

    /** @param allowsStale whether this host's copy of the catalog suffices, so that no quorum is needed */
    public void layout(boolean allowsStale, Consumer<GroupReply<Layout>> done) {
        if (!allowsStale) {
            catalog.withHosts(done, hosts -> layout(true, done));
        } else if (host.status(GroupCatalog.GROUP_ID).replica() == null) {
            done.accept(GroupReply.refusal(GroupCatalog.GROUP_ID, Reason.STOPPED, 0));
        } else {
            List<HostRegistry.Host> hosts = host.registry().hosts();
            List<Member> voters = hosts.stream()
                    .filter(HostRegistry.Host::isVoter)
                    .map(HostRegistry.Host::member)
                    .toList();
            HostTable table = host.placement().table();
            done.accept(new GroupReply.Done<>(new Layout(
                    hosts,
                    table.plan(),
                    List.copyOf(table.movingGroups()),
                    host.registry().topology().criticalZoneOf(voters))));
        }
    }

    /**
     * Yields the moves for a goal, together with those of the plan in progress, and begins them unless it is a dry run.
     */
    public void plan(Request request, Consumer<GroupReply<MovePlan>> done) {
        catalog.withHosts(done, hosts -> {
            HostTable.Drain drain = request.goal() == Goal.REBALANCE
                    ? null
                    : find(hosts, request.nodeId())
                            .map(it -> new HostTable.Drain(it, request.successorId(), request.goal() == Goal.REPLACE))
                            .orElse(null);
            String objection = objectionTo(request, drain, hosts);
            if (objection != null) {
                done.accept(refused(objection));
                return;
            }
            // A dry run does without records where no host has a zone.
            Optional<String> unknown = request.isDryRun()
                    ? host.placement().whyZonesAreUnknown()
                    : host.registry().requireRecords();
            unknown = unknown.or(() -> whoHasNotRegistered(drain));
            if (unknown.isPresent()) {
                done.accept(new GroupReply.Failed<>(GroupReply.Failure.UNAVAILABLE, unknown.get()));
            } else if (host.placement().isBusy()) {
                done.accept(new GroupReply.Failed<>(
                        GroupReply.Failure.OVERLOADED, "too many plans are being computed: try again"));
            } else {
                host.placement().preview(drain, drain == null, plan -> onPlanned(request, drain, plan, done));
            }
        });
    }

    /** A plan would leave out a host that has just been added, and that this one has not heard from yet. */
    private Optional<String> whoHasNotRegistered(HostTable.Drain drain) {
        return host.registry().hosts().stream()
                .filter(it -> host.placement().table().version() > 0 && !it.isRegistered() && !it.isDrained())
                .filter(it -> drain == null || !it.member().equals(drain.host()))
                .map(it -> "host " + it.member().nodeId() + " has not registered its zone yet: start it, or remove it")
                .findFirst();
    }

    private String objectionTo(Request request, HostTable.Drain drain, Configuration hosts) {
        if (request.movesMax() < 1 || request.movesMax() > MOVES_MAX) {
            return "1 to " + MOVES_MAX + " groups can move at a time, not " + request.movesMax();
        } else if (request.goal() == Goal.REBALANCE) {
            return null;
        } else if (drain == null) {
            return noHost(request.nodeId()) + ". A rebalancing replaces the replicas of a removed host";
        } else if (drain.removes() && hosts.voters().equals(List.of(drain.host()))) {
            return "node " + request.nodeId() + " is the only voter of the catalog: promote another host first";
        } else if (request.successorId() == 0) {
            return null;
        }
        Member successor = find(hosts, request.successorId()).orElse(null);
        if (successor == null) {
            return noHost(request.successorId());
        }
        return successor.equals(drain.host()) || host.placement().table().drainOf(successor) != null
                ? "node " + request.successorId() + " is drained, and cannot take replicas: name another one"
                : null;
    }

    private void onPlanned(Request request, HostTable.Drain drain, MovePlan plan, Consumer<GroupReply<MovePlan>> done) {
        if (plan == null) {
            done.accept(GroupReply.refusal(GroupCatalog.GROUP_ID, Reason.STOPPED, 0));
        } else if (drain != null
                && plan.loads().stream().anyMatch(it -> it.host().equals(drain.host()) && it.after() > 0)) {
            List<Long> stuck = plan.stuckGroups();
            done.accept(refused(
                    "groups (" + stuck.size() + ") would have fewer replicas or zones without node " + request.nodeId()
                            + ", such as " + stuck.subList(0, Math.min(stuck.size(), NAMED_GROUPS_MAX))
                            + ": add a host with room for them in its zone or a new one, or move them yourself"));
        } else if (request.isDryRun()) {
            done.accept(new GroupReply.Done<>(plan));
        } else {
            submit(
                    new HostCommand.BeginPlan(
                            drain, request.movesMax(), plan.moves().size()),
                    plan,
                    done);
        }
    }

    /** Begins no further move of the plan in progress. */
    public void cancel(Consumer<GroupReply<Void>> done) {
        catalog.whenCurrent(done, () -> {
            if (host.placement().table().plan() == null) {
                done.accept(new GroupReply.Done<>(null));
            } else {
                submit(new HostCommand.EndPlan(HostCommand.EndPlan.ANY_VERSION), null, done);
            }
        });
    }

    /** Lets a drained host have replicas again. */
    public void undrain(long nodeId, Consumer<GroupReply<Void>> done) {
        catalog.withHosts(done, hosts -> {
            Member member = find(hosts, nodeId).orElse(null);
            if (member == null) {
                done.accept(refused(noHost(nodeId)));
            } else if (host.placement().table().drainOf(member) == null) {
                done.accept(new GroupReply.Done<>(null));
            } else {
                submit(new HostCommand.Undrain(member), null, done);
            }
        });
    }

    /** See {@link GroupHost#yieldLeaderships}. Any other host names that one as the next to ask. */
    public void yieldLeaderships(long nodeId, boolean yields, Consumer<GroupReply<List<Long>>> done) {
        if (nodeId == host.status().self().nodeId()) {
            done.accept(new GroupReply.Done<>(host.yieldLeaderships(yields)));
        } else {
            catalog.withHosts(
                    done,
                    hosts -> done.accept(
                            find(hosts, nodeId).isEmpty()
                                    ? refused(noHost(nodeId))
                                    : new GroupReply.Failed<>(
                                            GroupReply.Failure.NOT_LEADER,
                                            "only host " + nodeId + " can do this",
                                            nodeId)));
        }
    }

    private <T> void submit(HostCommand command, T value, Consumer<GroupReply<T>> done) {
        host.placement()
                .submit(command, outcome -> done.accept(GroupReply.of(outcome).withValue(value)));
    }

    private static Optional<Member> find(Configuration hosts, long nodeId) {
        return hosts.members().stream().filter(it -> it.nodeId() == nodeId).findAny();
    }

    private static String noHost(long nodeId) {
        return "node " + nodeId + " is not a host of this cluster: check the id";
    }
}
