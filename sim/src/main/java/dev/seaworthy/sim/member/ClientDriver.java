package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.StampedCommand;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientReply;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.ClientWorld;
import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.client.ReplyFormatter;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.oracle.OutcomeOracle;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.World;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;

/** Carries the clients' requests over the network to replicas, and their outcomes back. Not thread safe. */
final class ClientDriver implements ClientWorld {
    /** The assumed size of the clients' requests and replies, which travel as objects. */
    private static final int REQUEST_BYTES = 120;

    /** The oracles that await the outcome of a request. */
    private record Pending(OutcomeOracle.Request outcome, RequestOracle service) {}

    private final World world;
    private final MemberCluster cluster;
    final Clients clients;

    ClientDriver(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
        clients = new Clients(world.scenario(), cluster.subject, world.draws(), this, cluster.history);
    }

    @Override
    public void send(int node, ClientRequest request) {
        if (request.kind() == ClientRequest.Kind.READ) {
            cluster.oracles.readInvoked(request.client(), request.operation());
        }
        // Requests travel over connections, which never duplicate them.
        int from = endpoint(request.client());
        int copies = world.network().route(world.now(), from, node, identity(request), REQUEST_BYTES);
        world.emit(() -> new ClientEvent.RequestSent(
                request.client(), request.operation(), request.attempt(), node, arrivesNanos(copies)));
        if (copies > 0) {
            world.schedule(
                    world.network().deliveryNanos(0),
                    EventKind.REQUEST,
                    node,
                    request.client(),
                    () -> onRequest(cluster.node(node), request));
        }
    }

    @Override
    public void onOperationBegun(ClientOperation operation, int recorded) {
        world.emit(() ->
                new ClientEvent.OperationBegun(operation.client(), operation.number(), recorded, operation.describe()));
    }

    @Override
    public void onOperationEnded(ClientOperation operation, int recorded, Supplier<String> outcome, long index) {

        world.emit(() -> new ClientEvent.OperationEnded(
                operation.client(), operation.number(), operation.describe(), outcome.get(), index));
    }

    @Override
    public boolean leavesOut(ClientOperation operation) {
        boolean leftOut = world.faults().isActive(FaultKind.IDLE)
                || operation.isWrite() && world.faults().isActive(FaultKind.READ_ONLY)
                || operation.version()
                        > (cluster.application == null
                                ? 1
                                : cluster.application.log.view().version());
        if (leftOut) {
            world.emit(() -> new ClientEvent.OperationLeftOut(operation.client(), operation.number()));
        }
        return leftOut;
    }

    @Override
    public void wakeAt(int client, long atNanos, long token) {
        world.attempt(
                atNanos,
                EventKind.WAKE,
                client,
                token,
                () -> clients.client(client).onWake(world.now(), token));
    }

    private void onReply(int client, int node, ClientReply reply) {
        world.emit(() ->
                new ClientEvent.AnswerReceived(client, reply.operation(), reply.attempt(), node, reply.describe()));
        clients.client(client).onReply(world.now(), node, reply);
    }

    private void onRequest(SimNode node, ClientRequest request) {
        if (!node.isUp()) {
            return;
        }
        world.emit(() -> new ClientEvent.RequestReceived(
                request.client(),
                request.operation(),
                request.attempt(),
                node.id,
                request.kind() == ClientRequest.Kind.READ));
        Pending pending = new Pending(asked(node, request.kind()), new RequestOracle(cluster, node, request));
        if (request.kind() == ClientRequest.Kind.READ && node.isLeader()) {
            cluster.onEvent(TriggerEvent.READ_STARTED, node.id);
        }
        if (node.process().applicationServer != null) {
            call(node, request, pending);
        } else if (request.kind() == ClientRequest.Kind.PROPOSAL) {
            cluster.proposals.proposed(request);
            Optional<NodeApplication> application = Optional.ofNullable(node.application());
            application.ifPresent(NodeApplication::onProposing);
            node.replica().propose(request.body(), outcome -> {
                application.ifPresent(NodeApplication::onProposalEnded);
                answer(node, request, pending, outcome);
            });
        } else if (request.kind() == ClientRequest.Kind.READ) {
            node.replica().read(request.body(), outcome -> answer(node, request, pending, outcome));
        } else {
            node.replica()
                    .readAt(request.body(), request.minIndex(), outcome -> answer(node, request, pending, outcome));
        }
        node.run();
    }

