package dev.seaworthy.retry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which cluster a client with several endpoints uses. A node that has lost its disk can form a second, empty
 * cluster at one of them. So a client asks all endpoints for their cluster ids in a round, before its first call and
 * whenever one refuses a call that names the chosen id. Not thread-safe.
 *
 * <ul>
 *   <li>A client keeps its cluster for as long as any endpoint answers with that id.
 *   <li>Otherwise it takes the id on which all answers agree, so that it follows a restore.
 *   <li>Once it has seen two ids together, that takes answers from a majority of the endpoints.
 * </ul>
 */
public final class ClusterChoice {
    /** The answer of an endpoint that does not tell its cluster id. */
    public static final long UNKNOWN = 0;

    /** How long a round waits for the remaining endpoints after the first answer, and after a majority's. */
    static final long WAIT_NANOS = 1_000_000_000L;

    static final long MAJORITY_WAIT_NANOS = 100_000_000L;

    private final Map<String, Long> answers = new TreeMap<>();
    private long clusterId = UNKNOWN;
    private boolean isMade;
    private String conflict;
    private long round;
    private int asked;
    private int awaited;
    private long deadlineNanos = Long.MAX_VALUE;

    /** Whether calls need not wait for a round. */
    public boolean isMade() {
        return isMade;
    }

    /** The id that calls name; {@link #UNKNOWN} if no endpoint has told one. */
    public long clusterId() {
        return clusterId;
    }

    /** Why calls are refused; empty if the choice is made, or if no two endpoints have disagreed. */
    public Optional<String> conflict() {
        return Optional.ofNullable(isMade ? null : conflict);
    }

    /** Whether a round is under way. */
    public boolean isAsking() {
        return awaited > 0;
    }

    /** Begins a round, unless {@linkplain #isAsking one is under way}, and returns its number. */
    public long beginRound(int endpoints) {
        asked = endpoints;
        awaited = endpoints;
        answers.clear();
        return ++round;
    }

    /** An endpoint has answered in this round. */
    public void onAnswer(long nowNanos, long ofRound, String address, long id) {
        if (ofRound == round && isAsking()) {
            answers.put(address, id);
            // A client that has a cluster is in no hurry to leave it.
            if (hasMajority() || !isMade) {
                deadlineNanos = Math.min(deadlineNanos, nowNanos + (hasMajority() ? MAJORITY_WAIT_NANOS : WAIT_NANOS));
            }
            onEnded(ofRound);
        }
    }

    /** An endpoint could not be reached in this round. */
    public void onFailure(long ofRound) {
        onEnded(ofRound);
    }

    private void onEnded(long ofRound) {
        if (ofRound == round && isAsking() && --awaited == 0) {
            endRound();
        }
    }

    /** When to call {@link #onTime}; {@link Long#MAX_VALUE} if there is no need. */
    public long nextDeadlineNanos() {
        return deadlineNanos;
    }

    /** Ends the round if its deadline has come. */
    public void onTime(long nowNanos) {
        if (nowNanos >= deadlineNanos) {
            endRound();
        }
    }

    private boolean hasMajority() {
        return 2 * answers.size() > asked;
    }

    private void endRound() {
        awaited = 0;
        deadlineNanos = Long.MAX_VALUE;
        List<Long> ids =
                answers.values().stream().filter(it -> it != UNKNOWN).distinct().toList();
        if (ids.size() > 1) {
            conflict = "the endpoints belong to different clusters, whose ids are " + answers
                    + ": stop the node that has lost its data, or correct the list of endpoints";
        } else if (conflict == null ? !answers.isEmpty() : hasMajority()) {
            clusterId = ids.isEmpty() ? clusterId : ids.getFirst();
            isMade = true;
        }
    }
}
