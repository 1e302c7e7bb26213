package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.RegisterAction.Kind;
import dev.seaworthy.checker.Shortened;
import dev.seaworthy.checker.anomaly.Words;
import dev.seaworthy.checker.consistency.ValueModels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Classifies the contradiction in a minimal sub-history and puts it into words. The named kinds are about values; any
 * other contradiction is described by where the attempted orders end.
 */
final class ContradictionFormatter<S> {
    private static final int LISTED_MAX = 3;
    private static final int STEPS_LISTED_MAX = 8;

    private final History history;
    private final List<Operation> partition;
    private final Model<S> model;
    private final SubHistory<S> least;
    private final List<Precedence> order;
    private final List<AttemptedOrder> attempts;
    /** The operations that certainly took effect, and those that may have. */
    private final List<Operation> certain = new ArrayList<>();

    private final List<Operation> optional = new ArrayList<>();
    private final List<Operation> related = new ArrayList<>();
    private Rule rule = Rule.NO_ORDER;
    private String sentence;

    ContradictionFormatter(
            History history,
            List<Operation> partition,
            Model<S> model,
            SubHistory<S> least,
            List<Precedence> order,
            List<AttemptedOrder> attempts) {
        this.history = history;
        this.partition = partition;
        this.model = model;
        this.least = least;
        this.order = order;
        this.attempts = attempts;
        for (Operation operation : least.operations()) {
            (operation.isInfo() ? optional : certain).add(history.operation(operation.index()));
        }
        boolean named =
                new Reductions<>(model).speaksOfValues(partition) && (explainSingle() || explainPair() || twoValues());
        if (!named && !fromNowhere()) {
            sentence = noOrder();
        }
    }

    Rule rule() {
        return rule;
    }

    String sentence() {
        return sentence;
    }

    List<Operation> related() {
        return related;
    }

    private boolean setResult(Rule named, String text) {
        rule = named;
        sentence = text;
        return true;
    }

    /** One operation that is impossible on its own. */
    private boolean explainSingle() {
        if (least.size() != 1) {
            return false;
        }
        Operation only = original(0);
        Object value = action(only).expected();
        if (value == null || !action(only).observes(value)) {
            return false;
        }
        List<Operation> authors = new ArrayList<>(partition);
        authors.removeIf(operation -> !action(operation).produces(value) || operation.index() == only.index());
        Optional<Operation> failed = FailedWrites.before(only, history, model).plainWriterOf(value, null);
        if (failed.isPresent() && (authors.isEmpty() || only.precedes(authors.get(0)))) {
            return failedWrite(only, failed.get());
        }
        if (authors.isEmpty()) {
            return setResult(
                    Rule.NEVER_WRITTEN,
                    describe(only) + " is impossible: " + Shortened.value(value) + " was never written, and initially "
                            + model.describeState(model.initial()) + '.' + lookAlike(value));
        }
        Operation first = authors.get(0);
        if (!only.precedes(first)) {
            return false;
        }
        related.add(first);
        return setResult(
                Rule.SEEN_BEFORE_WRITTEN,
                describe(only) + " is impossible: it completed before any write of " + Shortened.value(value)
                        + " was invoked. The first such write was " + describe(first) + '.');
    }

    private boolean failedWrite(Operation observer, Operation failed) {
        related.add(history.operation(failed.index()));
        return setResult(
                Rule.FAILED_WRITE_SEEN,
                describe(observer) + " saw the effect of " + describe(failed) + ", which is recorded as failed."
                        + Words.failedAdvice(failed));
    }

    /** Points out a value that was written and differs only in its type, as 1 and "1" do. */
    private String lookAlike(Object value) {
        for (Operation operation : partition) {
            Object written = action(operation).value();
            if (written != null && written.toString().equals(value.toString())) {
                return " But " + describe(operation) + " wrote " + Shortened.value(written)
                        + ", a value of another type.";
            }
        }
        return "";
    }

    /** One operation that saw something that no operation can have caused, for any model. */
    private boolean fromNowhere() {
        if (least.size() != 1) {
            return false;
        }
        Operation only = original(0);
        List<Operation> before = new ArrayList<>(partition);
        before.removeIf(only::precedes);
        if (model.fromNowhere(before).isEmpty()) {
            return false;
        }
        // Later answers may have results from nowhere, too.
        before.replaceAll(it -> it.completion() > only.completion() ? SubHistory.withUnknownOutcome(it) : it);
        Optional<Operation> failed = FailedWrites.before(only, history, model).originFor(before);
        return failed.isPresent()
                ? failedWrite(only, failed.get())
                : setResult(
                        Rule.NEVER_WRITTEN,
                        describe(only) + " is impossible: no operation that was invoked before it completed can have"
                                + " produced this result, and initially " + model.describeState(model.initial()) + '.');
    }