    private void call(SimNode node, ClientRequest request, Pending pending) {
        node.process().applicationServer.submit(request, reply -> {
            if (reply.kind() == ClientReply.Kind.ANSWERED && request.kind() != ClientRequest.Kind.PROPOSAL) {
                answer(node, request, pending, new ReadOutcome.Answered(reply.index(), reply.result()));
            } else {
                pending.outcome().answered();
                if (reply.kind() == ClientReply.Kind.ANSWERED) {
                    cluster.oracles.acknowledged(reply.index(), termOf(request, reply.index()));
                }
                reply(node, request, pending, reply);
            }
        });
    }

    /** A server names only the index. Returns 0 unless the request is committed there. */
    private long termOf(ClientRequest request, long index) {
        LogEntry entry = index < 1 || index > cluster.oracles.committedIndex()
                ? null
                : cluster.application.commandOf(cluster.oracles.committedEntry(index));
        return entry != null && isFor(entry, request) ? entry.term() : 0;
    }

    /** An outcome, and a duplicate among outcomes, have only the numbers of their command. */
    private boolean isFor(LogEntry entry, ClientRequest request) {
        return cluster.application.log.view().hasOutcomes()
                ? Arrays.equals(
                        ApplicationCommand.decode(entry.payload()).identity(),
                        ApplicationCommand.decode(request.body()).identity())
                : Arrays.equals(StampedCommand.decode(entry.payload()).command(), request.body());
    }

    private OutcomeOracle.Request asked(SimNode node, ClientRequest.Kind kind) {
        if (node.process().applicationServer != null) {
            return world.outcomes().asked(node.id, "a call", world.now());
        }
        return switch (kind) {
            case READ -> world.outcomes().read(node.id, world.now());
            case LOCAL_READ -> world.outcomes().asked(node.id, "a local read", world.now());
            case PROPOSAL -> world.outcomes().asked(node.id, "a proposal", world.now());
        };
    }

    private void answer(SimNode node, ClientRequest request, Pending pending, ReadOutcome outcome) {
        pending.outcome().answered();
        if (outcome instanceof ReadOutcome.Answered answered) {
            // A worker answers beside the replica. The specification and the history judge the index of its answer.
            notifyServed(node, request, node.answersOnWorkers() ? node.appliedIndex() : answered.appliedIndex());
            if (node.answersOnWorkers()
                    && answered.appliedIndex() < request.minIndex()
                    && request.kind() == ClientRequest.Kind.LOCAL_READ) {
                world.report(
                        "MinIndex",
                        "STALE_LOCAL_READ",
                        node.place(),
                        " answered a read from before the index that it asked for");
            }
        }
        reply(node, request, pending, ClientReply.of(request, outcome));
    }

    private void notifyServed(SimNode node, ClientRequest request, long appliedIndex) {
        if (request.kind() == ClientRequest.Kind.LOCAL_READ) {
            StateDigest state = node.process().stateDigest();
            world.states().state(appliedIndex, node.process().machine::describe);
            cluster.oracles.localReadServed(node.id, request.minIndex(), appliedIndex, state.high(), state.low());
            return;
        }
        cluster.oracles.readServed(node.id, request.client(), request.operation(), appliedIndex);
        if (node.isLeader() && node.core().holdsLease()) {
            cluster.onEvent(TriggerEvent.LEASE_READ, node.id);
        }
    }

    private void answer(SimNode node, ClientRequest request, Pending pending, ProposalOutcome outcome) {
        pending.outcome().answered();
        if (outcome instanceof ProposalOutcome.Committed committed) {
            cluster.oracles.acknowledged(committed.id().index(), committed.id().term());
        }
        reply(node, request, pending, ClientReply.of(request, outcome));
    }

    /** When what the network has just routed arrives; -1 for never. */
    private long arrivesNanos(int copies) {
        return copies > 0 ? world.network().deliveryNanos(0) : -1;
    }

    private void reply(SimNode node, ClientRequest request, Pending pending, ClientReply reply) {
        pending.service().onReply(reply);
        int copies = world.network()
                .route(world.now(), node.id, endpoint(request.client()), identity(request), REQUEST_BYTES);
        world.emit(() -> new ClientEvent.AnswerSent(
                request.client(),
                request.operation(),
                request.attempt(),
                node.id,
                reply.kind() == ClientReply.Kind.ANSWERED,
                ReplyFormatter.of(request, reply),
                arrivesNanos(copies)));
        for (int i = 0; i < copies; i++) {
            world.schedule(
                    world.network().deliveryNanos(i),
                    EventKind.REPLY,
                    request.client(),
                    node.id,
                    () -> onReply(request.client(), node.id, reply));
        }
    }

    private static long identity(ClientRequest request) {
        return request.operation() << 16 | request.attempt();
    }

    private int endpoint(int client) {
        return world.scenario().nodes() + client;
    }
}
