package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Database.Result;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.RetainedAnswers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Applies commands to the database ahead of the replica, one batch at a time, and keeps their results until the replica
 * reaches them. Commands that commit during a batch form the next one. Used on the replica's thread.
 */
final class BatchApplier {
    private final DatabaseHandle database;
    private final CommandPrefix prefix;
    private final DurableLimits limits;
    private final DurableObserver observer;
    private final ArrayDeque<Result> results = new ArrayDeque<>();
    private long lastCommand;
    private ApplicationView view;
    private RetainedAnswers retained;
    private DurableStateMachine machine;
    private ApplicationStateMachine application;
    private OptionalLong stateDigest;
    private boolean applying;

    BatchApplier(DatabaseHandle database, CommandPrefix prefix, DurableLimits limits, DurableObserver observer) {
        this.database = database;
        this.prefix = prefix;
        this.limits = limits;
        this.observer = observer;
        refresh();
    }

    /** Reads the database's position. No job may be changing it. */
    void refresh() {
        lastCommand = database.get().lastCommand();
        view = database.get().application().view();
        retained = database.get().application().answers();
        machine = database.get().machine();
        application = database.get().application();
        stateDigest = database.get().stateDigest();
    }

    /** The index of the last command that the database has committed. */
    long lastCommand() {
        return lastCommand;
    }

    ApplicationView view() {
        return view;
    }

    RetainedAnswers answers() {
        return retained;
    }

    OptionalLong stateDigest() {
        return stateDigest;
    }

    Optional<String> stampSchema() {
        int version = view.version();
        return machine.usesStamps(version) ? Optional.of(machine.stampSchema(version)) : Optional.empty();
    }

    Evaluator evaluator() {
        return application.evaluator();
    }

    boolean isApplying() {
        return applying;
    }

    /** Whether an entry is a command that the database lacks. */
    boolean lacks(LogEntry entry) {
        return entry.index() > lastCommand && entry.kind() == EntryKind.COMMAND && prefix.matches(entry.payload());
    }

    /** Starts a batch with the first of these entries. Returns false if there is none. */
    boolean start(Iterable<LogEntry> entries, JobLane writes, DamageHandler damage) {
        List<LogEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (Iterator<LogEntry> it = entries.iterator();
                it.hasNext() && batch.size() < limits.batchCommandsMax() && bytes < limits.batchBytesMax(); ) {
            LogEntry entry = it.next();
            if (lacks(entry)) {
                batch.add(entry);
                bytes += entry.payload().length;
            }
        }
        applying = !batch.isEmpty();
        if (applying) {
            writes.call(
                    "applying entries " + batch.get(0).index() + " to "
                            + batch.get(batch.size() - 1).index(),
                    () -> database.isAbandoned()
                            ? List.<Result>of()
                            : database.get().apply(batch, prefix),
                    this::onCommitted,
                    (action, cause) -> {
                        applying = !damage.onFailure(action, cause);
                        return !applying;
                    });
        }
        return applying;
    }

    private void onCommitted(List<Result> batch) {
        applying = false;
        if (!batch.isEmpty()) {
            results.addAll(batch);
            refresh();
            observer.onCommitted(lastCommand, batch.size());
        }
    }

    /** A replacement may end before the commands of these results. */
    void discardResults() {
        results.clear();
    }

    /** Returns the result of a command; null if an earlier process or another member has applied it. */
    Result takeResult(long index) {
        while (!results.isEmpty() && results.peek().index() < index) {
            results.remove();
        }
        return !results.isEmpty() && results.peek().index() == index ? results.remove() : null;
    }
}
