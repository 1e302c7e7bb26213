package dev.seaworthy.sim.shard;

import dev.seaworthy.client.InProcessClient;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.retry.RefusalCause;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.group.CallMonitor;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.scenario.ShardScenarios;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Calls one group through the real client core, and informs the oracles of that group. Not thread safe.
 *
 * @param caller the name of the client; empty if it is anonymous
 * @param onSubscribed gets each subscription
 */
@OutsideTheWorld
record SimHandle(
        HostCluster cluster, SimGroupClient client, long groupId, String caller, Consumer<Subscription> onSubscribed)
        implements StateMachineHandle {
    /** A request fails after so many election timeouts, as it does by default in production. */
    private static final int TIMEOUTS = 10;

    /** Each is the only operation of its client, because the calls of a handle need not wait for each other. */
    private record Operation(int client, ClientRequest.Kind request, byte[] encode, int version, String describe)
            implements ClientOperation {
        @Override
        public long number() {
            return 0;
        }

        @Override
        public boolean isRecorded() {
            return false;
        }

        @Override
        public String function() {
            return describe;
        }

        @Override
        public Object output(Object answer) {
            return answer;
        }

        @Override
        public String toString() {
            return name() + " " + describe;
        }
    }

    @Override
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, 1);
    }

    @Override
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        return new Call(ClientRequest.Kind.PROPOSAL, command, version).reply;
    }

    @Override
    public CompletableFuture<byte[]> query(byte[] query) {
        return new Call(ClientRequest.Kind.READ, query, 1).reply;
    }

    @Override
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return new Call(ClientRequest.Kind.LOCAL_READ, query, 1).reply;
    }

    @Override
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return subscribe(topic, 0, listener);
    }

    @Override
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        Subscription subscription = new SimSubscription(this, topic, fromSequence, listener);
        onSubscribed.accept(subscription);
        return subscription;
    }

    @OutsideTheWorld
    private final class Call {
        private final SimFuture<byte[]> reply = new SimFuture<>(cluster.world);
        private final List<CallMonitor> attempts = new ArrayList<>();
        private GroupGhost group;
        private Operation operation;

        Call(ClientRequest.Kind kind, byte[] request, int version) {
            cluster.world.after(0, () -> submit(kind, request, version));
        }

        private void submit(ClientRequest.Kind kind, byte[] request, int version) {
            group = cluster.groups.get(groupId);
            if (groupId > ShardScenarios.groupsOf(cluster.world.scenario())) {
                // Every host refuses a group that the catalog lacks.
                fail(new RequestOutcome.Refused(RefusalCause.NO_SUCH_GROUP, "group " + groupId + " does not exist"));
                return;
            } else if (group == null || cluster.upgrades() && version > group.history.view.version()) {
                // The oracles take every call that reaches a host for one that it could serve.
                cluster.world.after(
                        cluster.world.timeoutNanos(),
                        () -> fail(new RequestOutcome.Unavailable("the group or its version does not exist yet")));
                return;
            }
            operation = new Operation(
                    group.history.addClient(),
                    kind,
                    caller.isEmpty() ? request : new AuthenticatedRequest(caller, request).encode(),
                    version,
                    new String(request, StandardCharsets.UTF_8));
            group.history.invoke(operation);
            SimGroupClient.Caller waiting = new SimGroupClient.Caller(
                    cluster.world.now() + TIMEOUTS * cluster.world.timeoutNanos(), this::onOutcome);
            if (operation.isRead()) {
                client.query(groupId, operation, this::monitor, waiting);
            } else {
                client.execute(groupId, operation, this::monitor, waiting);
            }
        }

        private CallMonitor monitor(int node) {
            attempts.add(new CallMonitor(cluster, node, cluster.groups.get(groupId), operation, 0));
            return attempts.getLast();
        }

        private void onOutcome(RequestOutcome outcome) {
            if (outcome instanceof RequestOutcome.Done(byte[] result)) {
                CallMonitor source = CallMonitor.sourceOf(result, attempts);
                source.group.history.onAnswered(
                        operation, source.indexOfAnswer(result), new String(result, StandardCharsets.UTF_8));
                reply.complete(result);
                return;
            } else if (!(outcome instanceof RequestOutcome.Unknown)) {
                attempts.forEach(CallMonitor::onGivenUp);
                group.history.onFailed(operation);
            }
            fail((RequestOutcome.Failure) outcome);
        }

        private void fail(RequestOutcome.Failure failure) {
            reply.completeExceptionally(InProcessClient.exceptionOf(failure));
        }
    }
}
