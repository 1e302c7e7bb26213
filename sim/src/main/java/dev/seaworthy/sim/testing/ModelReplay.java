package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Outcome;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Replays the committed log on the model. Every command must have an answer that the model allows at the command's
 * index, and every query one that the model allows after the index that had been applied when it was answered.
 *
 * <p>This detects a wrong answer as soon as it is given, without a search, and names the state that it should have been
 * computed from. The checker still has to verify that the order of the log respects the real-time order of the calls.
 * Not thread safe.
 */
final class ModelReplay<S> implements Specification {
    private final Model<S> model;
    private final ViolationSink sink;
    private final TreeMap<Integer, TreeMap<Long, UserOperation>> begun = new TreeMap<>();

    /** The cluster time of every command that was executed, by index. */
    private final TreeMap<Long, Long> times = new TreeMap<>();

    /** By partition, the state after each index that changed it. */
    private final Map<Object, TreeMap<Long, S>> states = new LinkedHashMap<>();

    private final EffectComparison<S> effects;
    private final Function<String, UserOperation> timers;

    /** By index, the commands as they were answered. */
    private final TreeMap<Long, Operation> answers = new TreeMap<>();

    private boolean hasIgnoredTimer;

    /** The last operation, until its effects have been compared. */
    private EffectComparison.Step<S> lastStep;

    /** @param timers by its id, the operation of a timer; null if the model ignores it */
    ModelReplay(Model<S> model, Function<String, UserOperation> timers, ViolationSink sink) {
        effects = new EffectComparison<>(
                model,
                timers.andThen(timer -> timer == null ? null : completed(timer, timer.decodeAnswer(new byte[0]))),
                sink);
        this.timers = timers;
        this.model = model;
        this.sink = sink;
    }

    @Override
    public Model<?> model() {
        return StampedModel.ifTimed(model);
    }

    @Override
    public History placed(History history, IntToLongFunction indexOf) {
        History known = History.of(history.operations().stream()
                .map(it -> it.isInfo() ? withChoice(it, indexOf.applyAsLong(it.index())) : it)
                .toList());
        return model instanceof TimedModel
                ? StampedModel.stamped(known, index -> timeAt(indexOf.applyAsLong(index)))
                : known;
    }

    /**
     * A model that leaves a choice to the state machine needs the answer that the client has missed. Such a call ends
     * after all others.
     */
    private Operation withChoice(Operation unknown, long index) {
        Operation answered = answers.get(index);
        if (answered == null || stateAt(answered, index).equals(step(stateAt(answered, index - 1), unknown, index))) {
            return unknown;
        }
        return unknown.withEnd(answered.output(), Integer.MAX_VALUE + index, Outcome.OK);
    }

    @Override
    public void timed(long index, long timeNanos) {
        times.put(index, timeNanos);
    }

    @Override
    public void invoked(ClientOperation operation) {
        begun.computeIfAbsent(operation.client(), client -> new TreeMap<>())
                .put(operation.number(), (UserOperation) operation);
    }

    @Override
    public void executed(long index, int client, long number, byte[] command, byte[] result) {
        UserOperation asked = begun.get(client).get(number);
        UserOperation.ObservedAnswer observed = decode(asked, asked, result).orElse(null);
        if (observed == null) {
            return;
        }
        Operation operation = completed(asked, observed);
        answers.put(index, operation);
        S before = stateAt(operation, index);
        S after = step(before, operation, index);
        lastStep = after == null
                ? null
                : new EffectComparison.Step<>(asked.describe() + " at index " + index, operation, before, after);
        if (after == null && client == 0) {
            sink.report(
                    AS_SPECIFIED,
                    "UNEXPECTED_TIMER",
                    "the timer '",
                    asked.describe(),
                    "' fired at index " + index
                            + ", which the model does not allow; cancel timers that no longer apply. At that point ",
                    model.describeState(before));
        } else if (after == null) {
            wrong(asked + ", executed at index " + index + ",", operation, before, index);
        } else if (!after.equals(before)) {
            states.computeIfAbsent(model.partitionOf(operation), partition -> new TreeMap<>())
                    .put(index, after);
        }
    }

    @Override
    public void called(HandlerCall call) {
        hasIgnoredTimer |= call.timerId() != null && timers.apply(call.timerId()) == null;
        effects.onCall(call, lastStep);
        lastStep = null;
    }

