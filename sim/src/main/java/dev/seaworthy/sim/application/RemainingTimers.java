package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Fires the timers that are pending at the end of a run, whatever their delays, on an instance outside the cluster. A
 * run covers only seconds. Stateless.
 */
public final class RemainingTimers {
    /** Begins a sentence about the copy of a reference. */
    public static final String TWIN = "when the remaining timers fired at the end of the run, a second instance";

    /** Timers may schedule others, and periodic ones never end. */
    private static final int ROUNDS = 3;

    private RemainingTimers() {}

    /** An instance outside the cluster. */
    public interface Reference {
        /** Executes an entry, also on a restored copy, and adds it to the log unless the state machine fails. */
        void applyTwice(LogEntry entry);

        /** Returns null if the state machine throws, which is a violation. */
        byte[] query(byte[] query);
    }

    /**
     * Continues a log with entries that fire its timers.
     *
     * @param lastIndex no entry of the cluster has a higher index
     * @param queries checks the state after an entry, by the index and the means to query it
     */
    public static void fire(
            ExecutionLog log, long lastIndex, Reference reference, BiConsumer<Long, UnaryOperator<byte[]>> queries) {
        for (long index = lastIndex + 1; index <= lastIndex + ROUNDS; index++) {
            TimerTable timers = log.view().timers();
            long timeNanos = -1;
            for (TimerTable.Timer timer : timers) {
                // A delay that overflows means never.
                timeNanos = timer.deadlineNanos() == Long.MAX_VALUE ? timeNanos : timer.deadlineNanos();
            }
            if (timeNanos < 0) {
                return;
            }
            LogEntry last = log.at(log.lastCommandUpTo(index)).entry();
            byte[] command = new ApplicationCommand.FireTimers(timers.size()).encode();
            reference.applyTwice(new LogEntry(
                    index, last.term(), EntryKind.COMMAND, Math.max(timeNanos, last.timeNanos()), command));
            if (log.at(index) == null) {
                return;
            }
            queries.accept(index, reference::query);
        }
    }
}
