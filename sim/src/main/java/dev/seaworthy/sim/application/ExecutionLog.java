package dev.seaworthy.sim.application;

import dev.seaworthy.engine.application.ApplicationView;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The first execution of each committed command of a run. Not thread safe. */
public final class ExecutionLog {
    private final TreeMap<Long, Execution> executions = new TreeMap<>();
    private final Consumer<Execution> listener;

    /** @param listener gets every execution, in log order */
    public ExecutionLog(Consumer<Execution> listener) {
        this.listener = listener;
    }

    /** Adds the next command. */
    public void add(Execution execution) {
        executions.put(execution.entry().index(), execution);
        listener.accept(execution);
    }

    /** Null if no command was executed at this index. */
    public Execution at(long index) {
        return executions.get(index);
    }

    /** The commands after one index, up to and including another. */
    public List<Execution> between(long after, long last) {
        return List.copyOf(executions.subMap(after, false, last, true).values());
    }

    /** The index of the last command at or before an index; 0 if there is none. */
    public long lastCommandUpTo(long index) {
        return Objects.requireNonNullElse(executions.floorKey(index), 0L);
    }

    /** The version, timers and events after the last command. */
    public ApplicationView view() {
        return executions.isEmpty()
                ? ApplicationView.INITIAL
                : executions.lastEntry().getValue().view();
    }

    /** Adds an execution in memory, or compares it with the first one. Other oracles compare results and states. */
    public void addOrCompare(int node, Execution execution, ViolationSink sink) {
        Execution first = at(execution.entry().index());
        if (first == null) {
            add(execution);
            return;
        }
        String difference = HandlerCall.difference(execution.calls(), first.calls());
        if (difference.isEmpty() && first.digest().equals(execution.digest())) {
            return;
        }
        Sentence where = Sentence.of("at ", Sentence.index(first.entry().index()), ", ", Sentence.node(node));
        if (first.byPreviousCode() != execution.byPreviousCode()) {
            Mistake.UNGATED_VERSION.report(
                    sink,
                    where,
                    execution.byPreviousCode() ? " with the old code" : " with the new code",
                    difference.isEmpty() ? " reached another state" + sink.difference() : difference);
        } else if (!difference.isEmpty() && Arrays.equals(first.result(), execution.result())) {
            Mistake.NONDETERMINISTIC.report(sink, where, difference);
        }
    }
}
