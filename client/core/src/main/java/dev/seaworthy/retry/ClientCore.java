package dev.seaworthy.retry;

import dev.seaworthy.retry.ClientEffect.Send;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Makes the decisions of a client, for the store and for a user's state machine: which member to ask, when to ask
 * again, where a watch resumes, and when a lease is lost.
 *
 * <pre>
 *   execute, query, call ─►┌────────────┐──► Send, Cancel
 *   watch, lease, lock ───►│            │──► WatchStarted, WatchEvents
 *   onReply, onLeader ────►│ ClientCore │──► LeaseGranted, LockAcquired
 *   onTime ───────────────►└────────────┘──► Complete(request, outcome)
 * </pre>
 *
 * <ul>
 *   <li>Every request has a number, and ends with exactly one {@link ClientEffect.Complete}.
 *   <li>An answer to any attempt that was not cancelled, however late, is the answer to the request.
 *   <li>A command or write was certainly not executed only if that is known of every attempt.
 * </ul>
 *
 * <p>After each event, the caller carries out the {@linkplain #takeEffects effects}, and calls {@link #onTime} at
 * {@link #nextDeadlineNanos}. Times are nanoseconds from 0 on, and never go back; {@link Long#MAX_VALUE} is no
 * deadline. Not thread-safe.
 */
public final class ClientCore {
    /** The reason with which {@link #close()} fails requests. */
    public static final String CLOSED = "the client was closed";

    /** How many sequences are in use at most, from the first unanswered one on. Further commands wait. */
    public static final int SEQUENCES_MAX = 64;

    private final MemberSelector choice;
    private final RetryScheduler scheduler;
    private final SessionCommands commands;

    /**
     * Creates a client without a session, for a transport that ends every attempt with a reply or a failure.
     *
     * @param members how many members there are to ask, at least 1; the nearest one has position 0
     * @param attemptNanos how long to wait for a member before another one is asked as well; at least 1
     */
    public ClientCore(int members, long attemptNanos) {
        if (members < 1 || attemptNanos < 1) {
            throw new IllegalArgumentException(
                    "need a member and time for an attempt, got " + members + " and " + attemptNanos + " ns");
        }
        choice = new MemberSelector(members, attemptNanos);
        scheduler = new RetryScheduler(choice, attemptNanos);
        commands = new SessionCommands(scheduler);
    }

    /**
     * Takes a command, which is executed at most once. Commands that are pending together may be executed in any order.
     *
     * @param command must not be changed afterwards
     * @param deadlineNanos when to give up
     * @return the number of the request
     */
    public long execute(long nowNanos, byte[] command, long deadlineNanos) {
        return execute(nowNanos, command, 1, deadlineNanos);
    }

    /** The same for a command whose format has this version. It is refused if the cluster's version is lower. */
    public long execute(long nowNanos, byte[] command, int version, long deadlineNanos) {
        scheduler.advanceTo(nowNanos);
        return commands.execute(command, version, deadlineNanos);
    }

    /**
     * Waits for a subscriber's next page of events, without a deadline, and advances its cursor. The value of the
     * outcome is a {@link StoreReply.EventPage}. The first page does not wait for events, and establishes the
     * subscription.
     *
     * @param cursor must have no other pending request
     * @return the number of the request
     */
    public long awaitEvents(long nowNanos, EventCursor cursor) {
        scheduler.advanceTo(nowNanos);
        return cursor.requestPage(scheduler);
    }

    /**
     * Takes a query; otherwise like {@link #execute}. A member that may still be running it is not asked again.
     *
     * @param stale whether the nearest member may answer from its own state as it is
     */
    public long query(long nowNanos, byte[] query, boolean stale, long deadlineNanos) {
        Operation call = new SingleCall(scheduler, new MemberCall.Query(query, stale), true);
        return start(nowNanos, stale ? RetryPolicy.STALE_READ : RetryPolicy.READ, call, deadlineNanos);
    }

    /** Takes a call of the store, which is sent as a {@link StoreCall.Unary}. Returns the number of the request. */
    public long call(long nowNanos, Object request, RetryPolicy policy, long deadlineNanos) {
        return start(nowNanos, policy, new SingleCall(scheduler, new StoreCall.Unary(request), true), deadlineNanos);
    }

    /**
     * Watches keys until the watch is cancelled, refused or compacted, or another cluster answers.
     *
     * @param startRevision 0 for the changes after the revision of the first member that answers
     * @return the number of the request
     */
    public long watch(long nowNanos, Object keys, long startRevision) {
        return start(nowNanos, RetryPolicy.READ, new ResumableWatch(scheduler, keys, startRevision), Long.MAX_VALUE);
    }

    /**
     * Gets a lease and keeps it alive. The request is complete as soon as the lease may have expired.
     *
     * @param deadlineNanos when to give up if there is no lease yet
     * @return the number of the request
     */
    public long lease(long nowNanos, long ttlSeconds, long deadlineNanos) {
        // Retried like a read, because an unused lease simply expires.
        Operation keeper = new LeaseKeeper(scheduler, ttlSeconds, deadlineNanos, null);
        return start(nowNanos, RetryPolicy.READ, keeper, deadlineNanos);
    }

    /**
     * Like {@link #lease}, and acquires a lock with that lease.
     *
     * @param deadlineNanos when to give up if the lock is not held yet
     */
    public long lock(long nowNanos, Object name, long ttlSeconds, long deadlineNanos) {
        LockAcquisition lock = new LockAcquisition(scheduler, name, deadlineNanos);
        Operation keeper = new LeaseKeeper(scheduler, ttlSeconds, deadlineNanos, lock);
        return start(nowNanos, RetryPolicy.READ, keeper, deadlineNanos);
    }

    private long start(long nowNanos, RetryPolicy policy, Operation operation, long deadlineNanos) {
        scheduler.advanceTo(nowNanos);
        return scheduler.start(policy, operation, deadlineNanos).id;
    }

    /**
     * Ends a {@link #lease} or a {@link #lock}, held or not, and revokes its lease.
     *
     * @return the number of the request that revokes the lease; empty if there is no lease, or it is lost already
     */
    public OptionalLong release(long nowNanos, long request, long deadlineNanos) {
        scheduler.advanceTo(nowNanos);
        PendingRequest held = scheduler.find(request);
        if (held != null && held.operation instanceof LeaseKeeper keeper && keeper.leaseId() != 0) {
            return OptionalLong.of(
                    keeper.revoke(held, new RequestOutcome.Unavailable("released"), true, deadlineNanos).id);
        }
        cancel(nowNanos, request);
        return OptionalLong.empty();
    }

    /** Gives up a request as if its deadline had come. Does nothing if it is complete. A lease is left to expire. */
    public void cancel(long nowNanos, long request) {
        scheduler.advanceTo(nowNanos);
        PendingRequest cancelled = scheduler.find(request);
        if (cancelled != null) {
            scheduler.giveUp(cancelled, RequestOutcome.Unavailable::new, "cancelled");
            commands.admit();
        }
    }

    /**
     * Learns which members there are now, as a {@link HostAddressBook} says. Attempts that are under way go on.
     *
     * @param positions no fewer than before
     * @param unused the positions that are not to be asked; not all
     */
    public void onMembers(long nowNanos, int positions, BitSet unused) {
        scheduler.advanceTo(nowNanos);
        scheduler.setMembers(positions, unused);
    }

    /** Learns the position of the leader. */
    public void onLeader(int member) {
        choice.setLeader(member);
    }

    /**
     * Learns that a reply, which the core gets next, names the member at this position as the one to ask. A failure is
     * a redirect by a member that does not forward calls. The named member is then asked next even if it has failed
     * before, because no other can serve in its place.
     */
    public void onNamed(int member, MemberReply reply) {
        choice.setLeader(member);
        if (reply instanceof MemberReply.Failed) {
            choice.onAnswered(member);
        }
    }

    /** Takes the reply to an attempt. Replies may come late, twice or never; see also {@link StoreCall.Watch}. */
    public void onReply(long nowNanos, Send attempt, MemberReply reply) {
        scheduler.advanceTo(nowNanos);
        scheduler.onReply(attempt, reply);
        commands.admit();
    }

    /** Sends again, or gives up, whatever is due. */
    public void onTime(long nowNanos) {
        scheduler.advanceTo(nowNanos);
        scheduler.onTime();
        commands.admit();
    }

    /**
     * Gives up all requests, and the session. Leases are left to expire.
     *
     * @return the session, which the caller should end; empty if none is open
     */
    public Optional<SessionId> close() {
        return close(CLOSED);
    }

    /** The same, with another reason in the requests' failures. */
    public Optional<SessionId> close(String reason) {
        scheduler.giveUpAll(reason);
        return commands.close();
    }

    /** The position of the member to which a command would be sent now. */
    public int preferredMember(long nowNanos) {
        return choice.leaderOrNearest(nowNanos);
    }

    /** When {@link #onTime} is to be called; {@link Long#MAX_VALUE} if there is nothing to wait for. */
    public long nextDeadlineNanos() {
        return scheduler.nextDeadlineNanos();
    }

    /** Returns what is to be done since the last call, in order. */
    public List<ClientEffect> takeEffects() {
        return scheduler.takeEffects();
    }
}
