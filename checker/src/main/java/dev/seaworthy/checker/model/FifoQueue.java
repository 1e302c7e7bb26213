package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.OperationKind;
import dev.seaworthy.checker.QueueLike;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A queue that starts empty. {@code enqueue} appends its input; {@code dequeue} removes and returns the first value, or
 * returns nil or {@code :absent} if there is none. Each key is a separate queue.
 *
 * <p>A {@code drain} is one of the dequeues that {@link QueueDrains} has made of it. Its input is the number of the
 * drain and its own, and it must follow the earlier steps.
 */
final class FifoQueue implements QueueLike<FifoQueue.State>, KeyedModel<FifoQueue.State> {
    /** @param steps by drain, the number of its latest step */
    record State(ValueSequence values, ValueMap steps) {}

    @Override
    public String name() {
        return "fifo-queue";
    }

    @Override
    public State initial() {
        return new State(ValueSequence.EMPTY, ValueMap.EMPTY);
    }

    @Override
    public boolean isEnqueue(Operation operation) {
        return operation.function().equals("enqueue");
    }

    @Override
    public Optional<Object> drainOf(Operation operation) {
        return operation.isOk() && operation.function().equals("drain")
                ? Optional.of(((List<?>) operation.input()).get(0))
                : Optional.empty();
    }

    @Override
    public State step(State state, Operation operation) {
        if (isEnqueue(operation)) {
            return new State(state.values().with(operation.input()), state.steps());
        }
        if (operation.isOk()
                && !Keyword.absentIfNull(operation.output())
                        .equals(state.values().first())) {
            return null;
        }
        ValueMap steps = state.steps();
        if (drainOf(operation).isPresent()) {
            Long step = (Long) ((List<?>) operation.input()).get(1);
            if (step < (Long) steps.get(drainOf(operation).get(), step)) {
                return null;
            }
            steps = steps.with(drainOf(operation).get(), step);
        }
        return new State(state.values().withoutFirst(), steps);
    }

    @Override
    public Object kindOf(Operation operation) {
        return OperationKind.byAnyone(operation);
    }

    @Override
    public long memoryBytes(State state) {
        return 96 + 8L * state.values().size();
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return operation.function().equals("dequeue")
                && operation.isOk()
                && Keyword.absentIfNull(operation.output()).equals(Keyword.ABSENT);
    }

    @Override
    public Optional<Operation> fromNowhere(List<Operation> operations) {
        LinkedHashSet<Object> enqueued = new LinkedHashSet<>();
        enqueued.add(Keyword.ABSENT);
        operations.stream().filter(this::isEnqueue).forEach(enqueue -> enqueued.add(enqueue.input()));
        return operations.stream()
                .filter(operation -> operation.isOk() && !isEnqueue(operation))
                .filter(dequeue -> !enqueued.contains(Keyword.absentIfNull(dequeue.output())))
                .findFirst();
    }

    /** Removing a value from a history leaves the queue as if the value had never been enqueued. */
    @Override
    public Optional<Object> elementOf(Operation operation) {
        Object value = isEnqueue(operation) ? operation.input() : operation.output();
        return Optional.ofNullable(value).filter(element -> !element.equals(Keyword.ABSENT));
    }

    @Override
    public Optional<String> objectionTo(Operation operation) {
        return switch (operation.function()) {
            case "enqueue" -> {
                if (Keyword.absentIfNull(operation.input()).equals(Keyword.ABSENT)) {
                    yield Optional.of("an enqueue needs a value other than nil and :absent");
                }
                yield Boolean.FALSE.equals(operation.output())
                                && !operation.output().equals(operation.input())
                        ? Optional.of("an enqueue answered with false had no effect; it must end with :fail, not :ok")
                        : Optional.empty();
            }
            case "dequeue" -> Optional.empty();
            case "drain" ->
                QueueDrains.isStep(operation)
                        ? Optional.empty()
                        : Optional.of("a drain is not atomic, and must first be divided by QueueDrains.split");
            default -> Optional.of("a fifo-queue knows :enqueue, :dequeue and :drain, not :" + operation.function());
        };
    }

    @Override
    public String describe(Operation operation) {
        if (operation.function().equals("drain") && QueueDrains.isStep(operation)) {
            Object found = operation.output() == null ? "nil" : operation.output();
            return "step " + ((List<?>) operation.input()).get(1) + " of a drain"
                    + (operation.isOk() ? " → " + found : " (outcome unknown)");
        }
        boolean foundNothing = isReadOnly(operation) && operation.output() == null;
        return KeyedModel.super.describe(operation) + (foundNothing ? " → nil" : "");
    }

    @Override
    public String describeState(State state) {
        String values = state.values().size() == 0 ? "the queue is empty" : "the queue holds " + state.values();
        return state.steps().size() == 0
                ? values
                : values + ", but no drain can go back before its latest step "
                        + state.steps().describe("steps", (drain, step) -> step.toString());
    }
}
