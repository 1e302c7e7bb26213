package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.checker.anomaly.QueueContents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A queue with the functions of a {@link FifoQueue}, whose {@code dequeue} may return any of its values.
 *
 * <p>A dequeue of unknown outcome has taken some value, or none. Which one is decided only when another dequeue finds
 * the queue empty: that succeeds if enough such dequeues have come before it to have taken all that is left.
 *
 * @param dequeued null, except in the reduced problem of a history with unique values. There, it has the values that
 *     some dequeue returns. No dequeue then harms by coming early
 */
record UnorderedQueue(Set<Object> dequeued)
        implements KeyedModel<UnorderedQueue.State>, Analysis.Source, Analysis.Eager {
    private static final FifoQueue SYNTAX = new FifoQueue();

    /** The function of a completed operation that stands for a dequeue of unknown outcome in the reduced problem. */
    private static final String MAY_DEQUEUE = "may-dequeue";

    /**
     * @param counts by value, how often the queue has it
     * @param size their sum
     * @param awaited how many of them are among {@link UnorderedQueue#dequeued}
     * @param unknown how many dequeues of unknown outcome may still take a value
     * @param steps by drain under way, the number of its latest step
     */
    record State(ValueMap counts, int size, int awaited, int unknown, ValueMap steps) {}

    @Override
    public String name() {
        return "unordered-queue";
    }

    @Override
    public State initial() {
        return new State(ValueMap.EMPTY, 0, 0, 0, ValueMap.EMPTY);
    }

    @Override
    public State step(State state, Operation operation) {
        if (SYNTAX.isEnqueue(operation)) {
            return change(state, operation.input(), 1, state.steps());
        } else if (operation.isInfo() || operation.function().equals(MAY_DEQUEUE)) {
            return new State(state.counts(), state.size(), state.awaited(), state.unknown() + 1, state.steps());
        }
        ValueMap steps = state.steps();
        Optional<Object> drain = SYNTAX.drainOf(operation);
        if (drain.isPresent()) {
            long step = (Long) ((List<?>) operation.input()).get(1);
            long latest = (Long) steps.get(drain.get(), 0L);
            // An explanation leaves steps out, but the reduced problem has all.
            if (dequeued == null ? step < latest : step != latest + 1) {
                return null;
            }
            steps = steps.with(drain.get(), step);
        }
        Object value = Keyword.absentIfNull(operation.output());
        if (!value.equals(Keyword.ABSENT)) {
            return state.counts().contains(value) ? change(state, value, -1, steps) : null;
        }
        return state.awaited() == 0 && state.size() <= state.unknown()
                ? new State(ValueMap.EMPTY, 0, 0, state.unknown() - state.size(), steps)
                : null;
    }

    private State change(State state, Object value, int change, ValueMap steps) {
        int count = (Integer) state.counts().get(value, 0) + change;
        return new State(
                count == 0 ? state.counts().without(value) : state.counts().with(value, count),
                state.size() + change,
                state.awaited() + (dequeued != null && dequeued.contains(value) ? change : 0),
                state.unknown(),
                steps);
    }

    /** The reduced problem has no operations of unknown outcome. */
    @Override
    public Analysis analyze(List<Operation> operations, Supplier<List<Operation>> failed) {
        Map<Object, Operation> enqueues = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (SYNTAX.isEnqueue(operation) && enqueues.put(operation.input(), operation) != null) {
                return new Analysis.Skipped("the value " + operation.input() + " is enqueued more than once");
            }
        }
        QueueContents contents = new QueueContents(enqueues);
        Optional<Anomaly> anomaly = contents.check(
                operations.stream().filter(it -> !SYNTAX.isEnqueue(it)).toList(),
                () -> failed.get().stream().filter(SYNTAX::isEnqueue).toList());
        if (anomaly.isPresent()) {
            return new Analysis.Refuted(anomaly.get());
        }
        Map<Object, Operation> dequeues = contents.dequeues();
        List<Operation> reduced = new ArrayList<>();
        for (Operation it : operations) {
            if (it.isOk()) {
                reduced.add(it);
            } else if (!SYNTAX.isEnqueue(it)) {
                reduced.add(new Operation(
                        it.index(),
                        it.process(),
                        MAY_DEQUEUE,
                        null,
                        null,
                        null,
                        it.invocation(),
                        it.invocation(),
                        Outcome.OK));
            } else if (dequeues.containsKey(it.input())) {
                reduced.add(it.withEnd(null, dequeues.get(it.input()).completion(), Outcome.OK));
            }
        }
        return new Analysis.Reduced(
                "no value is invented, dequeued twice, or lost", new UnorderedQueue(dequeues.keySet()), reduced);
    }

    @Override
    public boolean isEager(Operation operation) {
        return dequeued != null && !SYNTAX.isEnqueue(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return false;
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public long memoryBytes(State state) {
        return 400;
    }

    @Override
    public Optional<Operation> fromNowhere(List<Operation> operations) {
        return SYNTAX.fromNowhere(operations);
    }

    @Override
    public Optional<Object> elementOf(Operation operation) {
        return SYNTAX.elementOf(operation);
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        return SYNTAX.objectionTo(operation).map(it -> it.replace("a " + SYNTAX.name(), "an " + name()));
    }

    @Override
    public String describe(Operation operation) {
        return SYNTAX.describe(operation);
    }

    @Override
    public String describeState(State state) {
        return state.size() == 0
                ? "the queue is empty"
                : "the queue holds " + state.counts().describe("values", (value, count) -> value.toString());
    }
}
