package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.function.Consumer;

/**
 * Fires the timers that are pending at the end of a run, whatever their delays, on an instance outside the cluster. A
 * run covers only seconds. Stateless.
 */
public final class RemainingTimers {
    /** Timers may schedule others, and periodic ones never end. */
    private static final int ROUNDS = 3;

    private RemainingTimers() {}

    /**
     * Continues a log with entries that fire its timers.
     *
     * @param lastIndex no entry of the cluster has a higher index
     * @param reference executes an entry, and adds it to the log unless the state machine fails
     */
    public static void fire(ExecutionLog log, long lastIndex, Consumer<LogEntry> reference) {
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
            reference.accept(new LogEntry(
                    index, last.term(), EntryKind.COMMAND, Math.max(timeNanos, last.timeNanos()), command));
            if (log.at(index) == null) {
                return;
            }
        }
    }
}
