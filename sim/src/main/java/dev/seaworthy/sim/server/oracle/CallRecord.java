package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.availability.ServiceModel;
import dev.seaworthy.sim.event.Sentence;

/**
 * The ghost state of one call at one member. Times are virtual nanoseconds.
 *
 * @param <R> the value of a successful outcome
 */
public final class CallRecord<R> {
    /** After how much of its timeout a call may have reached its deadline on a fast clock. */
    static final int TIMED_OUT_PERCENT = 90;

    /** By how many entries a member may lag and still count as up to date. */
    private static final int LAG_MAX = 8;

    /**
     * The origin of a call.
     *
     * @param client the client, from 1; 0 for a watcher
     * @param attempt the number of the call among those of the operation, from 1
     */
    public record Origin(int client, long operation, int attempt) {}

    private final ClusterFacts cluster;

    final Origin origin;
    final int node;
    final Call<R> call;
    /** What the client has presented, for this call or for its stream. */
    final Credentials credentials;

    final long arrivedNanos;
    /** A linearizable outcome reflects this index. */
    final long committedIndex;
    /** What the member had applied when the call arrived. */
    final long appliedIndex;
    /** What the member had applied when the call or its stream arrived. */
    final long authenticatedIndex;
    /** Whether the member was up to date when the call arrived. */
    final boolean atCurrentMember;

    private final boolean isBehindBacklog;

    /** Whether the member led when the call arrived. */
    final boolean atLeader;

    /** The leader that it knew then; 0 for none. */
    final long leader;

    /** Its term then. */
    final long term;

    /** Whether the member had to serve then. */
    final boolean atServingMember;

    /** A serializable outcome reflects this index. */
    long localIndex;

    /** How many queries the database of its process had begun when it arrived. */
    long earlierQueries;
    /** By the member's clock: when the core first saw the call, and when it must have ended it. */
    long startedNanos;

    long deadlineNanos;
    /** Whether the call is an admitted stream, and since when by the member's clock. */
    boolean opened;

    long openedNanos = Long.MAX_VALUE;

    boolean cancelled;

    /** If so, when, and the term of its member and the committed index at that time. */
    long cancelledNanos;

    long cancelledTerm;

    long cancelledIndex;

    /** Whether a queue or a budget of its member may have been exhausted while it was open. */
    boolean metLimit;

    /** For a backup, how many others had begun or arrived before it, and whose checkpoints were not deleted yet. */
    long backupsAhead;

    /** Whether a disk was full during the call. */
    boolean metFullDisk;

    /** Null while the call is open. */
    Outcome<R> outcome;

    /**
     * Records a call that arrives now.
     *
     * @param stream the stream on which it arrives; null for none
     */
    public CallRecord(ClusterFacts cluster, Origin origin, int node, Call<R> call, CallRecord<?> stream) {
        this.cluster = cluster;
        this.origin = origin;
        this.node = node;
        this.call = call;
        credentials = stream == null ? call.credentials() : stream.credentials;
        arrivedNanos = cluster.now();
        committedIndex = cluster.committedIndex();
        appliedIndex = cluster.appliedIndex(node);
        authenticatedIndex = stream == null ? appliedIndex : stream.appliedIndex;
        leader = cluster.leaderKnownTo(node);
        term = cluster.replica(node).core().term();
        atLeader = leader == node;
        atServingMember = cluster.service().servingSinceNanos(node)
                < arrivedNanos - cluster.scenario().progressUnitNanos();
        isBehindBacklog = !cluster.service().isStrict()
                && Math.max(committedIndex, cluster.service().monitor().lastIndex(node))
                                - cluster.service().monitor().appliedIndex(node)
                        > LAG_MAX;
        atCurrentMember = cluster.isMember(node) && committedIndex - appliedIndex <= LAG_MAX;
    }

    /** The client has closed the call. */
    public void cancel() {
        cancelled = true;
        cancelledNanos = cluster.now();
        cancelledTerm = cluster.replica(node).core().term();
        cancelledIndex = cluster.committedIndex();
    }

    Request<R> request() {
        return call.request();
    }

    /** The kind of its request, for the counts of cases. */
    String form() {
        return request().getClass().getSimpleName();
    }

    /** The outcome if the call has succeeded; otherwise null. */
    Outcome.Done<R> done() {
        return outcome instanceof Outcome.Done<R> done ? done : null;
    }

    /** The cause if the call was rejected; otherwise null. */
    Cause rejection() {
        return outcome instanceof Outcome.Rejected<R> rejected ? rejected.cause() : null;
    }

    /** Whether it is a read of keys or a query, which is not forwarded. */
    boolean onlyReads() {
        return request() instanceof KvRequest.Read || request() instanceof ApplicationRequest.Query;
    }

    /** Whether it may last indefinitely. */
    boolean waitsForOthers() {
        Request<?> request = request();
        return request instanceof LockRequest.Acquire
                || request instanceof LockRequest.AwaitLeader
                || request instanceof ApplicationRequest.AwaitEvents
                || request instanceof OpenStream;
    }

    /** The shorter of its client's timeout and its member's. */
    long timeoutNanos() {
        return Math.min(call.timeoutNanos(), cluster.spec().limits().calls().timeoutNanos());
    }

    /** The most that the clock of its member can have advanced since a virtual time. */
    long localNanosSince(long nanos) {
        return cluster.machine(node).clock().advanceMax(cluster.now() - nanos);
    }

    /**
     * Whether that time may be over by the member's clock. A member answers a little early, so that the answer arrives.
     */
    boolean hasTimedOut() {
        return localNanosSince(arrivedNanos) >= timeoutNanos() / 100 * TIMED_OUT_PERCENT;
    }

    /** Why its member need not have served it; null if it had to. */
    String excuse() {
        return orBacklog(cluster.service().excuse(node, arrivedNanos));
    }

    /** See {@link ServiceModel#excuseOfCall}. */
    String excuseOfItsOwn() {
        return orBacklog(cluster.service().excuseOfCall(node, arrivedNanos));
    }

    private String orBacklog(String excuse) {
        return excuse == null && isBehindBacklog ? "the load exceeds tiny limits" : excuse;
    }

    /** Whether a member has had to serve for as long as this call has lasted. */
    boolean isServingThroughout(Member member) {
        int id = (int) member.nodeId();
        return id <= cluster.scenario().nodes()
                && cluster.member(id).equals(member)
                && cluster.service().excuse(id, arrivedNanos) == null;
    }

    /** Reports a violation by this call. {@code what} continues a sentence whose subject is the call. */
    void report(String property, String code, Object... what) {
        cluster.report(property, code, describe(), " at ", node(node), " ", Sentence.of(what));
    }

    public String describe() {
        return (origin.client() == 0 ? "a call" : "c" + origin.client() + "." + origin.operation()) + " ("
                + CallFormatter.of(request()) + ")";
    }
}
