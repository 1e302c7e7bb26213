package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.HistoryFormatException;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Combines the events of a file into operations, and rejects sequences of events that no set of processes can produce.
 *
 * <p>A process has at most one operation under way. It is free again after {@code :ok}, {@code :fail} and
 * {@code :info}; after {@code :info} the operation stays open forever.
 *
 * <p>Transactions may have Elle's short forms. If the first has no {@code :process}, none may have one; each is then a
 * process, and they must not overlap. If the first one has no invocation, none may have one: the history then has no
 * real time, and the timeline says so.
 */
final class HistoryAssembler {
    private static final Keyword INVOKE = new Keyword("invoke");
    private static final String NEMESIS = "nemesis";

    /** Functions whose result is the observed value. Without that result, the operation cannot be checked. */
    private static final List<String> OBSERVING_FUNCTIONS = List.of("read", "get", "dequeue", "contains", "txn");

    private final ByteSource source;
    private final Optional<Model<?>> model;
    private final Timeline timeline;
    private final History.Builder history = History.builder();
    /** The operation that each process has under way. */
    private final Map<Long, Integer> underWay = new LinkedHashMap<>();

    /** Why an invocation is refused; null unless the first transaction had none. */
    private HistoryFormatException missingInvocation;

    private boolean lacksProcesses;

    HistoryAssembler(ByteSource source, Optional<Model<?>> model, Timeline timeline) {
        this.timeline = timeline;
        this.source = source;
        this.model = model;
    }

    History history() {
        return missingInvocation == null ? history.build() : history.build().withoutRealTime();
    }

    /** For a reader that has no timeline to say that real time is unknown. */
    void requireInvocations() {
        if (missingInvocation != null) {
            throw missingInvocation;
        }
    }

    /** How many operations have begun. */
    int size() {
        return history.size();
    }

    /**
     * Adds the next event. Events of {@code :nemesis}, and of others that never invoke anything, only go to the
     * timeline.
     */
    void add(RawEvent event) {
        lacksProcesses |= history.size() == 0 && !event.has(RawEvent.PROCESS) && hasTransaction(event);
        if (lacksProcesses && event.content(RawEvent.PROCESS) instanceof Long) {
            throw problem(
                    event.position(RawEvent.PROCESS), "expected no :process, because the first operation has none");
        } else if (!lacksProcesses && !event.has(RawEvent.PROCESS)) {
            throw problem(event.position(), "expected an operation with a :process");
        }
        if (event.has(RawEvent.PROCESS) && !(event.content(RawEvent.PROCESS) instanceof Long)) {
            refuseClient(event);
            Object value = event.content(RawEvent.VALUE);
            Object function = event.has(RawEvent.FUNCTION) ? event.content(RawEvent.FUNCTION) : "event";
            otherEvent(event.time(), value == null ? String.valueOf(function) : function + " " + value);
            return;
        }
        timeline.addEvent(event.time());
        String type = keyword(event, ":type", RawEvent.TYPE);
        long process =
                lacksProcesses ? (long) history.size() - underWay.size() : (Long) event.content(RawEvent.PROCESS);
        boolean isTransaction = !event.has(RawEvent.FUNCTION) && (hasTransaction(event) || isInTransaction(process));
        String function = isTransaction ? "txn" : keyword(event, ":f", RawEvent.FUNCTION);
        Object key = event.content(RawEvent.KEY);
        refuseUnreadable(key, source);
        switch (type) {
            case "invoke" -> {
                requireInvocations();
                invoke(event, process, function);
            }
            case "ok", "fail", "info" -> {
                if (history.size() == 0 && function.equals("txn")) {
                    missingInvocation = withoutInvocation(event, process, function);
                    timeline.setLacksInvocations();
                }
                if (missingInvocation != null && function.equals("txn")) {
                    timeline.addEvent(event.time());
                    invoke(event, process, function);
                }
                complete(event, process, function, type);
            }
            default ->
                throw problem(
                        event.position(RawEvent.TYPE),
                        "expected :invoke, :ok, :fail or :info as :type, found :" + type);
        }
    }

    /** The completion of a transaction that has not succeeded needs no value. */
    private boolean isInTransaction(long process) {
        return underWay.containsKey(process)
                && history.operation(underWay.get(process)).function().equals("txn");
    }

    /** Counts an event of a process that is not a client. */
    void otherEvent(Object time, String text) {
        history.otherEvent();
        timeline.addEvent(time);
        timeline.addFault(text);
    }

