package dev.seaworthy.sim.report;

import dev.seaworthy.checker.explain.PageTemplate;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.story.Story;
import java.util.Locale;
import java.util.Optional;

/** Presents the verdict of a page as facts, in the same rows for every kind of failure. Stateless. */
final class VerdictFacts {

    private VerdictFacts() {}

    /** One sentence that names the actor, the action and the violated rule. Never an exception. */
    static String headline(Recording recording, RunFindings findings) {
        if (findings.violation().isEmpty()) {
            return "All properties held";
        }
        Violation violation = findings.violation().orElseThrow();
        FailureParts failure = FailureParts.of(recording, violation);
        if (violation.property().equals(CrashViolation.PROPERTY)) {
            String who = failure.place().isEmpty() ? "The run" : failure.place();
            String when = failure.step() == null ? "" : past(failure.step());
            return who + " crashed at " + Story.millis(violation.atNanos()) + " ms" + when + ": " + failure.rule();
        }
        if (!failure.rule().isEmpty()) {
            return failure.place() + " halted at " + Story.millis(violation.atNanos()) + " ms: " + failure.rule();
        }
        String story = Story.headline(violation);
        // Names such as n1 and c2 keep their small letter.
        boolean beginsWithName = story.length() > 1 && Character.isDigit(story.charAt(1));
        return beginsWithName || story.isEmpty()
                ? story
                : story.substring(0, 1).toUpperCase(Locale.ROOT) + story.substring(1);
    }

    /** The rows as HTML. */
    static String rows(Recording recording, RunFindings findings, Optional<HistoryConflict> conflict) {
        StringBuilder rows = new StringBuilder();
        findings.violation().ifPresent(violation -> broken(rows, recording, violation));
        conflict.ifPresent(found -> row(rows, "client history", PageTemplate.escape(found.sentence())));
        RunSubject subject = findings.subject();
        String bug = findings.bug() == null ? "" : ", engine with the zoo bug " + findings.bug();
        row(rows, "run", PageTemplate.escape(subject.name() + ", " + subject.cluster() + bug));
        subject.settings().forEach((name, words) -> row(rows, name, PageTemplate.escape(words)));
        return rows.toString();
    }

    private static void broken(StringBuilder rows, Recording recording, Violation violation) {
        FailureParts failure = FailureParts.of(recording, violation);
        String meaning = Glossary.of(violation.property());
        row(
                rows,
                "violated",
                "<b>" + PageTemplate.escape(violation.property()) + "</b>"
                        + PageTemplate.escape(meaning.isEmpty() ? "" : ": " + meaning));
        String who = failure.place().isEmpty() ? "" : "<b>" + failure.place() + "</b> ";
        row(rows, "where and when", who + "at " + Story.millis(violation.atNanos()) + " ms");
        if (failure.step() != null) {
            row(rows, "while processing", PageTemplate.escape(failure.step().what()));
        }
        if (failure.deed() != null && !failure.deed().equals(failure.step())) {
            row(rows, "last action", PageTemplate.escape(failure.deed().what()));
        }
        if (!failure.rule().isEmpty()) {
            row(rows, "problem", PageTemplate.escape(failure.rule()));
        }
        if (violation.property().equals(CrashViolation.PROPERTY)) {
            recording.events().stream()
                    .filter(event -> event.kind() == Recording.Kind.BROKEN)
                    .findFirst()
                    .ifPresent(seen -> row(rows, "reported just before", PageTemplate.escape(seen.what())));
        }
        if (!failure.evidence().isEmpty()
                && (!failure.rule().isEmpty() || !Story.headline(violation).equals(violation.story()))) {
            row(rows, "evidence", PageTemplate.escape(failure.evidence()));
        }
        if (!failure.thrown().isEmpty()) {
            row(rows, "exception", exception(failure));
        }
    }

    private static String exception(FailureParts failure) {
        StringBuilder shown = new StringBuilder("<details><summary>stack trace, engine methods first</summary><ol>");
        failure.frames()
                .forEach(frame -> shown.append("<li><code>")
                        .append(PageTemplate.escape(frame))
                        .append("</code></li>"));
        return shown.append("</ol><p><code>")
                .append(PageTemplate.escape(failure.thrown()))
                .append("</code></p></details>")
                .toString();
    }

    private static void row(StringBuilder rows, String name, String value) {
        rows.append("<div><dt>").append(name).append("</dt><dd>").append(value).append("</dd></div>\n");
    }

    /** The step in the past tense: what the node did with which message, and the other node. */
    private static String past(Recording.Event step) {
        RunEvent event = step.event();
        if (event instanceof MessageEvent.Received received) {
            return " when it received " + brief(received.message().content()) + " from "
                    + received.message().from().machine();
        }
        if (event instanceof MessageEvent.Ignored ignored) {
            return " when it ignored " + brief(ignored.message().content()) + " from "
                    + ignored.message().from().machine();
        }
        Packet message = event instanceof MessageEvent.Sent sent
                ? sent.message()
                : event instanceof MessageEvent.Held held ? held.message() : null;
        return message == null
                ? " at the step “" + brief(step.what()) + "”"
                : " when it tried to send " + brief(message.content()) + " to "
                        + message.to().machine();
    }

    private static String brief(String words) {
        int to = words.indexOf(", ");
        return to < 0 ? words : words.substring(0, to);
    }
}