    /** Two operations that exclude each other. */
    private boolean explainPair() {
        if (certain.size() != 2) {
            return false;
        }
        Operation first = certain.get(0);
        Operation second = certain.get(1);
        boolean bothExchange =
                action(first).kind() == Kind.REPLACE && action(second).kind() == Kind.REPLACE;
        if (bothExchange && action(first).expected().equals(action(second).expected())) {
            Object value = action(first).expected();
            String source = source(value, second);
            return setResult(
                    Rule.TAKEN_TWICE,
                    describe(first) + " and " + describe(second) + " both replaced " + Shortened.value(value)
                            + ". After the first of them, whichever it was, no operation could set the value back to "
                            + Shortened.value(value) + " before the second." + source + whetherOrNot());
        }
        Optional<Precedence> between = order.stream()
                .filter(o -> certain.contains(o.before()) && certain.contains(o.after()))
                .findFirst();
        if (between.isEmpty()) {
            return twoReads(first, second);
        }
        Operation before = between.get().before();
        Operation after = between.get().after();
        Object value = action(after).expected();
        if (value == null || !action(after).observes(value) || action(before).produces(value)) {
            return false;
        }
        if (action(before).kind() == Kind.READ) {
            return wentBack(before, after);
        }
        if (action(before).value() == null) {
            return false;
        }
        return setResult(
                Rule.STALE_READ,
                describe(after) + " saw the stale value " + Shortened.value(value) + ": " + describe(before)
                        + " had already completed, and no operation could set the value back to "
                        + Shortened.value(value)
                        + " in between." + source(value, after) + whetherOrNot());
    }

    /**
     * Two reads that saw different values, with nothing that could change one value to the other, whichever came first.
     */
    private boolean twoReads(Operation first, Operation second) {
        if (action(first).kind() != Kind.READ || action(second).kind() != Kind.READ) {
            return false;
        }
        if (first.precedes(second) || second.precedes(first)) {
            return first.precedes(second) ? wentBack(first, second) : wentBack(second, first);
        }
        return setResult(
                Rule.TWO_AT_ONCE,
                describe(first) + " saw " + Shortened.value(action(first).expected()) + " and " + describe(second)
                        + " saw "
                        + Shortened.value(action(second).expected())
                        + ", but no operation could change the value from one to the other in between."
                        + whetherOrNot());
    }

    private boolean wentBack(Operation before, Operation after) {
        Object value = action(after).expected();
        return setResult(
                Rule.WENT_BACK,
                describe(before) + " saw " + Shortened.value(action(before).expected()) + ". After it had completed, "
                        + describe(after) + " saw " + Shortened.value(value)
                        + ", but no operation could set the value to "
                        + Shortened.value(value) + " in between." + source(value, after) + whetherOrNot());
    }

    private String whetherOrNot() {
        if (optional.isEmpty()) {
            return "";
        }
        List<String> names = new ArrayList<>();
        for (Operation operation : optional.subList(0, Math.min(LISTED_MAX, optional.size()))) {
            names.add("#" + operation.index() + ' ' + Shortened.of(model.describe(operation)));
        }
        int others = optional.size() - names.size();
        return " This remains true wherever " + String.join(", ", names)
                + (others > 0 ? " and " + others + " more" : "") + (optional.size() == 1 ? " is" : " are")
                + " placed in the order.";
    }

    /** Names the latest operation that can have left an observed value, if there is one. */
    private String source(Object value, Operation observer) {
        Operation last = null;
        for (Operation operation : partition) {
            boolean mayBeSeen = operation.index() != observer.index() && !observer.precedes(operation);
            if (mayBeSeen && action(operation).produces(value) && !isCulprit(operation)) {
                last = operation;
            }
        }

        Optional<Operation> failed =
                FailedWrites.before(observer, history, model).plainWriterOf(value, last);
        if (failed.isPresent()) {
            related.add(history.operation(failed.get().index()));
            return " " + describe(failed.get()) + " would explain that." + Words.failedAdvice(failed.get());
        }
        if (last != null) {
            related.add(last);
            return " The last operation that set it to " + Shortened.value(value) + " was " + describe(last) + '.';
        }
        return value.equals(model.initial()) ? " Initially, " + model.describeState(model.initial()) + '.' : "";
    }

    private boolean isCulprit(Operation operation) {
        return least.operations().stream().anyMatch(other -> other.index() == operation.index());
    }

    /** One value must be current from one moment to another, and a second value at some time in between. */
    private boolean twoValues() {
        LinkedHashSet<Object> values = new LinkedHashSet<>();
        for (int i = 0; i < least.size(); i++) {
            RegisterAction action = action(original(i));
            if (action.kind() != Kind.READ && action.kind() != Kind.WRITE) {
                return false;
            }
            values.add(action.kind() == Kind.READ ? action.expected() : action.value());
        }
        if (values.size() != 2 || least.start() != InitialCondition.Kind.INITIAL || values.contains(model.initial())) {
            return false;
        }
        List<Object> both = new ArrayList<>(values);
        return twoValues(new ValueLifetime(both.get(0)), new ValueLifetime(both.get(1)))
                || twoValues(new ValueLifetime(both.get(1)), new ValueLifetime(both.get(0)));
    }

