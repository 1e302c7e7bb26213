package dev.seaworthy.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.checker.CheckResult;
import dev.seaworthy.checker.Conflict;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.explain.HtmlPage;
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

/**
 * A verdict, formatted for humans and for programs.
 *
 * @param file what was judged
 * @param input what was read of it; empty if time or memory was over before
 * @param result the verdict
 * @param isSerializability whether it disregards real time
 * @param story the explanation of the verdict, if it is negative
 * @param millis how long deciding took
 */
public record CheckReport(
        Path file,
        Optional<CheckInput> input,
        CheckResult result,
        boolean isSerializability,
        VerdictExplanation story,
        long millis) {
    /** A verdict on the input, without an explanation yet. */
    static CheckReport of(CheckInput input, CheckResult result, boolean isSerializability, long millis) {
        return new CheckReport(
                input.file(), Optional.of(input), result, isSerializability, VerdictExplanation.NONE, millis);
    }

    /** A copy of this report with the explanation. */
    CheckReport withStory(VerdictExplanation newStory) {
        return new CheckReport(file, input, result, isSerializability, newStory, millis);
    }

    /** That there is no verdict, as the file could not be dealt with in the time or memory there is. */
    static CheckReport tooMuch(Path file, String why) {
        CheckResult unknown =
                new CheckResult(Verdict.UNKNOWN, 0, "nothing", 0, Optional.empty(), Optional.empty(), Optional.of(why));
        return new CheckReport(file, Optional.empty(), unknown, false, VerdictExplanation.NONE, 0);
    }

    /** The exit code of the process. */
    public int exitCode() {
        return switch (result.verdict()) {
            case LINEARIZABLE -> ExitCode.CLEAN;
            case NOT_LINEARIZABLE -> ExitCode.FOUND;
            case UNKNOWN -> ExitCode.UNKNOWN;
        };
    }

    /** The report as JSON. */
    public ObjectNode toJson() {
        ObjectNode object = Json.object();
        object.put("file", file.toString());
        object.put("verdict", HtmlPage.verdictName(result, isSerializability));
        object.put("operations", input.isPresent() ? result.operations() : null);
        object.put("model", input.map(read -> read.model().name()).orElse(null));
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
        return object;
    }

    private void conflict(ObjectNode node, Conflict conflict) {
        Model<?> model = input.orElseThrow().model();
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
        History history = input.orElseThrow().history();
        return conflict.operations().stream()
                .map(it -> history.operation(it.index()))
                .toList();
    }

    /** The verdict in one line. */
    public void printVerdict(PrintWriter out, AnsiStyle paint) {
        String verdict = HtmlPage.verdictName(result, isSerializability).replace('_', ' ');
        out.print(result.verdict() == Verdict.LINEARIZABLE ? paint.green(verdict) : paint.red(verdict));
        input.ifPresent(read -> out.print(": " + NumberFormats.count(result.operations(), "operation") + " of a "
                + read.model().name() + ", decided by " + result.algorithm() + " in " + NumberFormats.count(millis)
                + " ms"));
        out.println();
    }

    /** What the verdict stands on, if it is not good. */
    public void printReasons(PrintWriter out) {
        TerminalEscaper shown = TerminalEscaper.onOutput();
        result.reason().map(shown::text).ifPresent(out::println);
        if (story.explanation().isPresent()) {
            out.println();
            out.print(shown.text(story.explanation().get().toText()));
        } else {
            result.conflict().ifPresent(conflict -> printConflict(out, shown, conflict));
        }
        story.remarks().stream().map(shown::text).forEach(out::println);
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
                    shown.line(input.orElseThrow().model().describe(operation))));
        }
        out.println();
    }
}
