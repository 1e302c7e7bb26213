package dev.seaworthy.client;

import dev.seaworthy.etcd.groups.GroupRequest;
import dev.seaworthy.etcd.groups.GroupTransferRequest;
import dev.seaworthy.etcd.groups.GroupsGrpc;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.retry.RetryPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One group, as reached through a {@link GroupClient}. Commands, queries and subscriptions have the guarantees, limits
 * and errors of those of a {@link StateMachineClient}; there are none across groups.
 *
 * <p>A request is {@linkplain StateMachineException.Kind#REFUSED refused} if the group does not exist or was deleted.
 * It is {@linkplain StateMachineException.Kind#UNAVAILABLE unavailable} at once if the group's pending requests have
 * used up its share of the client's memory.
 *
 * <p>Thread-safe. The object holds no resources, and may be kept while the group moves.
 */
public final class RemoteGroup implements StateMachineHandle {
    private final long id;
    private final ClientRequests requests;
    private final Duration defaultTimeout;

    /**
     * The state of a group, as its leader sees it. Immutable.
     *
     * @param voters their node ids, in ascending order
     * @param quiet whether the group is idle and sends no messages of its own
     */
    public record Status(long leaderId, long term, long commitIndex, List<Long> voters, boolean quiet) {}

    /**
     * The state machine of a group, as its leader sees it. Both numbers are 0 if that runs release 0.3.0.
     *
     * @param version the version that is in force
     * @param timers how many timers are pending
     */
    public record StateMachineStatus(int version, long timers) {}

    RemoteGroup(long id, ClientRequests requests, Duration defaultTimeout) {
        this.id = id;
        this.requests = requests;
        this.defaultTimeout = defaultTimeout;
    }

    /** The group's id. */
    public long id() {
        return id;
    }

    /** See {@link StateMachineClient#execute(byte[])}. */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command) {
        return execute(command, 1, defaultTimeout);
    }

    /** See {@link StateMachineClient#execute(byte[], Duration)}. */
    public CompletableFuture<byte[]> execute(byte[] command, Duration timeout) {
        return execute(command, 1, timeout);
    }

    /**
     * See {@link StateMachineClient#execute(byte[], int)}. Each group has its own version. A leader whose code supports
     * this one lets the command wait for the group's upgrade, until the timeout.
     */
    @Override
    public CompletableFuture<byte[]> execute(byte[] command, int version) {
        return execute(command, version, defaultTimeout);
    }

    /** Like {@link #execute(byte[], int)}, with a positive timeout for the whole request, including retries. */
    public CompletableFuture<byte[]> execute(byte[] command, int version, Duration timeout) {
        return requests.execute(command, version, timeout);
    }

    /** See {@link StateMachineClient#query(byte[])}. */
    @Override
    public CompletableFuture<byte[]> query(byte[] query) {
        return query(query, defaultTimeout);
    }

    /** See {@link StateMachineClient#query(byte[], Duration)}. */
    public CompletableFuture<byte[]> query(byte[] query, Duration timeout) {
        return requests.query(query, false, timeout);
    }

    /**
     * Reads from the first host of the list that has a replica; see {@link StateMachineClient#queryNearest(byte[])}.
     */
    @Override
    public CompletableFuture<byte[]> queryNearest(byte[] query) {
        return queryNearest(query, defaultTimeout);
    }

    /** Like {@link #queryNearest(byte[])}, with a positive timeout for the whole request, including retries. */
    public CompletableFuture<byte[]> queryNearest(byte[] query, Duration timeout) {
        return requests.query(query, true, timeout);
    }

    @Override
    public Subscription subscribe(String topic, Consumer<Subscription.Event> listener) {
        return requests.subscribe(topic, listener);
    }

    /** See {@link StateMachineClient#subscribe(String, long, Consumer)}. Each group numbers its own events. */
    @Override
    public Subscription subscribe(String topic, long fromSequence, Consumer<Subscription.Event> listener) {
        return requests.subscribe(topic, fromSequence, listener);
    }

    /** Asks the leader for the group's state, without waking a quiet group. */
    public CompletableFuture<Status> status() {
        return askLeader(it -> new Status(
                it.getLeader(),
                it.getTerm(),
                it.getCommitIndex(),
                List.copyOf(it.getVotersList()),
                it.getState() == ReplicaStatusResponse.State.QUIET));
    }

    /** The same for the state of its state machine. */
    public CompletableFuture<StateMachineStatus> stateMachineStatus() {
        return askLeader(it -> new StateMachineStatus(it.getVersion(), it.getTimers()));
    }

    private <T> CompletableFuture<T> askLeader(Function<ReplicaStatusResponse, T> decode) {
        return requests.call(
                GroupsGrpc.getLeaderStatusMethod(),
                GroupRequest.newBuilder().setGroup(id).build(),
                RetryPolicy.READ,
                defaultTimeout,
                decode);
    }

    /**
     * Hands the leadership over to a voter. Hosts that balance their leaders may later move it again.
     *
     * @param nodeId 0 for the best placed voter
     */
    public CompletableFuture<Void> transferLeadership(long nodeId) {
        return requests.call(
                GroupsGrpc.getTransferMethod(),
                GroupTransferRequest.newBuilder().setGroup(id).setTarget(nodeId).build(),
                RetryPolicy.IDEMPOTENT_WRITE,
                defaultTimeout,
                response -> null);
    }
}
