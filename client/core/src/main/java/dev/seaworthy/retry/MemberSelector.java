package dev.seaworthy.retry;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Chooses the member to ask. One that has failed is avoided for a while, even if others say that it leads: only this
 * client may be cut off from it, and the others forward commands.
 */
final class MemberSelector {
    /** For how many rounds of attempts at all members one is avoided. More than one, so that each gets its turn. */
    private static final int ROUNDS = 5;

    private static final BitSet NONE = new BitSet();

    private final long attemptNanos;
    private long[] avoidedUntilNanos;
    /** The positions without a member to ask. */
    private BitSet unused = NONE;
    /** The leader, or a member that forwards to it; negative if none is known. */
    private int leader = -1;

    MemberSelector(int members, long attemptNanos) {
        this.attemptNanos = attemptNanos;
        avoidedUntilNanos = new long[members];
    }

    int members() {
        return avoidedUntilNanos.length - unused.cardinality();
    }

    void setMembers(int positions, BitSet notInUse) {
        avoidedUntilNanos = Arrays.copyOf(avoidedUntilNanos, positions);
        unused = (BitSet) notInUse.clone();
    }

    boolean areAllAmong(BitSet members) {
        return firstOutside(members) >= avoidedUntilNanos.length;
    }

    private int firstOutside(BitSet excluded) {
        int member = excluded.nextClearBit(0);
        while (unused.get(member)) {
            member = excluded.nextClearBit(member + 1);
        }
        return member;
    }

    int leaderOrNearest(long nowNanos) {
        return leaderOrNearest(nowNanos, NONE);
    }

    /** @param excluded must leave a member */
    int leaderOrNearest(long nowNanos, BitSet excluded) {
        return leader >= 0 && avoidedUntilNanos[leader] <= nowNanos && !excluded.get(leader) && !unused.get(leader)
                ? leader
                : nearest(nowNanos, excluded);
    }

    /** The first member that is not avoided; if all are, the one whose failure is the oldest. */
    int nearest(long nowNanos, BitSet excluded) {
        int best = firstOutside(excluded);
        for (int member = best; member < avoidedUntilNanos.length && avoidedUntilNanos[best] > nowNanos; member++) {
            if (!excluded.get(member) && !unused.get(member) && avoidedUntilNanos[member] < avoidedUntilNanos[best]) {
                best = member;
            }
        }
        return best;
    }

    void setLeader(int member) {
        leader = member;
    }

    /**
     * Prefers a member that has served a call of the store, unless there is a usable leader. Those answers do not name
     * the leader, and to return to a member that has failed could cost a write its outcome.
     */
    void onServed(long nowNanos, int member) {
        if (leader < 0 || avoidedUntilNanos[leader] > nowNanos) {
            leader = member;
        }
    }

    void onAnswered(int member) {
        avoidedUntilNanos[member] = 0;
    }

    void onFailed(long nowNanos, int member) {
        // Failures keep their order, however coarse the clock is.
        long latest = Arrays.stream(avoidedUntilNanos).max().orElseThrow();
        avoidedUntilNanos[member] = Math.max(latest + 1, nowNanos + attemptNanos * members() * ROUNDS);
    }
}