    private static boolean hasTransaction(RawEvent event) {
        return event.content(RawEvent.VALUE) instanceof List<?> parts
                && parts.stream().allMatch(part -> MicroOperation.of(part) != null);
    }

    /** Rejects the event if it may come from a client: without it, the history could get another verdict. */
    private void refuseClient(RawEvent event) {
        Object process = event.content(RawEvent.PROCESS);
        refuseUnreadable(process, source);
        boolean invokes = INVOKE.equals(event.content(RawEvent.TYPE));
        boolean isOther =
                process instanceof Keyword name ? !invokes || NEMESIS.equals(name.name()) : NEMESIS.equals(process);
        if (!isOther) {
            throw problem(
                    event.position(RawEvent.PROCESS),
                    "expected a number as :process, or :nemesis, found " + EdnText.of(process));
        }
    }

    private String keyword(RawEvent event, String name, int field) {
        if (!event.has(field)) {
            throw problem(event.position(), "expected an operation with a " + name);
        }
        if (event.content(field) instanceof Keyword keyword) {
            return keyword.name();
        }
        throw problem(event.position(field), "expected a keyword as " + name + ", found " + event.content(field));
    }

    private void invoke(RawEvent event, long process, String function) {
        Integer open = underWay.get(process);
        if (open != null && !event.has(RawEvent.PROCESS)) {
            throw problem(event.position(), "expected a :process, because another operation is under way");
        } else if (open != null) {
            throw problem(
                    event.position(),
                    "process " + process + " invokes :" + function + " while its :"
                            + history.operation(open).function() + " is under way");
        }
        Object input = event.content(RawEvent.VALUE);
        refuseUnreadable(input, source);
        int operation = history.invoke(process, function, event.content(RawEvent.KEY), input);
        objectTo(operation, positionOfFunction(event));
        underWay.put(process, operation);
        event.setOperation(operation);
    }

    private void complete(RawEvent event, long process, String function, String type) {
        Integer open = underWay.remove(process);
        if (open == null) {
            throw withoutInvocation(event, process, function);
        }
        Operation invoked = history.operation(open);
        if (!function.equals(invoked.function())) {
            throw problem(
                    positionOfFunction(event),
                    "expected :" + invoked.function() + ", which process " + process + " invoked, found :" + function);
        }
        Object key = event.content(RawEvent.KEY);
        if (key != null && !key.equals(invoked.key())) {
            throw problem(
                    event.position(RawEvent.KEY),
                    "expected the key of the invocation, " + EdnText.of(invoked.key()) + ", found " + EdnText.of(key));
        }
        event.setOperation(open);
        if (type.equals("fail")) {
            history.fail(open);
        } else if (type.equals("ok")) {
            answer(event, open, invoked);
        } else {
            history.otherEvent();
        }
    }

    private HistoryFormatException withoutInvocation(RawEvent event, long process, String function) {
        return problem(event.position(), "process " + process + " completes :" + function + " without an invocation");
    }

    private void answer(RawEvent event, int open, Operation invoked) {
        // Clojure does not distinguish a field that is absent from nil, so Jepsen leaves out the :value of a lock.
        if (!event.has(RawEvent.VALUE) && OBSERVING_FUNCTIONS.contains(invoked.function())) {
            throw problem(
                    event.position(),
                    "expected a :value in a :" + invoked.function() + " of :type :ok, as nil if it found nothing");
        }
        Object output = event.content(RawEvent.VALUE);
        refuseUnreadable(output, source);
        // Most answers repeat the argument; sharing one object halves the memory.
        history.ok(open, Objects.equals(output, invoked.input()) ? invoked.input() : output);
        objectTo(open, event.position(RawEvent.VALUE));
    }

    private static long positionOfFunction(RawEvent event) {
        return event.position(event.has(RawEvent.FUNCTION) ? RawEvent.FUNCTION : RawEvent.VALUE);
    }

    private void objectTo(int operation, long position) {
        if (model.isPresent()) {
            Optional<String> objection = model.get().objectionTo(history.operation(operation));
            if (objection.isPresent()) {
                throw problem(position, objection.get());
            }
        }
    }

    static void refuseUnreadable(Object value, ByteSource source) {
        if (value instanceof EdnScanner.Unreadable word) {
            throw source.problem(word.position(), word.problem());
        }
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                refuseUnreadable(list.get(i), source);
            }
        }
    }

    private HistoryFormatException problem(long position, String problem) {
        return source.problem(position, problem);
    }
}
