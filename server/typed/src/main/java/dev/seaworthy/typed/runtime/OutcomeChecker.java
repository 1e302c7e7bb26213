package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.StateVerifier;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * Decides who is at fault if a replica's rows do not have the digest that an outcome names.
 *
 * <ul>
 *   <li>If its rows do not add up to its own digest, the replica is damaged.
 *   <li>If it has evaluated the outcome itself, it has read other rows than it has. It halts without an answer.
 *   <li>Otherwise the leader has read other rows. That leader may have acknowledged the outcome, and later ones that
 *       rest on it, so the replica applies it. It keeps the digest of its real rows, so the comparison of digests
 *       between replicas names the leader.
 * </ul>
 *
 * <p>For one thread at a time, except {@link #onEvaluated}.
 */
final class OutcomeChecker {
    /** Outcomes that the log refuses are never applied. */
    private static final int EVALUATED_MAX = 16_384;

    /** The digests of the outcomes that this process has evaluated, in order, until it applies them or a later one. */
    private final Queue<Long> evaluated = new LinkedBlockingQueue<>(EVALUATED_MAX);

    /** By how much the last outcome's digest was off. All further ones of that leader are off by as much. */
    private long lastDifference;

    void onEvaluated(CallOutcome outcome) {
        while (!evaluated.offer(outcome.digest())) {
            evaluated.poll();
        }
    }

    /**
     * Reads all rows if they differ from the outcome's in a new way.
     *
     * @param rows with the outcome's changes
     */
    void check(CallOutcome outcome, long index, Rows rows) {
        Long own = evaluated.poll();
        while (own != null && own != outcome.digest()) {
            own = evaluated.poll();
        }
        long difference = rows.digest() - outcome.digest();
        if (difference != 0 && (difference != lastDifference || own != null)) {
            StateVerifier.verify(rows);
            String fault = " has run " + outcome.method() + " for entry " + index + " on wrong rows";
            if (own != null) {
                throw new IllegalStateException("this replica" + fault + ": see docs/operators/divergence.md");
            }
            System.getLogger(OutcomeChecker.class.getName())
                    .log(
                            System.Logger.Level.ERROR,
                            "the leader" + fault + ". This replica is sound, so keep it. It applies the entry, which is"
                                    + " committed: check what that call has written; see docs/operators/divergence.md");
        }
        lastDifference = difference;
    }
}
