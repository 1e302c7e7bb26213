package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import java.nio.ByteBuffer;

/**
 * The time until which a group exchanges no messages with other groups, as one transaction sees it. While all groups
 * hold, each can be saved or replaced at its own moment: what a sender has deleted, its receiver has had before, and
 * what a receiver has, its sender has sent before.
 */
record DeliveryHold(OpenTransaction tx) {
    /**
     * Has that time in milliseconds since 1970, and the id floor of the last restore that the hold has noticed. It is
     * no row, so a backup keeps the digest.
     */
    static final byte[] KEY = {0, 4};

    /** A restored group keeps the hold of its backup for so long, in which the restore sets its own or ends it. */
    private static final long AFTER_RESTORE_MILLIS = 60_000;

    private static final long MILLIS_MAX = Long.MAX_VALUE / 2;

    static byte[] encode(long untilMillis, long idFloor) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(untilMillis)
                .putLong(idFloor)
                .array();
    }

    private long field(int index) {
        byte[] stored = tx.read(KEY);
        return stored == null ? 0 : ByteBuffer.wrap(stored).getLong(index * Long.BYTES);
    }

    boolean isActive() {
        return field(0) > tx.now().toEpochMilli();
    }

    boolean isLasting() {
        return field(0) >= MILLIS_MAX;
    }

    void set(long millis) {
        tx.write(KEY, millis <= 0 ? null : encode(tx.now().toEpochMilli() + Math.min(millis, MILLIS_MAX), field(1)));
    }

    void endIfExpired() {
        if (tx.read(KEY) != null && !isActive()) {
            set(0);
        }
    }

    void noticeRestore(long idFloor) {
        if (tx.read(KEY) != null && field(1) < idFloor) {
            tx.write(KEY, encode(Math.max(field(0), tx.now().toEpochMilli() + AFTER_RESTORE_MILLIS), idFloor));
        }
    }

    /**
     * The reply for a relay that asks for the messages to other groups; null if it may have them. A query cannot tell
     * whether the group was restored, so for it the hold lasts until a command has {@linkplain #endIfExpired ended} it.
     */
    byte[] refusalOf(Invocation call, long position) {
        return call.method().name().equals("$messages")
                        && ((Channel) call.arguments().getFirst()).group() > 0
                        && tx.read(KEY) != null
                ? refusal(position)
                : null;
    }

    static byte[] refusal(long position) {
        return Reply.ofRefusal(
                position, Reply.HELD, "the group exchanges no messages until a backup or a restore has ended");
    }
}