    @Override
    public void answered(ClientOperation operation, long index, Object answer) {
        // Equal to the answer of the first replica that executed the command, or State Machine Safety is violated.
    }

    @Override
    public void read(ClientOperation operation, long appliedIndex, Object answer) {
        UserOperation asked = (UserOperation) operation;
        UserOperation.ObservedAnswer observed = (UserOperation.ObservedAnswer) answer;
        judgeRead(asked + ", answered from index " + appliedIndex + ",", completed(asked, observed), appliedIndex);
    }

    /** A model that does not know of a timer cannot know the state after it. */
    @Override
    public void repeatQueries(long index, UnaryOperator<byte[]> state) {
        Set<ByteBuffer> asked = new TreeSet<>();
        begun.values().stream()
                .flatMap(it -> it.values().stream())
                .filter(it -> it.isRead() && asked.add(ByteBuffer.wrap(it.encode())))
                .forEach(query -> Optional.ofNullable(state.apply(query.encode().clone()))
                        .filter(any -> !hasIgnoredTimer)
                        .ifPresent(answer -> judgeRepeated(query, answer, index)));
    }

    private void judgeRepeated(UserOperation query, byte[] answer, long index) {
        String what = query.describe() + ", repeated after the remaining timers had fired,";
        decode(query, what, answer).ifPresent(it -> judgeRead(what, completed(query, it), index));
    }

    private Optional<UserOperation.ObservedAnswer> decode(UserOperation asked, Object what, byte[] answer) {
        try {
            return Optional.of(asked.decodeAnswer(answer));
        } catch (IllegalArgumentException e) {
            sink.onThrown(e.getCause());
            sink.report(
                    HistoryRecorder.VALID_ANSWER,
                    "INVALID_ANSWER",
                    "the answer to ",
                    what,
                    " is invalid: ",
                    e.getMessage());
            return Optional.empty();
        }
    }

    private void judgeRead(String what, Operation completed, long index) {
        S state = stateAt(completed, index);
        if (step(state, completed, index) == null) {
            wrong(what, completed, state, index);
        }
    }

    private S step(S state, Operation operation, long index) {
        try {
            return model instanceof TimedModel<S> timed
                    ? timed.step(state, operation, timeAt(index))
                    : model.step(state, operation);
        } catch (RuntimeException e) {
            throw new InvalidTestException(
                    "the model " + model.name() + " threw " + e + " at " + operation.function() + " with the answer "
                            + operation.output() + "; to reject an answer, it must return null",
                    e);
        }
    }

    /** What a state machine that has applied the log up to {@code index} knows of the time. */
    private long timeAt(long index) {
        Map.Entry<Long, Long> last = times.floorEntry(index);
        return last == null ? 0 : last.getValue();
    }

    private S stateAt(Operation operation, long index) {
        TreeMap<Long, S> ofPartition = states.get(model.partitionOf(operation));
        Map.Entry<Long, S> last = ofPartition == null ? null : ofPartition.floorEntry(index);
        return last == null ? model.initial() : last.getValue();
    }

    private Operation completed(UserOperation asked, UserOperation.ObservedAnswer observed) {
        Operation operation = new Operation(
                0, asked.client(), asked.function(), asked.key(), asked.input(), observed.value(), 0, 1, Outcome.OK);
        model.objectionTo(operation).ifPresent(objection -> {
            throw new InvalidTestException(
                    "the model " + model.name() + " does not understand " + asked + ": " + objection, null);
        });
        return operation;
    }

    private void wrong(String what, Operation operation, S state, long index) {
        List<Object> used = new ArrayList<>();
        for (TreeMap<Long, UserOperation> ofClient : begun.values()) {
            for (UserOperation each : ofClient.values()) {
                used.add(each.key());
                used.add(each.input());
            }
        }
        answers.values().forEach(it -> used.add(it.output()));
        used.add(state);
        String allowed = model instanceof AnswerModel<S> stated
                ? ", so the expected answer is " + stated.expectedAnswer(state, operation)
                : AllowedAnswers.describe(
                        operation,
                        used,
                        other -> model.objectionTo(other).isEmpty() && step(state, other, index) != null);
        sink.report(
                AS_SPECIFIED,
                "WRONG_ANSWER",
                what,
                " was answered with ",
                operation.output(),
                ", but at that point ",
                model.describeState(state),
                allowed);
    }
}
