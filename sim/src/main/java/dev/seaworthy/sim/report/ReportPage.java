package dev.seaworthy.sim.report;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.explain.PageTemplate;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.event.RunEnded;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.Trigger;
import dev.seaworthy.sim.shrink.FaultNecessity;
import dev.seaworthy.sim.story.Evidence;
import dev.seaworthy.sim.story.RecentCalls;
import dev.seaworthy.sim.story.Story;
import dev.seaworthy.sim.story.TracedRun;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders a run as one self-contained HTML file. The verdict, the story and the faults are plain text; scripts draw the
 * rest from data in the same file. The file also contains the scenario, so that it can be replayed.
 */
public final class ReportPage {
    private static final String SCENARIO = "<script type=\"application/json\" id=\"scenario\">";
    private static final String END = "</script>";
    private static final List<String> SCRIPTS = List.of("model.js", "layout.js", "diagram.js", "panels.js", "page.js");

    private ReportPage() {}

    /** The page of a run of the key-value store. */
    public static String of(Recording recording, RunFindings findings) {
        return of(recording, findings, Models.keyValue());
    }

    /**
     * The page of a run.
     *
     * @param model the model that judges the answers to clients
     */
    public static String of(Recording recording, RunFindings findings, Model<?> model) {
        return of(recording, findings, model, false);
    }

    /** The page of a run of a user's state machine, which lists the last calls before the steps of the protocol. */
    public static String withCallsFirst(Recording recording, RunFindings findings, Model<?> model) {
        return of(recording, findings, model, true);
    }

    private static String of(Recording recording, RunFindings findings, Model<?> model, boolean listsCalls) {
        Optional<HistoryConflict> conflict =
                findings.violation().isPresent() ? HistoryConflict.in(recording, model) : Optional.empty();
        return page(recording, conflict, timed(recording, findings), listsCalls);
    }

    /** Sets the time of a crash, which the run does not know, to that of the last event. */
    private static RunFindings timed(Recording recording, RunFindings findings) {
        Violation violation = findings.violation().orElse(null);
        List<Recording.Event> events = recording.events();
        if (violation == null || violation.atNanos() > 0 || events.isEmpty()) {
            return findings;
        }
        long atNanos = events.get(events.size() - 1).atNanos();
        return new RunFindings(
                findings.subject(),
                Optional.of(new Violation(violation.violated(), atNanos)),
                findings.command(),
                findings.bug(),
                findings.needs(),
                findings.taken());
    }

    private static String page(
            Recording recording, Optional<HistoryConflict> conflict, RunFindings findings, boolean listsCalls) {
        TracedRun run = new TracedRun(findings.violation(), recording.run());
        List<Story.Step> steps = Story.steps(run);
        String style = PageTemplate.resource(ReportPage.class, "report.css");
        StringBuilder script = new StringBuilder();
        SCRIPTS.forEach(name -> script.append(PageTemplate.resource(ReportPage.class, name)));
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put("title", PageTemplate.escape(title(findings)));
        parts.put(
                "broken",
                PageTemplate.escape(findings.violation().map(ReportPage::broken).orElse("")));
        parts.put("verdict", verdict(findings, recording));
        parts.put("headline", PageTemplate.escape(VerdictFacts.headline(recording, findings)));
        parts.put("facts", VerdictFacts.rows(recording, findings, conflict));
        parts.put("calls", calls(listsCalls ? RecentCalls.of(run) : List.of()));
        parts.put("evidence", evidence(Evidence.of(run)));
        parts.put("story", story(steps, findings));
        parts.put("faults", faults(findings));
        parts.put("taken", removedFaults(findings));
        parts.put("command", PageTemplate.escape(findings.command()));
        parts.put(
                "figures",
                PageTemplate.escape(recording
                        .figures()
                        .map(figures -> figures(figures, recording.events().size()))
                        .orElse("The run crashed after " + recording.events().size() + " events.")));
        parts.put(
                "messageKinds",
                Arrays.stream(MessageKind.values())
                        .map(MessageKind::legendEntry)
                        .collect(Collectors.joining()));
        parts.put("style", style);
        parts.put("styleHash", PageTemplate.hash(style));
        parts.put("script", script.toString());
        parts.put("scriptHash", PageTemplate.hash(script.toString()));
        parts.put(
                "scenario", SCENARIO + '\n' + escapeForScript(findings.subject().json()) + END);
        parts.put("data", ReportData.of(recording, findings, steps, conflict));
        return PageTemplate.fill(PageTemplate.resource(ReportPage.class, "report.html"), parts);
    }

    /** The scenario JSON in a page that this class rendered; empty if the text is not such a page. */
    public static Optional<String> scenarioIn(String text) {
        int begin = text.indexOf(SCENARIO);
        int end = begin < 0 ? -1 : text.indexOf(END, begin);
        return end < 0 ? Optional.empty() : Optional.of(text.substring(begin + SCENARIO.length(), end));
    }

    /** Escapes JSON for use in a script element. */
    private static String escapeForScript(String json) {
        return json.replace("<", "\\u003c").replace(">", "\\u003e").replace("&", "\\u0026");
    }

    private static String title(RunFindings findings) {
        return findings.violation().map(Violation::property).orElse("No violation") + " · "
                + findings.subject().name();
    }