    private boolean twoValues(ValueLifetime outer, ValueLifetime inner) {
        boolean bothWrittenOnce = outer.writes == 1 && inner.writes == 1;
        if (!bothWrittenOnce || !outer.isForward() || !inner.liesWithin(outer)) {
            return false;
        }
        String first = "the completion of " + describe(outer.first);
        String last = "the invocation of " + describe(outer.last);
        String between = inner.isForward()
                ? "from the completion of " + describe(inner.first) + " until the invocation of " + describe(inner.last)
                : "at some moment in between, when " + describe(inner.first) + " took effect";
        return setResult(
                Rule.TWO_AT_ONCE,
                "The value " + Shortened.value(outer.value)
                        + " was written only once, so it must have been current from " + first
                        + " until " + last + ". But " + Shortened.value(inner.value) + " must also have been current "
                        + between + ". Only one value can be current at a time.");
    }

    /**
     * The time during which a value must be current: from its first completion to its last invocation, if they are in
     * that order.
     */
    private final class ValueLifetime {
        final Object value;
        Operation first;
        Operation last;
        int writes;

        ValueLifetime(Object value) {
            this.value = value;
            for (int i = 0; i < least.size(); i++) {
                Operation operation = least.operations().get(i);
                boolean isWrite = action(original(i)).produces(value);
                if (isWrite || action(original(i)).observes(value)) {
                    writes += isWrite ? 1 : 0;
                    first = first == null || operation.completion() < first.completion() ? operation : first;
                    last = last == null || operation.invocation() > last.invocation() ? operation : last;
                }
            }
        }

        boolean isForward() {
            return first.completion() < last.invocation();
        }

        /** Whether this value must be current at some moment at which the other must be, too. */
        boolean liesWithin(ValueLifetime other) {
            long from = Math.min(first.completion(), last.invocation());
            long to = Math.max(first.completion(), last.invocation());
            return isForward()
                    ? from < other.last.invocation() && other.first.completion() < to
                    : from > other.first.completion() && to < other.last.invocation();
        }
    }

    /** Describes where the attempted orders end, for the operation that does not fit in the longest of them. */
    private String noOrder() {
        if (attempts.isEmpty()) {
            return "No order of these " + least.size() + " operations explains their results.";
        }
        Operation stuck = attempts.get(0).stuck();
        LinkedHashMap<String, String> ends = new LinkedHashMap<>();
        String other = "";
        for (AttemptedOrder attempt : attempts) {
            if (attempt.stuck().equals(stuck)) {
                ends.putIfAbsent(attempt.end(), attempt.end() + after(attempt));
            } else if (other.isEmpty()) {
                other = " Other orders fail earlier; for example, " + describe(attempt.stuck()) + " does not fit when "
                        + attempt.end() + after(attempt) + '.';
            }
        }
        List<String> descriptions = new ArrayList<>(ends.values());
        String states = String.join(", or ", descriptions.subList(0, Math.min(LISTED_MAX, descriptions.size())));
        return describe(stuck) + " does not fit into any order: when it would have to take effect, " + states
                + (descriptions.size() > LISTED_MAX ? ", or the state is another one that does not fit." : ".") + other
                + (attempts.getFirst().steps().isEmpty() ? lastChangeBefore(stuck) : "");
    }

    /** The contradiction begins with a state that earlier operations have left, and does not list those. */
    private String lastChangeBefore(Operation stuck) {
        return partition.stream()
                .filter(it -> it.isOk() && !model.isReadOnly(it) && it.completion() < stuck.invocation())
                .max(Comparator.comparingLong(Operation::completion))
                .map(it -> " The last change that completed before it was " + describe(it) + '.')
                .orElse("");
    }

    private static String after(AttemptedOrder attempt) {
        List<String> steps = new ArrayList<>();
        attempt.steps().forEach(step -> steps.add("#" + step.operation().index()));
        int left = Math.max(0, steps.size() - STEPS_LISTED_MAX);
        String last = String.join(", ", steps.subList(left, steps.size()));
        return steps.isEmpty() ? "" : " (after " + (left > 0 ? "…, " : "") + last + ')';
    }

    private Operation original(int position) {
        return history.operation(least.operations().get(position).index());
    }

    private static RegisterAction action(Operation operation) {
        return ValueModels.actionOf(operation);
    }

    private String describe(Operation operation) {
        Operation original = history.operation(operation.index());
        return "#" + original.index() + ' ' + Shortened.of(model.describe(original)) + " by process "
                + original.process();
    }
}
