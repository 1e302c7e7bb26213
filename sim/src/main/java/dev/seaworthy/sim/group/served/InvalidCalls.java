package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.placement.MovePlan;
import dev.seaworthy.server.api.ApplicationRequest.Query;
import dev.seaworthy.server.api.ApplicationRequest.Submit;
import dev.seaworthy.server.api.ApplicationRequest.Submitted;
import dev.seaworthy.server.group.CatalogCalls;
import dev.seaworthy.server.group.CatalogCalls.Placements;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.group.HostMembership.Applicant;
import dev.seaworthy.server.group.PlanCalls;
import dev.seaworthy.server.group.PlanCalls.Goal;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/** Calls that no host may execute, whatever its state. It checks that each is refused for the right reason. */
public record InvalidCalls(ClientNetwork network) {
    private static final long CATALOG = GroupCatalog.GROUP_ID;

    /** No group, node, session or version has this number. */
    private static final int UNUSED = 1_000_000;

    private static final String NO_HOST = "is not a host";

    /** More than a host remembers. */
    private static final int STRANGERS = 70;

    /**
     * Makes one call.
     *
     * @param hasSessions whether the group has existed, and with sessions
     */
    public void make(long groupId, boolean hasSessions, int via, DrawSequence draws) {
        List<HostCall<?>> all = new ArrayList<>(ofCatalog(groupId, via));
        all.addAll(ofHosts());
        all.add(this.<byte[]>invalid(
                UNUSED,
                "a query of no group",
                "does not exist",
                (port, done) -> port.query(UNUSED, new Query(new byte[0], false), new Unproposed(), done)));
        all.add(this.<Long>invalid(
                groupId,
                "a transfer to no host",
                "has no replica|is not a voter",
                (port, done) -> transferToNoHost(port, groupId, done)));
        HostCall<?> call = hasSessions && draws.percent(40) ? ofSession(groupId, draws.percent(50)) : draws.oneOf(all);
        new OperatorCalls(network).repeatable(via, call);
    }

    /** A host that knows the placement does not redirect this, because the group may have no leader. */
    private void transferToNoHost(ClientPort port, long groupId, Consumer<GroupReply<Long>> done) {
        boolean knowsPlacement = port.host().status(groupId).placement() != null;
        long arrivedNanos = network.world.now();
        port.core().replicas().transfer(groupId, UNUSED, done.andThen(reply -> {
            if (knowsPlacement
                    && (network.world.now() == arrivedNanos
                            || network.cluster.excuse(CATALOG, port.node(), arrivedNanos) == null)
                    && reply instanceof GroupReply.Failed<Long> failed
                    && failed.failure() == GroupReply.Failure.NOT_LEADER) {
                port.report("INVALID_CALL_REDIRECTED", " redirects a transfer to no host");
            }
        }));
    }

    /** Makes one call that concerns the hosts. */
    public void makeAboutHosts(int via, DrawSequence draws) {
        new OperatorCalls(network).repeatable(via, draws.oneOf(ofHosts()));
    }

    /** Makes all calls that concern plans and placement. */
    public void makeAboutPlans(int via) {
        List.of(
                        plan("a plan without moves", "can move at a time", Goal.REBALANCE, 0, 0, 0),
                        plan("a plan without a limit", "can move at a time", Goal.REBALANCE, 0, 0, UNUSED),
                        plan("a drain of no host", NO_HOST, Goal.DRAIN, UNUSED, 0, 1),
                        plan("a replacement by no host", NO_HOST + "|only voter", Goal.REPLACE, via, UNUSED, 1),
                        this.<Void>invalid(
                                CATALOG,
                                "the end of no host's drain",
                                NO_HOST,
                                (port, done) -> port.core().plans().undrain(UNUSED, done)),
                        this.<List<Long>>invalid(
                                CATALOG,
                                "the leaderships of no host",
                                NO_HOST,
                                (port, done) -> port.core().plans().yieldLeaderships(UNUSED, true, done)),
                        placement(CATALOG, 1),
                        placement(UNUSED, 0),
                        placement(UNUSED, UNUSED))
                .forEach(call -> new OperatorCalls(network).repeatable(via, call));
    }

    private HostCall<?> plan(String name, String refusal, Goal goal, long nodeId, long successorId, int movesMax) {
        PlanCalls.Request request = new PlanCalls.Request(goal, nodeId, successorId, movesMax, false);
        return this.<MovePlan>invalid(
                CATALOG, name, refusal, (port, done) -> port.core().plans().plan(request, done));
    }

    private HostCall<?> placement(long groupId, int replicas) {
        return this.<List<Long>>invalid(
                CATALOG,
                "a group " + groupId + " with " + replicas + " replicas",
                "at least 1",
                (port, done) -> port.core().catalog().create(groupId, replicas, done));
    }

    private List<HostCall<?>> ofCatalog(long groupId, long node) {
        return List.of(
                page("an empty page", 0),
                page("an oversized page", CatalogCalls.PAGE_MAX + 1),
                change(
                        CATALOG,
                        "a second catalog",
                        "at least 1",
                        (catalog, done) -> catalog.create(CATALOG, List.of(node), done)),
                change(
                        groupId,
                        "a move to no hosts",
                        "different hosts",
                        (catalog, done) -> catalog.move(groupId, List.of(), done)),
                change(
                        groupId,
                        "two replicas on a host",
                        "different hosts",
                        (catalog, done) -> catalog.move(groupId, List.of(node, node), done)),
                change(
                        UNUSED,
                        "a group on no host",
                        "is not a host",
                        (catalog, done) -> catalog.create(UNUSED, List.of((long) UNUSED), done)),
                change(
                        UNUSED,
                        "the deletion of no group",
                        "does not exist",
                        (catalog, done) -> catalog.delete(UNUSED, done)),
                change(
                        CATALOG,
                        "the deletion of the catalog",
                        "at least 1",
                        (catalog, done) -> catalog.delete(CATALOG, done)),
                change(
                        groupId,
                        "the removal of no member",
                        "is not a member",
                        (catalog, done) -> catalog.changeMembers(groupId, UNUSED, 0, done)),
                change(
                        groupId,
                        "the addition of no host",
                        "is not a host",
                        (catalog, done) -> catalog.changeMembers(groupId, 0, UNUSED, done)));
    }

