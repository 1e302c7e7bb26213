package dev.seaworthy.sim.typed;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Follows the committed calls of {@link Cells}. It accepts any token, but each call must have seen the cell that the
 * one before it has left, and a failed call must have left nothing. Not thread safe.
 */
final class CellSpecification implements Specification {
    private static final String OK = "+ok";
    private static final String REFUSED = "-refused";

    private final ViolationSink sink;
    private final TreeMap<String, CellOperation> operations = new TreeMap<>();

    /** By key, the cell after each index that has changed it. */
    private final TreeMap<String, TreeMap<Long, Cells.Cell>> cells = new TreeMap<>();

    /** The deadlines of the timers, in cluster time. */
    private final TreeMap<String, Long> scheduled = new TreeMap<>();

    private final TreeSet<String> parked = new TreeSet<>();
    private long index;
    private long nowNanos;

    /** What the current call has to publish. */
    private final List<String> events = new ArrayList<>();

    /** The timers that it has to schedule or cancel. */
    private final TreeSet<String> changedTimers = new TreeSet<>();

    /** The last writer of each cell. */
    private static final class Writers implements Model<Object> {
        @Override
        public String name() {
            return "cells";
        }

        @Override
        public Object initial() {
            return Cells.Cell.EMPTY.writer();
        }

        @Override
        public Object step(Object writer, Operation operation) {
            if (!isReadOnly(operation)) {
                return operation.input();
            }
            return operation.isInfo() || writer.equals(operation.output()) ? writer : null;
        }

        @Override
        public boolean isReadOnly(Operation operation) {
            return !operation.function().equals(CellOperation.PUT);
        }

        @Override
        public Object partitionOf(Operation operation) {
            return operation.key();
        }
    }

    CellSpecification(ViolationSink sink) {
        this.sink = sink;
    }

    @Override
    public Model<?> model() {
        return new Writers();
    }

    @Override
    public void invoked(ClientOperation operation) {
        operations.put(operation.client() + " " + operation.number(), (CellOperation) operation);
    }

    @Override
    public void timed(long at, long timeNanos) {
        index = at;
        nowNanos = timeNanos;
    }

    @Override
    public void executed(long at, int client, long number, byte[] command, byte[] result) {
        CellOperation operation = operations.get(client + " " + number);
        CellOperation.Answer answer = CellOperation.Answer.decode(result);
        events.clear();
        changedTimers.clear();
        boolean isRight;
        if (operation.function().equals(CellOperation.RETRY)) {
            isRight = onRetry(CellRules.timerId(operation.key(), true), answer);
        } else if (answer.status().equals(OK)) {
            isRight = mayReturn(operation.action()) && onChange(operation, answer);
        } else {
            isRight = answer.status().equals(failureOf(operation.action()));
        }
        if (!isRight || answer.position() != at) {
            wrong(operation, answer, at - 1);
        }
    }

    private static boolean mayReturn(Cells.Action action) {
        return failureOf(action) == null || action == Cells.Action.THROW_UNTIL_CORRECTED;
    }

    /** The status with which it fails; null if it must not. */
    private static String failureOf(Cells.Action action) {
        return action == null
                ? null
                : switch (action) {
                    case REJECT -> "RejectedException";
                    case THROW, STORE_NULL, THROW_UNTIL_CORRECTED, HANG -> REFUSED;
                    default -> null;
                };
    }

    private boolean onRetry(String timerId, CellOperation.Answer answer) {
        boolean wasParked = parked.contains(timerId);
        if (wasParked) {
            schedule(timerId, 0);
        }
        return answer.status().equals(OK) && answer.content().asBoolean() == wasParked;
    }

