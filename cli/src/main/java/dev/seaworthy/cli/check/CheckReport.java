package dev.seaworthy.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyCount;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.IsolationResult;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.explain.AnomalySummary;
import dev.seaworthy.checker.explain.Explanation;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A verdict, formatted for humans and for programs.
 *
 * @param file what was judged
 * @param grounds what was read of it; empty if time or memory was over before
 * @param story the explanation of the verdict, if it is negative
 * @param millis how long deciding took
 */
public record CheckReport(
        Path file, Optional<CheckGrounds> grounds, Judgment judgment, VerdictExplanation story, long millis) {
    /** A copy of this report with the explanation. */
    CheckReport withStory(VerdictExplanation newStory) {
        return new CheckReport(file, grounds, judgment, newStory, millis);
    }

    /** That there is no verdict, as the file could not be dealt with in the time or memory there is. */
    static CheckReport tooMuch(Path file, String why) {
        CheckResult unknown =
                new CheckResult(Verdict.UNKNOWN, 0, "nothing", 0, Optional.empty(), Optional.empty(), Optional.of(why));
        Judgment none = new Judgment(unknown, IsolationLevel.STRICT_SERIALIZABLE, Optional.empty(), Optional.empty());
        return new CheckReport(file, Optional.empty(), none, VerdictExplanation.NONE, 0);
    }

    /** The verdict and its evidence. */
    public CheckResult result() {
        return judgment.result();
    }

    /** Empty if time or memory was over before the file was read. */
    public Optional<CheckInput> input() {
        return grounds.map(CheckGrounds::input);
    }

    /** The exit code of the process. */
    public int exitCode() {
        if (judgment.passes()) {
            return ExitCode.CLEAN;
        }
        return result().verdict() == Verdict.UNKNOWN ? ExitCode.UNKNOWN : ExitCode.FOUND;
    }

    private List<String> warnings() {
        return grounds.filter(it -> judgment.passes())
                .map(CheckGrounds::warnings)
                .orElse(List.of());
    }

    /** What the page says besides the explanation. */
    List<String> notes() {
        return Stream.of(
                        grounds.map(CheckGrounds::describe).stream().toList(), cautions(), story.remarks(), anomalies())
                .flatMap(List::stream)
                .toList();
    }

    private List<String> cautions() {
        return Stream.concat(
                        judgment.acceptedConditions().stream()
                                .map(it ->
                                        "Accepted by --accept-necessary, but not proven. Only this holds: " + it + '.'),
                        warnings().stream().map(it -> "Warning: " + it))
                .toList();
    }

    private List<String> anomalies() {
        Optional<Anomaly> shown = story.explanation().flatMap(Explanation::anomaly);
        return judgment.isolation()
                .map(it -> AnomalySummary.paragraphs(it, shown))
                .orElse(List.of());
    }

    /** The report as JSON. */
    public ObjectNode toJson() {
        CheckResult result = result();
        ObjectNode object = Json.object();
        object.put("file", file.toString());
        object.put("verdict", judgment.verdictName());
        object.put("operations", grounds.isPresent() ? result.operations() : null);
        object.put("model", input().map(read -> read.model().name()).orElse(null));
        object.put("algorithm", result.algorithm());
        object.put("millis", millis);
        if (result.conflict().isPresent()) {
            conflict(object.putObject("conflict"), result.conflict().get());
        } else {
            object.putNull("conflict");
        }
        object.<JsonNode>set(
                "explanation",
                story.explanation()
                        .map(explanation -> Json.parse(explanation.toJson()))
                        .orElse(JsonNodeFactory.instance.nullNode()));
        ArrayNode remarks = object.putArray("remarks");
        story.remarks().forEach(remarks::add);
        object.put("reason", result.reason().orElse(null));
        object.put("modelGuessed", input().map(CheckInput::isGuessed).orElse(null));
        object.put(
                "assumptions",
                input().flatMap(it -> Models.assumptionsOf(it.model())).orElse(null));
        ObjectNode outcomes = object.putObject("outcomes");
        grounds.ifPresent(it -> it.outcomes()
                .forEach((outcome, count) -> outcomes.put(outcome.name().toLowerCase(Locale.ROOT), count)));
        warnings().forEach(object.putArray("warnings")::add);
        object.put("acceptedConditions", judgment.acceptedConditions().orElse(null));
        judgment.isolation().ifPresent(it -> isolation(object, it));
        return object;
    }

    private static void isolation(ObjectNode object, IsolationResult isolation) {
        object.put("level", isolation.level().word());
        object.put("allKeysAnalyzed", isolation.isComplete());
        object.put(
                "strongestPossibleLevel",
                isolation
                        .strongestPossible()
                        .filter(it -> isolation.isComplete())
                        .map(IsolationLevel::word)
                        .orElse(null));
        ArrayNode anomalies = object.putArray("anomalies");
        for (AnomalyCount found : isolation.anomalies()) {
            ArrayNode operations = anomalies
                    .addObject()
                    .put("name", found.example().name())
                    .put("count", found.count())
                    .put("violates", found.violatedLevel().word())
                    .put("meaning", found.example().meaning().orElseThrow())
                    .put("sentence", found.example().sentence())
                    .putArray("operations");
            found.example().operations().forEach(it -> operations.add(it.index()));
        }
    }

    private void conflict(ObjectNode node, Conflict conflict) {
        Model<?> model = input().orElseThrow().model();
        node.put("partition", conflict.partition().toString());
        node.put("sentence", conflict.sentence());
        ArrayNode operations = node.putArray("operations");
        for (Operation operation : recorded(conflict)) {
            operations
                    .addObject()
                    .put("index", operation.index())
                    .put("process", operation.process())
                    .put("operation", model.describe(operation))
                    .put("outcome", operation.outcome().name())
                    .put("invocation", operation.invocation())
                    .put("completion", operation.isInfo() ? null : operation.completion());
        }
    }

    private List<Operation> recorded(Conflict conflict) {
        History history = input().orElseThrow().history();
        return conflict.operations().stream()
                .map(it -> history.operation(it.index()))
                .toList();
    }

    /** The verdict in one line, and its grounds in another. */
    public void printVerdict(PrintWriter out, AnsiStyle paint) {
        String verdict = judgment.verdictName().replace('_', ' ');
        out.print(result().isLinearizable() ? paint.green(verdict) : paint.red(verdict));
        input().ifPresent(read -> out.print(": " + NumberFormats.count(result().operations(), "operation") + " of "
                + (read.model().name().startsWith("unordered") ? "an " : "a ")
                + read.model().name() + ", decided by " + result().algorithm() + " in "
                + NumberFormats.count(millis) + " ms"));
        grounds.flatMap(CheckGrounds::gap)
                .filter(_ -> judgment.passes())
                .ifPresent(it -> out.print(", but " + TerminalEscaper.onOutput().line(it)));
        out.println();
        grounds.map(CheckGrounds::describe)
                .map(TerminalEscaper.onOutput()::line)
                .ifPresent(out::println);
    }

    /** What the verdict stands on, if it is not good, and what a pass leaves out. */
    public void printReasons(PrintWriter out) {
        TerminalEscaper shown = TerminalEscaper.onOutput();
        result().reason().map(shown::text).ifPresent(out::println);
        cautions().stream().map(shown::text).forEach(out::println);
        if (story.explanation().isPresent()) {
            out.println();
            out.print(shown.text(story.explanation().get().toText()));
        } else {
            result().conflict().ifPresent(conflict -> printConflict(out, shown, conflict));
        }
        story.remarks().stream().map(shown::text).forEach(out::println);
        for (String paragraph : anomalies()) {
            out.println();
            out.println(shown.text(paragraph));
        }
    }

    private void printConflict(PrintWriter out, TerminalEscaper shown, Conflict conflict) {
        out.println();
        out.println(shown.text(conflict.sentence()));
        out.println();
        out.println("  operation  process  from..to         what");
        for (Operation operation : recorded(conflict)) {
            String to = operation.isInfo() ? "?" : Long.toString(operation.completion());
            out.println(String.format(
                    Locale.ROOT,
                    "  %9s  %7d  %-15s  %s",
                    "#" + operation.index(),
                    operation.process(),
                    operation.invocation() + ".." + to,
                    shown.line(input().orElseThrow().model().describe(operation))));
        }
        out.println();
    }
}
