package dev.seaworthy.node;

import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.TransferOutcome;
import dev.seaworthy.node.PendingRequests.FailureOutcomes;
import dev.seaworthy.node.runtime.ApplyTimeSlice;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * One group, as reached through a {@link RaftHost}. The methods behave as those of {@link RaftNode} with the same
 * names, and may be called from any thread. The object holds no resources, and may be kept while the group moves.
 *
 * <p>A request is refused as {@link Reason#UNKNOWN_GROUP} or {@link Reason#GROUP_DELETED} if there is no such group,
 * and as {@link Reason#OVERLOADED} if the group has used up its share of the host's memory. A host without a replica of
 * the group refuses as {@link Reason#NOT_LEADER}, and names a host that has one.
 */
public final class RaftGroup {
    private static final FailureOutcomes<ReadOutcome> READ_FAILURES =
            FailureOutcomes.of(reason -> new ReadOutcome.Failed(reason, 0));

    private static final FailureOutcomes<TransferOutcome> TRANSFER_FAILURES =
            FailureOutcomes.of(reason -> new TransferOutcome.Failed(reason, 0));

    static final FailureOutcomes<ProposalOutcome> PROPOSAL_FAILURES = new FailureOutcomes<>(
            reason -> new ProposalOutcome.Refused(reason, 0), () -> new ProposalOutcome.Unknown(Reason.STOPPED));

    private final long id;
    private final RaftHost host;
    private final HostRequests requests;
    private final ApplyTimeSlice turns;

    RaftGroup(long id, RaftHost host, HostRequests requests, ApplyTimeSlice turns) {
        this.id = id;
        this.host = host;
        this.requests = requests;
        this.turns = turns;
    }

    /** The group's id. */
    public long id() {
        return id;
    }

    /** The leader as far as this host's replica knows; 0 if it knows none, or there is no such replica. */
    public long leaderId() {
        return host.leaderId(id);
    }

    /** See {@link RaftNode#propose}. */
    public CompletableFuture<ProposalOutcome> propose(byte[] command) {
        Objects.requireNonNull(command, "command");
        return requests.submit(
                id,
                command.length,
                PROPOSAL_FAILURES,
                (it, done) -> it.requests().propose(id, command, done::accept));
    }

    /** See {@link RaftNode#read}. */
    public CompletableFuture<ReadOutcome> read(byte[] query) {
        return read(query, (it, listener) -> it.requests().read(id, query, listener));
    }

    /** See {@link RaftNode#readLocal}. */
    public CompletableFuture<ReadOutcome> readLocal(byte[] query) {
        return readAt(query, 0);
    }

    /** See {@link RaftNode#readAt}. */
    public CompletableFuture<ReadOutcome> readAt(byte[] query, long minIndex) {
        ReadCancellation cancellation = new ReadCancellation();
        return cancellation.watch(
                read(
                        query,
                        (it, listener) -> cancellation.start(
                                waiter -> it.requests().readAt(id, query, minIndex, waiter), listener)),
                requests::executeInOrder);
    }

    private CompletableFuture<ReadOutcome> read(byte[] query, BiConsumer<GroupHost, ReadOutcome.Listener> ask) {
        Objects.requireNonNull(query, "query");
        return turns.takenOnCompletion(
                requests.submit(id, query.length, READ_FAILURES, (it, done) -> ask.accept(it, turns.counting(done))));
    }

    /** See {@link RaftNode#transferLeadership}. A host that balances leaders may later move this one again. */
    public CompletableFuture<TransferOutcome> transferLeadership(long nodeId) {
        return requests.submit(
                id, 0, TRANSFER_FAILURES, (it, done) -> it.requests().transferLeadership(id, nodeId, done::accept));
    }

    /** See {@link RaftNode#takeSnapshot}. Also yields nothing if this host runs no replica of the group. */
    public CompletableFuture<OptionalLong> takeSnapshot() {
        FailureOutcomes<OptionalLong> ends = FailureOutcomes.always(OptionalLong::empty);
        return requests.submit(id, 0, ends, (it, done) -> it.requests().takeSnapshot(id, done));
    }

    /** What this host knows about the group. Fails as {@link RaftHost#status} does. */
    public CompletableFuture<GroupStatus> status() {
        return host.inspect(it -> it.status(id));
    }
}
