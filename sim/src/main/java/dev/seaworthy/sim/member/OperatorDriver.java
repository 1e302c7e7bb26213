package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.sim.availability.RollingRestart;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.narration.EventEmitter;
import dev.seaworthy.sim.operator.Operator;
import dev.seaworthy.sim.operator.OperatorReply;
import dev.seaworthy.sim.operator.OperatorRequest;
import dev.seaworthy.sim.operator.OperatorWorld;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.MembershipAction;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.TriggerRegistry;
import dev.seaworthy.sim.world.World;
import java.util.List;
import java.util.function.Supplier;

/**
 * Connects the operator to the machines: begins the scenario's actions, carries requests and replies over the network,
 * and reports both to the oracles.
 */
final class OperatorDriver implements OperatorWorld {

    /** The assumed size of requests and replies. */
    private static final int REQUEST_BYTES = 120;

    private final World world;
    private final MemberCluster cluster;
    final Operator operator;
    private final List<MembershipAction> actions;
    private final TriggerRegistry triggers = new TriggerRegistry();
    private final int endpoint;

    OperatorDriver(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        operator = new Operator(world.scenario(), world.draws(), this);
        actions = world.scenario().actions();
        endpoint = world.scenario().nodes() + world.scenario().workload().clients() + 1;
    }

    /** Schedules the timed actions, and registers the triggers of the others. */
    void start() {
        for (int i = 0; i < actions.size(); i++) {
            MembershipAction action = actions.get(i);
            if (action.trigger() != null) {
                triggers.add(action.trigger(), i);
            } else if (action.atNanos() >= world.now()) {
                schedule(action.atNanos(), i, 0);
            }
        }
    }

    /** An event has happened at a node; it may trigger actions. */
    void onEvent(TriggerEvent event, int node) {
        triggers.onEvent(event, node, (i, at, trigger) -> schedule(world.now() + trigger.delayNanos(), i, at));
    }

    /** Schedules action number {@code i} of the scenario; {@code node} is asked first, or any node if it is 0. */
    private void schedule(long atNanos, int i, int node) {
        world.schedule(atNanos, EventKind.ACTION, node, i, () -> begin(actions.get(i), node));
    }

    private void begin(MembershipAction action, int node) {
        if (action.kind().isDirect()) {
            operator.begin(world.now(), action, node);
        } else if (action.kind() == ActionKind.ROLLING_RESTART) {
            RollingRestart.begin(world, cluster.processes(), world.draws(RandomStream.OPERATOR, action.id(), 0));
        } else if (action.kind() == ActionKind.RESTORE || action.kind() == ActionKind.RECOVER) {
            cluster.beginDisaster(action);
        } else if (cluster.served != null && world.now() < world.scenario().healNanos()) {
            cluster.served.clients.perform(action, node);
        }
    }

    /** A request reaches a machine. */
    private void onRequest(SimNode node, OperatorRequest request) {
        if (!node.isUp()) {
            return;
        }
        switch (request.kind()) {
            case LOOK -> {
                RaftCore core = node.core();
                boolean committed = core.commitIndex() >= core.configurationIndex();
                reply(
                        node,
                        OperatorReply.seen(
                                request, core.configurationIndex(), core.configuration(), committed, core.leaderId()));
            }
            case CHANGE -> {
                MembershipChange change = request.change();
                node.monitor.changeRequested(change);
                OutcomeOracle.Request pending = world.outcomes().asked(node.id, OutcomeOracle.CHANGE, world.now());
                node.replica().changeMembership(change, outcome -> {
                    pending.answered();
                    answer(node, request, outcome);
                });
            }
            case TRANSFER -> {
                if (node.isLeader()) {
                    cluster.service.disturb(Disturbances.ALL);
                    cluster.onEvent(TriggerEvent.TRANSFER_STARTED, node.id);
                }
                OutcomeOracle.Request pending = world.outcomes().asked(node.id, "a leadership transfer", world.now());
                node.replica().transferLeadership(request.target(), outcome -> {
                    pending.answered();
                    answer(node, request, outcome);
                });
            }
        }
        node.run();
    }

    private void answer(SimNode node, OperatorRequest request, ProposalOutcome outcome) {
        cluster.oracles.membershipAnswered(node.id, request.change(), outcome);
        if (outcome instanceof ProposalOutcome.Refused refused) {
            world.emit(() -> new ProtocolEvent.ChangeRefused(node.id, EventEmitter.why(refused.reason())));
            reply(node, OperatorReply.of(request, OperatorReply.Kind.REFUSED, refused.leaderId()));
        } else {
            boolean done = outcome instanceof ProposalOutcome.Committed;
            reply(
                    node,
                    OperatorReply.of(request, done ? OperatorReply.Kind.DONE : OperatorReply.Kind.UNKNOWN, node.id));
        }
    }

    private void answer(SimNode node, OperatorRequest request, TransferOutcome outcome) {
        if (outcome instanceof TransferOutcome.Failed failed) {
            world.emit(() -> new ProtocolEvent.TransferFailed(node.id, EventEmitter.why(failed.reason())));
            reply(node, OperatorReply.of(request, OperatorReply.Kind.UNKNOWN, failed.leaderId()));
        } else {
            reply(node, OperatorReply.of(request, OperatorReply.Kind.DONE, 0));
        }
    }

    private void reply(SimNode node, OperatorReply reply) {
        if (world.network().route(world.now(), node.id, endpoint, reply.number(), REQUEST_BYTES) > 0) {
            world.schedule(
                    world.network().deliveryNanos(0),
                    EventKind.OPERATOR_REPLY,
                    0,
                    node.id,
                    () -> operator.onReply(world.now(), node.id, reply));
        }
    }

    @Override
    public int nodes() {
        return world.scenario().nodes();
    }

    @Override
    public Member member(int node) {
        return cluster.node(node).member();
    }

    @Override
    public void send(int node, OperatorRequest request) {
        // Requests travel over connections, which never duplicate them.
        if (world.network().route(world.now(), endpoint, node, request.number(), REQUEST_BYTES) > 0) {
            world.schedule(
                    world.network().deliveryNanos(0),
                    EventKind.OPERATOR_REQUEST,
                    node,
                    request.number(),
                    () -> onRequest(cluster.node(node), request));
        }
    }

    @Override
    public boolean statesDiffer() {
        return cluster.service.divergences().hasLastingDifference();
    }

    @Override
    public void wakeAt(long atNanos, long token) {
        world.attempt(atNanos, EventKind.OPERATOR_WAKE, 0, token, () -> operator.onWake(world.now(), token));
    }

    @Override
    public void emit(Supplier<RunEvent> event) {
        world.emit(event);
    }
}