    private HostCall<Placements> page(String name, int limit) {
        return invalid(
                CATALOG,
                name,
                "a page has",
                (port, done) -> port.core().catalog().list(0, limit, done));
    }

    private HostCall<Void> change(
            long groupId, String name, String reason, BiConsumer<CatalogCalls, Consumer<GroupReply<Void>>> start) {
        return invalid(
                groupId, name, reason, (port, done) -> start.accept(port.core().catalog(), done));
    }

    private List<HostCall<?>> ofHosts() {
        return List.of(
                add("node 0", "ids begin at 1", port -> 0, (port, address) -> {}),
                add("a host that has not asked", "has not arrived", port -> UNUSED, (port, address) -> crowd(port)),
                add("its own id without a request", "a host already", ClientPort::node, (port, address) -> crowd(port)),
                add(
                        "another disk with its own id",
                        "a host already",
                        ClientPort::node,
                        (port, address) -> apply(port, address, UNUSED, List.of())),
                add(
                        "a host with another certificate",
                        "the certificate|has not arrived",
                        port -> UNUSED,
                        (port, address) -> apply(port, address, UNUSED, List.of((long) port.node()))),
                add(
                        "its own disk under another id",
                        "has not arrived",
                        port -> UNUSED,
                        (port, address) ->
                                apply(port, address, port.host().status().self().diskId(), List.of(UNUSED + 1L))),
                this.<Long>invalid(
                        CATALOG,
                        "a transfer of the catalog to no host",
                        "is not a voter",
                        (port, done) -> port.core().replicas().transfer(CATALOG, UNUSED, done)),
                this.<Configuration>invalid(
                        CATALOG,
                        "the promotion of no host",
                        "is not a host",
                        (port, done) -> port.core().hosts().promote(UNUSED, done)),
                this.<Configuration>invalid(
                        CATALOG,
                        "the removal of no host",
                        "is not a host",
                        (port, done) -> port.core().hosts().remove(UNUSED, /* force= */ false, done)));
    }

    /** Each kind has an address of its own, because two of them together could make a valid request. */
    private HostCall<Configuration> add(
            String what, String reason, ToIntFunction<ClientPort> nodeId, BiConsumer<ClientPort, String> prepare) {
        return invalid(CATALOG, "the addition of " + what, reason, (port, done) -> {
            prepare.accept(port, what);
            port.core().hosts().add(nodeId.applyAsInt(port), what, done.andThen(reply -> {
                if (reply instanceof GroupReply.Failed<?> failed && failed.failure() == GroupReply.Failure.REFUSED) {
                    port.requireCurrentHosts();
                }
            }));
        });
    }

    private void crowd(ClientPort port) {
        for (int i = 0; i < STRANGERS; i++) {
            apply(port, "stranger" + i, UNUSED + i, List.of());
        }
    }

    private void apply(ClientPort port, String address, long diskId, List<Long> certified) {
        if (port.core()
                .hosts()
                .onJoinRequest(new Applicant(address, diskId, certified))
                .isPresent()) {
            port.report("STRANGER_ADMITTED", " admits a stranger");
        }
    }

    private HostCall<Submitted> ofSession(long groupId, boolean foreign) {
        long clusterId = ClientNetwork.CLUSTER_ID + (foreign ? 1 : 0);
        String name = foreign ? "a command of another cluster" : "a command of a later version";
        return invalid(groupId, name, foreign ? "has expired" : "runs version", (port, done) -> {
            Submit request =
                    Submit.execute(clusterId, UNUSED, 1, 1, new byte[0]).withVersion(foreign ? 1 : UNUSED);
            port.submit(
                    groupId,
                    request,
                    new Unproposed(),
                    reply -> done.accept(
                            reply instanceof GroupReply.Done<Submitted> answer
                                            && answer.value().reply() == null
                                    ? new GroupReply.Failed<>(GroupReply.Failure.REFUSED, "the session has expired")
                                    : reply));
        });
    }

    /** @param reason a pattern that its refusal contains */
    private <T> HostCall<T> invalid(long groupId, String name, String reason, HostCall.Start<T> start) {
        return new HostCall<>(groupId, false, name, (port, done) -> {
            network.cluster.onActivity(CATALOG);
            AdminOracle oracle = new AdminOracle(network, port.node(), name);
            start.at(port, reply -> {
                oracle.check(reply, groupId, Pattern.compile(reason).asPredicate());
                if (reply instanceof GroupReply.Done) {
                    port.report("INVALID_CALL_SERVED", " serves the call for ", name);
                }
                done.accept(reply);
            });
        });
    }

    /** The host may refuse such a command itself, if it has no replica, but must not put it into a log. */
    private final class Unproposed implements AttemptMonitor {
        @Override
        public void onProposed(byte[] command) {}

        @Override
        public void onProposalEnded(ProposalOutcome outcome) {
            if (!(outcome instanceof ProposalOutcome.Refused)) {
                network.world.report(
                        ServedHosts.REPLY, "INVALID_CALL_SERVED", "an invalid command is appended to a log");
            }
        }

        @Override
        public void onReadEnded(ReadOutcome outcome) {}

        @Override
        public void onReply(GroupReply<?> reply) {}
    }
}