    private boolean onChange(CellOperation operation, CellOperation.Answer answer) {
        Cells.Cell before = cellAt(operation.key(), index);
        Cells.Cell after = CellOperation.Answer.cellOf(answer.content().path("after"));
        store(operation.key(), after);
        Cells.Action action = operation.action();
        if (action == Cells.Action.SCHEDULE || action == Cells.Action.SCHEDULE_FAILING) {
            schedule(CellRules.timerId(operation.key(), action == Cells.Action.SCHEDULE_FAILING), operation.amount());
        } else if (action == Cells.Action.CANCEL
                && scheduled.remove(CellRules.timerId(operation.key(), false)) != null) {
            changedTimers.add(CellRules.timerId(operation.key(), false));
        }
        return before.equals(CellOperation.Answer.cellOf(answer.content().path("before")))
                && after.count() == before.count() + 1
                && after.writer().equals(action == null ? operation.name() : before.writer())
                && !after.token().equals(CellRules.REPEATED_VALUE);
    }

    private void schedule(String timerId, int delayMillis) {
        parked.remove(timerId);
        scheduled.put(timerId, nowNanos + Duration.ofMillis(delayMillis).toNanos());
        changedTimers.add(timerId);
    }

    private void store(String key, Cells.Cell cell) {
        cells.computeIfAbsent(key, first -> new TreeMap<>()).put(index, cell);
        events.add(Long.toString(cell.count()));
    }

    @Override
    public void called(HandlerCall call) {
        if (call.timerId() != null) {
            onTimer(call.timerId());
        }
        List<String> published = call.events().stream()
                .map(it -> new String(HandlerCall.bytes(it.payload()), StandardCharsets.UTF_8))
                .toList();
        if (!published.equals(events) || !call.timers().keySet().equals(changedTimers)) {
            sink.report(
                    AS_SPECIFIED,
                    "WRONG_EFFECTS",
                    "the call at ",
                    Sentence.index(index),
                    " publishes " + published + " and changes the timers "
                            + call.timers().keySet() + ", instead of " + events + " and " + changedTimers);
        }
    }

    private void onTimer(String timerId) {
        events.clear();
        changedTimers.clear();
        String key = timerId.substring(timerId.indexOf(' ') + 1);
        Long deadlineNanos = scheduled.remove(timerId);
        if (deadlineNanos == null || deadlineNanos > nowNanos) {
            sink.report(AS_SPECIFIED, "UNEXPECTED_TIMER", "the timer '" + timerId + "' fires, but is not due");
        } else if (scheduled.values().stream().anyMatch(other -> other < deadlineNanos)) {
            sink.report(AS_SPECIFIED, "TIMER_OUT_OF_ORDER", "the timer '" + timerId + "' overtakes an earlier one");
        } else if (timerId.equals(CellRules.timerId(key, true))) {
            parked.add(timerId);
        } else {
            Cells.Cell before = cellAt(key, index);
            store(key, new Cells.Cell(before.count() + 1, before.writer(), before.token()));
        }
    }

    @Override
    public void answered(ClientOperation operation, long at, Object answer) {
        // Equal to the answer of the first replica that applied the entry, or State Machine Safety is violated.
    }

    @Override
    public void read(ClientOperation operation, long appliedIndex, Object answer) {
        CellOperation.Answer actual = (CellOperation.Answer) answer;
        if (!actual.status().equals(OK)
                || !CellOperation.Answer.cellOf(actual.content()).equals(cellAt(operation.key(), appliedIndex))) {
            wrong(operation, actual, appliedIndex);
        }
    }

    private Cells.Cell cellAt(String key, long at) {
        return Optional.ofNullable(cells.get(key))
                .map(it -> it.floorEntry(at))
                .map(Map.Entry::getValue)
                .orElse(Cells.Cell.EMPTY);
    }

    private void wrong(ClientOperation operation, CellOperation.Answer answer, long at) {
        sink.report(
                AS_SPECIFIED,
                "WRONG_ANSWER",
                operation,
                " was answered with " + answer + ", but after ",
                Sentence.index(at),
                " the state is " + cellAt(operation.key(), at) + ", and the parked timers are " + parked);
    }
}
