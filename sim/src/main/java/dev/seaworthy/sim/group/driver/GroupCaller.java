package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.group.GroupRequests;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.client.Script;
import dev.seaworthy.sim.group.CallMonitor;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.served.ClientPort;
import dev.seaworthy.sim.group.served.HostCall;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A thread of an application that calls one group, one call at a time, through the real client core. A group with
 * sessions is served by the real server core. A plain state machine is called as a service on a {@code RaftHost} would
 * call it, and a command of unknown outcome is not repeated.
 */
final class GroupCaller {
    /** The numbers of operations from this one on are the subject's closing calls. */
    private static final int CLOSING = 1_000_000;

    private static final WorkloadSpec WORKLOAD = new WorkloadSpec(1, CLOSING, 3, 300_000, 0, 150_000, 1, 1, 1);

    private final World world;
    private final HostCluster cluster;
    private final Script script;
    private final DrawSequence draws;
    private final SimGroupClient client;
    private final boolean ownsClient;

    private GroupGhost group;
    private long thinkNanos;
    private long endNanos = Long.MAX_VALUE;
    private int callsLeft;
    private long closingLeft;
    private Runnable whenDone;

    private long number;
    private long seenIndex;

    /** @param sharedPercent how likely it uses the client that other callers, of any group, use too */
    GroupCaller(HostCluster cluster, GroupGhost group, int sharedPercent) {
        this.cluster = cluster;
        world = cluster.world;
        this.group = group;
        int id = group.history.addClient();
        script = cluster.subject.script(id, WORKLOAD, group.history.random);
        group.history.subscribe(script);
        draws = world.draws(RandomStream.CALL, group.id, id);
        ownsClient = !draws.percent(sharedPercent);
        client = ownsClient
                ? new SimGroupClient(cluster.clients, draws.percent(60) ? group.oracles.leader() : 0)
                : cluster.sharedClient;
    }

    /** Makes up to so many calls within about this time. */
    void call(int calls, long forNanos, long pauseNanos, Runnable done) {
        callsLeft = calls;
        endNanos = world.now() + forNanos;
        thinkNanos = pauseNanos;
        whenDone = done;
        next();
    }

    /** Makes so many calls and then the subject's closing calls, however long that takes. */
    void finish(int calls, Runnable done) {
        closingLeft = cluster.subject.closingOperations(WORKLOAD);
        call(calls, Long.MAX_VALUE - world.now(), 0, done);
    }

    private void next() {
        if (world.now() >= endNanos || callsLeft + closingLeft == 0) {
            end();
            return;
        }
        if (callsLeft > 0) {
            callsLeft--;
        } else {
            closingLeft--;
            number = Math.max(number, CLOSING);
        }
        ClientOperation operation = script.operation(number++);
        if (cluster.upgrades() && operation.version() > group.history.view.version()) {
            // Like the clients of one group, it skips a command that the old code does not know.
            world.after(0, this::next);
        } else {
            group = cluster.groups.get(group.id);
            group.history.invoke(operation);
            new Call(operation).submit();
        }
    }

    private void end() {
        if (ownsClient && draws.percent(30)) {
            client.close();
        }
        whenDone.run();
    }

    /** One operation, until it has an answer, its outcome is unknown, or the time is over. */
    private final class Call {
        private final ClientOperation operation;
        private final List<CallMonitor> attempts = new ArrayList<>();

        /** Only a {@code RaftHost} offers local reads that include what the caller has seen. */
        private final long minIndex = group.hasSessions ? 0 : seenIndex;

        Call(ClientOperation operation) {
            this.operation = operation;
        }

        void submit() {
            long graceNanos = draws.logUniform(cluster.spec.frameNanos(), 2 * world.timeoutNanos());
            SimGroupClient.Caller caller = new SimGroupClient.Caller(
                    endNanos == Long.MAX_VALUE ? endNanos : endNanos + graceNanos, this::onOutcome);

            if (!group.hasSessions) {
                client.call(
                        group.id,
                        new HostCall<>(group.id, !operation.isRead(), operation.name(), this::startPlain),
                        policy(),
                        caller);
            } else if (operation.isRead()) {
                client.query(group.id, operation, this::monitor, caller);
            } else {
                client.execute(group.id, operation, this::monitor, caller);
            }
        }

        private RetryPolicy policy() {
            if (!operation.isRead()) {
                return RetryPolicy.WRITE;
            }
            return operation.request() == ClientRequest.Kind.READ ? RetryPolicy.READ : RetryPolicy.STALE_READ;
        }

        private CallMonitor monitor(int node) {
            CallMonitor monitor = new CallMonitor(cluster, node, cluster.groups.get(group.id), operation, minIndex);
            attempts.add(monitor);
            return monitor;
        }

        private void startPlain(ClientPort port, Consumer<GroupReply<byte[]>> done) {
            CallMonitor monitor = monitor(port.node());
            Consumer<GroupReply<byte[]>> reply = ((Consumer<GroupReply<byte[]>>) monitor::onReply).andThen(done);
            ReadOutcome.Listener read = outcome -> {
                monitor.onReadEnded(outcome);
                reply.accept(GroupReply.of(group.id, outcome));
            };
            GroupRequests requests = port.host().requests();
            if (operation.request() == ClientRequest.Kind.READ) {
                requests.read(group.id, operation.encode(), read);
            } else if (operation.isRead()) {
                requests.readAt(group.id, operation.encode(), minIndex, read);
            } else {
                byte[] command = operation.encode().clone();
                monitor.onProposed(command);
                requests.propose(group.id, command, outcome -> {
                    monitor.onProposalEnded(outcome);
                    reply.accept(GroupReply.of(group.id, outcome, result -> result));
                });
            }
        }

        private void onOutcome(RequestOutcome outcome) {
            if (outcome instanceof RequestOutcome.Failure) {
                group.trace(0, () -> operation.name() + " ends: " + outcome);
            }
            if (outcome instanceof RequestOutcome.Done done) {
                onAnswer(done.result());
            } else if (outcome instanceof RequestOutcome.Returned returned) {
                onAnswer((byte[]) returned.value());
            } else if (!(outcome instanceof RequestOutcome.Unknown)) {
                onNotExecuted();
                return;
            }
            world.after(draws.between(0, thinkNanos), GroupCaller.this::next);
        }

        private void onAnswer(byte[] result) {
            Object answer = script.decodeAnswer(operation, result);
            CallMonitor source = CallMonitor.sourceOf(result, attempts);
            seenIndex = Math.max(seenIndex, source.indexOfAnswer(result));
            source.group.history.onAnswered(operation, source.indexOfAnswer(result), answer);
        }

        private void onNotExecuted() {
            attempts.forEach(CallMonitor::onGivenUp);
            world.after(draws.between(1, cluster.spec.limits().heartbeatNanos()), () -> {
                if (world.now() < endNanos && !group.isDeleted()) {
                    submit();
                } else {
                    group.history.onFailed(operation);
                    end();
                }
            });
        }
    }
}
