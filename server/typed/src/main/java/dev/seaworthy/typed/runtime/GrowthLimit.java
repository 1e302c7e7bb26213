package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.evaluation.Headroom;
import dev.seaworthy.typed.store.Rows;
import java.util.Map;

/**
 * Keeps the calls of one batch within the {@link Headroom} of their group. A call that does not enlarge the state is
 * never refused. Not thread safe.
 */
final class GrowthLimit {
    /** How much of the budget a call may use. */
    enum Priority {
        /** The budget. A call that removes a row or a timer may also use the reserve. */
        NORMAL,
        /** Also the reserve: a message from another group, which frees that group's outbox, or an operator's call. */
        RESERVE,
        /** Any amount, for the acknowledgment that removes messages. */
        UNLIMITED;

        static Priority of(String method, String timerId, boolean isMessage) {
            if (method.equals("$acknowledge")) {
                return UNLIMITED;
            }
            boolean isOfOperator = timerId == null && method.startsWith("$") && !method.equals("$import");
            return isMessage || isOfOperator ? RESERVE : NORMAL;
        }
    }

    private final Headroom headroom;

    /** What the outcomes that are not applied yet will take of the heap. */
    private long addedBytes;

    GrowthLimit(Headroom headroom) {
        this.headroom = headroom;
    }

    /** Counts an outcome, with the rows before and after it. */
    void add(Rows before, Rows after, CallOutcome outcome) {
        addedBytes += after.base() == null ? after.bytes() - before.bytes() : 0;
        for (Effect effect : outcome.effects()) {
            // An upper bound, because it may replace a timer.
            addedBytes += effect instanceof Effect.Schedule timer ? TimerTable.bytesOf(timer.timerId()) : 0;
        }
    }

    /**
     * Returns the reason if a call must wait until there is more room; otherwise null.
     *
     * @param before the rows before the call, with its own timer
     */
    String objectionTo(Rows before, Execution.Result result, String timerId, Priority priority) {
        Rows after = result.state().rows();
        boolean isInMemory = after.base() == null;
        long rowBytes = after.bytes() - before.bytes();
        long heapBytes = (isInMemory ? rowBytes : 0) + timerBytes(before, result, timerId);
        if (priority == Priority.UNLIMITED || rowBytes <= 0 && heapBytes <= 0) {
            return null;
        }
        boolean usesReserve = priority == Priority.RESERVE || removesAny(result);
        if (heapBytes > 0 && addedBytes + heapBytes > (usesReserve ? headroom.reserveBytes() : headroom.bytes())) {
            return "the state has reached its memory budget on node " + headroom.nodeId()
                    + ": delete data, or give the process a larger heap or Service.withStateBytesMax";
        } else if (isInMemory && priority == Priority.NORMAL && headroom.outboxBytes() <= 0 && sendsAny(result)) {
            return "the outboxes, whose Relay is missing or cannot deliver, have reached half of the memory budget";
        } else if (headroom.isDiskLow() && !usesReserve) {
            return "the disks are nearly full: delete data, or free space on them";
        }
        return null;
    }

    /** The engine keeps every pending timer on the heap, also for tables on disk. */
    private static long timerBytes(Rows before, Execution.Result result, String firedId) {
        long bytes = firedId == null || result.changes().containsKey(TableFormat.TIMERS.encodeKey(firedId))
                ? 0
                : -TimerTable.bytesOf(firedId);
        for (Map.Entry<byte[], byte[]> change : result.changes().entrySet()) {
            if (TableFormat.TIMERS.has(change.getKey())) {
                int added = (change.getValue() == null ? 0 : 1) - (before.get(change.getKey()) == null ? 0 : 1);
                bytes += added * TimerTable.bytesOf(TableFormat.TIMERS.decodeKey(change.getKey()));
            }
        }
        return bytes;
    }

    private static boolean removesAny(Execution.Result result) {
        return result.changes().entrySet().stream()
                .anyMatch(
                        it -> it.getValue() == null && (it.getKey()[0] != '#' || TableFormat.TIMERS.has(it.getKey())));
    }

    private static boolean sendsAny(Execution.Result result) {
        return result.changes().keySet().stream().anyMatch(OutboxFormat::isRowOfAny);
    }
}
