package dev.seaworthy.engine.core;

import java.util.TreeMap;

/**
 * For how long each member is passed over as a successor. The time doubles with each cause that soon follows another.
 */
final class HandoverBackoff {
    /** Why a member is passed over. */
    enum Cause {
        /** A handover to a better leader has involved it. The same one must not recur soon. */
        CHOSEN(16),
        /** A transfer to it has blocked proposals, and timed out. */
        FAILED(32),
        /** It was replaced for being slow. */
        SLOW(64);

        /** The shortest wait, in longest election timeouts. */
        private final int timeouts;

        Cause(int timeouts) {
            this.timeouts = timeouts;
        }
    }

    /** A cause is forgotten after so many times its wait. */
    private static final int STABLE_WAITS = 8;

    /** An impaired leader has more to gain from another attempt, and waits for only this part of the time. */
    private static final int IMPAIRED_DIVISOR = 16;

    private static final long TIMEOUTS_MAX = 1 << 13;

    private record Wait(long sinceNanos, long timeouts) {}

    private final long timeoutNanos;
    private final TreeMap<Member, Wait> waits = new TreeMap<>();

    HandoverBackoff(Limits limits) {
        timeoutNanos = limits.electionTimeoutMaxNanos();
    }

    void add(Member member, Cause cause, long nowNanos) {
        waits.values().removeIf(it -> elapsedTimeouts(it, nowNanos) > STABLE_WAITS * it.timeouts());
        // The quick retries of an unfit leader have one cause, and must not add up to hours.
        long factor = allows(member, Fitness.IMPAIRED, nowNanos) ? 2 : 1;
        long doubled = waits.containsKey(member) ? factor * waits.get(member).timeouts() : 0;
        waits.put(member, new Wait(nowNanos, Math.min(Math.max(cause.timeouts, doubled), TIMEOUTS_MAX)));
    }

    /** Whether a leader of this fitness may hand over to the member. */
    boolean allows(Member member, Fitness leader, long nowNanos) {
        Wait wait = waits.get(member);
        return wait == null
                || leader == Fitness.UNFIT
                || elapsedTimeouts(wait, nowNanos) >= wait.timeouts() / (leader == Fitness.FIT ? 1 : IMPAIRED_DIVISOR);
    }

    /** Since when the member is passed over; {@link Long#MIN_VALUE} if it is not, or was only chosen once. */
    long sinceNanos(Member member, long nowNanos) {
        return allows(member, Fitness.FIT, nowNanos) || waits.get(member).timeouts() == Cause.CHOSEN.timeouts
                ? Long.MIN_VALUE
                : waits.get(member).sinceNanos();
    }

    private long elapsedTimeouts(Wait wait, long nowNanos) {
        return (nowNanos - wait.sinceNanos()) / timeoutNanos;
    }

    void encode(StateWriter out) {
        out.writeLong(waits.size());
        waits.forEach((member, wait) ->
                out.writeMember(member).writeLong(wait.sinceNanos()).writeLong(wait.timeouts()));
    }

    void decode(StateReader in) {
        for (int count = in.count(); count > 0; count--) {
            waits.put(in.readMember(), new Wait(in.readLong(), in.readLong()));
        }
    }
}
