package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Compares timers and events with those that a {@link TimerModel} or an {@link EventModel} states. Not thread safe. */
final class EffectComparison<S> {
    /** An operation that the model has accepted. */
    record Step<S>(String description, Operation operation, S before, S after) {}

    private final Model<S> model;
    private final Function<String, Operation> timers;
    private final ViolationSink sink;

    /** The partition of each pending timer that the model learns of. */
    private final TreeMap<String, Object> pending = new TreeMap<>();

    /** @param timers by its id, the operation of a timer; null if the model ignores it */
    EffectComparison(Model<S> model, Function<String, Operation> timers, ViolationSink sink) {
        this.model = model;
        this.timers = timers;
        this.sink = sink;
    }

    /** @param step null if the model does not know of this call */
    void onCall(HandlerCall call, Step<S> step) {
        String method = call.timerId() == null ? "apply" : "onTimer";
        if (model instanceof TimerModel<S> stated) {
            track(call);
            if (step != null) {
                compareTimers(stated, method, step);
            }
        }
        if (model instanceof EventModel<S> stated && step != null) {
            compareEvents(stated, method, step, call.events());
        }
    }

    private void track(HandlerCall call) {
        if (call.timerId() != null) {
            pending.remove(call.timerId());
        }
        call.timers().forEach((id, delay) -> {
            Operation operation = delay.equals(HandlerCall.CANCELLED) ? null : timers.apply(id);
            if (operation == null) {
                pending.remove(id);
            } else {
                pending.put(id, model.partitionOf(operation));
            }
        });
    }

    private void compareTimers(TimerModel<S> stated, String method, Step<S> step) {
        Object partition = model.partitionOf(step.operation());
        TreeSet<String> expected =
                ask("pendingTimers", () -> new TreeSet<>(stated.pendingTimers(partition, step.after())));
        TreeSet<String> actual = new TreeSet<>(pending.keySet());
        actual.removeIf(id -> !Objects.equals(pending.get(id), partition));
        if (actual.equals(expected)) {
            return;
        }
        for (String id : expected) {
            Operation operation = timers.apply(id);
            if (operation == null || !Objects.equals(model.partitionOf(operation), partition)) {
                throw new InvalidTestException(
                        "the model " + model.name() + " expects the timer '" + id + "' in partition " + partition
                                + ", but timers(...) gives no call in that partition for this id",
                        null);
            }
        }
        boolean isMissing = !actual.containsAll(expected);
        sink.report(
                Specification.AS_SPECIFIED,
                isMissing ? "TIMER_NOT_SCHEDULED" : "TIMER_NOT_CANCELLED",
                method + " leaves the timers " + actual + " pending after ",
                step.description(),
                ", but the model expects " + expected + ". Fix: ",
                isMissing ? "call context.schedule" : "call context.cancel for a timer that no longer applies");
    }

    private void compareEvents(EventModel<S> stated, String method, Step<S> step, List<HandlerCall.Event> actual) {
        List<HandlerCall.Event> expected = ask("publish", () -> {
            List<HandlerCall.Event> events = new ArrayList<>();
            stated.publish(
                    step.before(),
                    step.operation(),
                    (topic, payload) -> events.add(new HandlerCall.Event(topic, ByteBuffer.wrap(payload.clone()))));
            return events;
        });
        if (!actual.equals(expected)) {
            sink.report(
                    Specification.AS_SPECIFIED,
                    "WRONG_EVENTS",
                    method + " publishes " + actual + " for ",
                    step.description(),
                    ", but the model expects " + expected + ". Fix: call context.publish once for each, in this order");
        }
    }

    private <T> T ask(String method, Supplier<T> question) {
        try {
            return question.get();
        } catch (RuntimeException e) {
            throw new InvalidTestException("the model " + model.name() + " threw " + e + " in " + method, e);
        }
    }
}
