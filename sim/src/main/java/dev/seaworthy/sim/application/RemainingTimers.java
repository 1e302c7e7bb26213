package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.kernel.LocalClock;
import java.util.List;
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

        /** The same without a copy. */
        void apply(LogEntry entry);

        /** Null if it has none. */
        Evaluator evaluator();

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
        long index = lastIndex;
        for (int round = 0; round < ROUNDS; round++) {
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
            timeNanos = Math.max(timeNanos, last.timeNanos());
            int entries = log.view().hasOutcomes() ? timers.size() : 1;
            for (int left = entries; left > 0 && isDue(log.view(), timeNanos); left--) {
                ApplicationCommand command = log.view().hasOutcomes()
                        ? outcomeOfFirstTimer(log.view(), reference.evaluator(), last.term(), index)
                        : new ApplicationCommand.FireTimers(timers.size());
                LogEntry entry = new LogEntry(++index, last.term(), EntryKind.COMMAND, timeNanos, command.encode());
                if (left == entries) {
                    reference.applyTwice(entry);
                } else {
                    reference.apply(entry);
                }
                if (log.at(index) == null) {
                    return;
                }
            }
            queries.accept(index, reference::query);
        }
    }

    private static boolean isDue(ApplicationView view, long timeNanos) {
        return view.timers().size() > 0 && view.timers().first().deadlineNanos() <= timeNanos;
    }

    private static ApplicationCommand outcomeOfFirstTimer(
            ApplicationView view, Evaluator evaluator, long term, long lastIndex) {
        String timerId = view.timers().first().id();
        long epochMillis = LocalClock.START_EPOCH_MILLIS + view.timers().first().deadlineNanos() / 1_000_000;
        Evaluator.Batch batch = evaluator.begin(new Evaluator.Basis(view.version(), term, epochMillis), failure -> {});
        try {
            batch.open(List.of());
            byte[] outcome = batch.evaluate(new Evaluator.Call(null, timerId, new StateDigest(term, lastIndex), false));
            return new ApplicationCommand.Outcome(view.outcomes().lastId(), lastIndex, 0, null, timerId, outcome);
        } finally {
            batch.close();
        }
    }
}
