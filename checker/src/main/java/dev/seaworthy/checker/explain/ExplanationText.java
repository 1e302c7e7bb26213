package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.Dependency;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Shortened;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes an explanation as lines of text. */
final class ExplanationText {
    /** The number of rows shown; more would not be read. The JSON has all of them. */
    static final int ROWS_MAX = 100;

    private static final String FORMAT = "  %10s  %7s  %-28s  %s%n";

    private ExplanationText() {}

    static String of(Explanation explanation) {
        StringBuilder text = new StringBuilder();
        text.append(explanation.title());
        placeOf(explanation).ifPresent(place -> text.append(" on ").append(place));
        text.append('\n').append(sentence(explanation)).append("\n\n");
        text.append(row("operation", "process", "from..to", "what"));
        List<Culprit> culprits = explanation.operations();
        for (Culprit culprit : culprits.subList(0, Math.min(ROWS_MAX, culprits.size()))) {
            text.append(row(culprit.operation(), describe(culprit)));
        }
        text.append(culprits.size() > ROWS_MAX ? "  and " + (culprits.size() - ROWS_MAX) + " more\n\n" : "\n");
        notes(explanation).forEach(note -> text.append(note).append('\n'));
        return text.toString();
    }

    /** The partition in words; empty if there is only one. Some models have one for each value. */
    static Optional<String> placeOf(Explanation explanation) {
        Object partition = explanation.partition();
        boolean isKey = explanation.operations().stream()
                .anyMatch(it -> partition.equals(it.operation().key()));
        return partition.equals("") ? Optional.empty() : Optional.of((isKey ? "key " : "") + partition);
    }

    static String sentence(Explanation explanation) {
        return explanation.anomaly().map(ExplanationText::sentence).orElse(explanation.sentence());
    }

    /** A cycle has one line for each dependency. */
    static String sentence(Anomaly anomaly) {
        List<Dependency> cycle = anomaly.cycle();
        StringBuilder lines = new StringBuilder(
                cycle.isEmpty() ? anomaly.sentence() : "Each operation must precede the next, in a cycle:");
        for (Dependency step : cycle.subList(0, Math.min(ROWS_MAX, cycle.size()))) {
            lines.append("\n  #" + step.before().index() + " → #" + step.after().index() + " ("
                    + step.kind().word() + "): " + step.reason() + '.');
        }
        return lines + (cycle.size() > ROWS_MAX ? "\n  and " + (cycle.size() - ROWS_MAX) + " more" : "");
    }

    /** The operation in words, and a note if the contradiction does not depend on its completion. */
    static String describe(Culprit culprit) {
        boolean needsDetail = culprit.isOptional() && !culprit.operation().isInfo();
        return Shortened.of(culprit.description()) + (needsDetail ? " (even if its outcome were unknown)" : "");
    }

    private static String row(Operation operation, String describe) {
        String to = operation.isInfo() ? "?" : Long.toString(operation.completion());
        return row(
                "#" + operation.index(),
                Long.toString(operation.process()),
                operation.invocation() + ".." + to,
                describe);
    }

    private static String row(String index, String process, String times, String describe) {
        return String.format(Locale.ROOT, FORMAT.replace("%n", "\n"), index, process, times, describe);
    }

    /** Additional remarks, one sentence each. */
    static List<String> notes(Explanation explanation) {
        List<String> notes = new ArrayList<>();
        explanation.anomaly().ifPresent(it -> it.meaning().ifPresent(meaning -> notes.add(it.name() + ": " + meaning)));
        if (!explanation.order().isEmpty()) {
            List<String> pairs = new ArrayList<>();
            explanation
                    .order()
                    .forEach(o -> pairs.add("#" + o.before().index() + " completed before #"
                            + o.after().index() + " was invoked"));
            notes.add("Every order must respect this: " + String.join("; ", pairs) + '.');
        }
        if (explanation.anomaly().isEmpty()) {
            notes.add(start(explanation.start()));
        }
        Scope scope = explanation.scope();
        String last = "#" + explanation.prefix().last().index();
        if (scope.hasRealTime()) {
            notes.add(
                    explanation.prefix().isShortest() && scope.isEarliest()
                            ? "The history stops being linearizable when " + last + " completes."
                            : "The history is not linearizable up to the completion of " + last
                                    + ". It may stop being linearizable even earlier.");
        }
        if (scope.failing() > 1) {
            notes.add((scope.isEarliest() ? "" : "At least ") + scope.failing() + " of the " + scope.partitions()
                    + " partitions have a violation.");
        }
        if (explanation.anomaly().isEmpty()) {
            notes.add(explanation
                    .stoppedEarly()
                    .map(why -> "There may be a smaller contradiction: " + why + '.')
                    .orElse("None of these operations can be left out, except a write that only explains a value."));
        }
        return notes;
    }

    private static String start(InitialCondition start) {
        return switch (start.kind()) {
            case ANY -> "This is a contradiction whatever the state was before these operations.";
            case SOME ->
                "Earlier operations can only have left one of these states: " + String.join("; ", start.states()) + '.';
            default -> "This is a contradiction because, initially, " + String.join("; ", start.states()) + '.';
        };
    }
}