    private static String verdict(RunFindings findings, Recording recording) {
        String name = findings.violation()
                .map(violation -> "<b>VIOLATION</b> of <b>" + PageTemplate.escape(violation.property()) + "</b> at "
                        + Story.millis(violation.atNanos()) + " ms")
                .orElse("<b class=\"good\">NO VIOLATION</b>");
        String hash =
                recording.figures().map(figures -> " · hash " + figures.hash()).orElse("");
        return name + PageTemplate.escape(" · " + findings.subject().name() + hash);
    }

    private static String broken(Violation violation) {
        return violation.property().equals(CrashViolation.PROPERTY)
                ? "the run crashed"
                : violation.property() + " is violated";
    }

    private static String calls(List<String> calls) {
        return calls.isEmpty()
                ? ""
                : calls.stream()
                        .map(call -> "<li>" + PageTemplate.escape(call) + "</li>\n")
                        .collect(Collectors.joining(
                                "",
                                "<section class=\"calls\" aria-label=\"The last calls\"><h2>The last calls</h2><ul>\n",
                                "</ul></section>\n"));
    }

    private static String evidence(List<Evidence> sections) {
        return sections.stream()
                .map(it -> "<details class=\"evidence\"" + (it.isOpen() ? " open" : "") + "><summary>"
                        + PageTemplate.escape(it.title()) + "</summary><pre>"
                        + PageTemplate.escape(String.join("\n", it.lines())) + "</pre></details>\n")
                .collect(Collectors.joining());
    }

    private static String story(List<Story.Step> steps, RunFindings findings) {
        StringBuilder list = new StringBuilder();
        for (int i = 0; i < steps.size(); i++) {
            list.append(step(i, steps.get(i).atNanos(), steps.get(i).words(), ""));
        }
        findings.violation()
                .ifPresent(violation ->
                        list.append(step(steps.size(), violation.atNanos(), broken(violation), " class=\"broken\"")));
        return list.toString();
    }

    private static String step(int number, long atNanos, String words, String attributes) {
        return "<li" + attributes + "><button type=\"button\" data-step=\"" + number + "\"><span>"
                + Story.millis(atNanos) + " ms</span> " + PageTemplate.escape(words) + "</button></li>\n";
    }

    private static String faults(RunFindings findings) {
        StringBuilder rows = new StringBuilder();
        List<Fault> faults = findings.subject().faults();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            String need = i < findings.needs().size() ? words(findings.needs().get(i)) : "";
            String name =
                    PageTemplate.escape(ReportData.name(fault) + (fault.node() == 0 ? "" : " of n" + fault.node()));
            String cells = String.join("</td><td>", name, Glossary.of(fault.kind()), PageTemplate.escape(when(fault)));
            rows.append(String.format(
                    Locale.ROOT,
                    "<tr data-fault=\"%1$d\"><td>f%1$d</td><td>%2$s</td><td>%3$s ms</td>"
                            + "<td class=\"struck\"></td><td>%4$s</td></tr>\n",
                    fault.id(),
                    cells,
                    Story.millis(fault.forNanos()),
                    need));
        }
        return rows.toString();
    }

    /** The faults that shrinking removed, collapsed because they had no part in the failure. */
    private static String removedFaults(RunFindings findings) {
        List<String> all = findings.taken();
        if (all.isEmpty()) {
            return "";
        }
        StringBuilder list = new StringBuilder("<details class=\"gone\"><summary>")
                .append(all.size())
                .append(all.size() == 1 ? " fault was" : " faults were")
                .append(" not needed and had been removed</summary><ul>\n");
        all.forEach(removedFaults ->
                list.append("<li>").append(PageTemplate.escape(removedFaults)).append("</li>\n"));
        return list.append("</ul></details>\n").toString();
    }

    /** Describes a fault that shrinking removed. */
    public static String describe(Fault fault) {
        return "f" + fault.id() + " " + ReportData.name(fault) + ", " + when(fault);
    }

    private static String when(Fault fault) {
        Trigger trigger = fault.trigger();
        if (trigger == null) {
            return "at " + Story.millis(fault.atNanos()) + " ms";
        }
        String event = Sentence.spaced(trigger.event());
        return (trigger.delayNanos() == 0 ? "" : Story.millis(trigger.delayNanos()) + " ms after ") + "“" + event
                + "” on "
                + (trigger.node() == 0 ? "any node" : "n" + trigger.node())
                + (trigger.nth() == 1 ? "" : ", occurrence " + trigger.nth());
    }

    private static String words(FaultNecessity necessity) {
        return switch (necessity) {
            case NEEDED -> "<b>yes</b>";
            case CHANGES_THE_FAILURE -> "<b>yes</b>: without it, the run fails differently";
            case NOT_NEEDED -> "no";
        };
    }

    private static String figures(RunEnded figures, int recorded) {
        return String.format(
                Locale.ROOT,
                "This page shows %,d events from %,d simulator steps (frames, timers, syncs, requests) in %s ms of"
                        + " virtual time. Elections: %,d. Commits: %,d. Client operations checked: %s.",
                recorded,
                figures.events(),
                Story.millis(figures.virtualNanos()),
                figures.elections(),
                figures.commits(),
                figures.operations() == 0
                        ? "none"
                        : String.format(
                                Locale.ROOT,
                                "%,d, of which %,d have an unknown outcome",
                                figures.operations(),
                                figures.unknown()));
    }
}
