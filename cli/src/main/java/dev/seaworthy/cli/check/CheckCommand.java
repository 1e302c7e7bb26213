package dev.seaworthy.cli.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.IsolationLevel;
import dev.seaworthy.checker.Verdict;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.DurationConverter;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.TerminalEscaper;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy check}: says whether recorded histories are linearizable, and if not, why. */
@Command(
        name = "check",
        description =
                "Decide whether a recorded history is linearizable, or has an isolation level. If not, show which "
                        + "operations conflict.",
        footer = "0 linearizable, 1 not linearizable, 2 bad usage or unreadable file, 3 unknown: "
                + "time, memory or budget ran out, or no operation succeeded. With several files, the first of 2, "
                + "1, 3 and 0 that applies to any of them.")
public final class CheckCommand implements Callable<Integer> {
    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Histories: Jepsen's EDN, the same as JSON, Jepsen's logs, or logs of Porcupine's "
                    + "key-value test, also compressed with gzip. The format is detected from the content.")
    private List<Path> files;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "register, cas-register, versioned-register, kv, multi-register, rw-register, list-append, "
                    + "mutex, counter, bank, fifo-queue, unordered-queue, set, unique-ids, or the full name "
                    + "of your own Model class; default: guessed from the operations.")
    private String modelName;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "The initial value of each register, key or counter, or the balances of a bank, in EDN.")
    private String initial;

    @Option(
            names = "--serializable",
            description = "Disregard real time: check transactions for serializability instead of strict "
                    + "serializability.")
    private boolean serializable;

    @Option(
            names = "--isolation",
            paramLabel = "LEVEL",
            description = "For list-append and register transactions: read-committed, snapshot-isolation, "
                    + "serializable, strong-session-serializable, or strict-serializable (default).")
    private String isolation;

    @Option(names = "--no-overdraft", description = "In a bank, a read of a negative balance is a violation.")
    private boolean forbidsOverdrafts;

    @Option(
            names = "--require-coverage",
            description = "The verdict is unknown instead of a pass if some function never succeeded, or fewer "
                    + "than 5%% of the operations did.")
    private boolean requiresCoverage;

    @Option(
            names = "--accept-no-success",
            description = "Pass a history in which no operation has succeeded. By default, its verdict is unknown.")
    private boolean acceptsNoSuccess;

    @Option(
            names = "--accept-necessary",
            description = "Exit with 0 if the verdict is unknown, but the model's necessary conditions hold. "
                    + "That is no proof.")
    private boolean acceptsNecessary;

    @Option(
            names = "--checker",
            paramLabel = "CHECKER",
            description = "auto (default): the cheapest that suffices; near-linear: zones, for written values "
                    + "that identify their writes; search or wing-gong-lowe: just-in-time linearization; "
                    + "knossos, knossos-linear, knossos-wgl: Knossos, in a separate JVM.")
    private String checkerName = CheckerChoice.AUTO;

    @Option(
            names = "--budget",
            paramLabel = "N",
            description = "Number of configurations that a search may enter before the verdict is unknown; "
                    + "default: 20,000,000.")
    private Long budget;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = MemoryConverter.class,
            description = "Memory for the decision, in addition to the history, as in 512m; default: half of "
                    + "the heap that the history leaves.")
    private Long memory;

    @Option(
            names = "--time",
            paramLabel = "60s",
            converter = DurationConverter.class,
            description = "Time limit per file, including reading and explaining. Without a verdict by then, "
                    + "the result is unknown; default: no limit; 2m for Knossos.")
    private Duration time;

    @Option(
            names = "--classpath",
            paramLabel = "PATH",
            description = "Where to find your model, or Clojure and Knossos, if not on SEAWORTHY_CLASSPATH.")
    private String classPath = "";

    @Option(
            names = "--html",
            paramLabel = "PAGE.html",
            description = "Write the verdict and the explanation of a bad history as one HTML file. For a "
                    + "single history only.")
    private Path html;

    @Option(names = "--json", description = "Print one JSON object and nothing else.")
    private boolean json;

    public CheckCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() {
        refuseBadOptions();
        HistoryCheck check = asked();
        try {
            return checkAll(check);
        } catch (BadInputException bad) {
            throw bad;
        } catch (RuntimeException thrown) {
            // Reports ask the model to describe operations, too.
            throw check.model()
                    .own()
                    .<RuntimeException>map(it -> ModelLoader.failureOf(it, thrown))
                    .orElse(thrown);
        }
    }

    private int checkAll(HistoryCheck check) {
        List<CheckReport> reports = new ArrayList<>();
        boolean unreadable = false;
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        for (Path file : files) {
            try {
                CheckReport report = check.of(file, this::printVerdict);
                reports.add(report);
                if (html != null) {
                    CheckPage.write(html, report);
                }
                if (!json) {
                    report.printReasons(out);
                }
            } catch (BadInputException bad) {
                if (files.size() == 1) {
                    throw bad;
                }
                err.println(spec.qualifiedName() + ": "
                        + TerminalEscaper.inMessages().text(bad.getMessage()));
                unreadable = true;
            }
        }
        if (json) {
            Json.print(out, files.size() == 1 ? reports.get(0).toJson() : toJson(reports));
        }
        return unreadable ? ExitCode.BAD_INPUT : exitCode(reports);
    }

    private void refuseBadOptions() {
        if (budget != null && budget < 0) {
            throw new ParameterException(spec.commandLine(), "--budget must not be negative: " + budget);
        }
        if (html != null && files.size() > 1) {
            throw new ParameterException(spec.commandLine(), "--html accepts only one history");
        }
        if (html != null
                && html.toAbsolutePath()
                        .normalize()
                        .equals(files.get(0).toAbsolutePath().normalize())) {
            throw new ParameterException(spec.commandLine(), "--html would overwrite the history: " + html);
        }
        if (initial != null && isOwnModel()) {
            throw new ParameterException(spec.commandLine(), "--initial is for built-in models, not for " + modelName);
        }
        if (forbidsOverdrafts && isOwnModel()) {
            throw new ParameterException(spec.commandLine(), "--no-overdraft is for a bank, not for " + modelName);
        }
        if (!CheckerChoice.names().contains(checkerName)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "there is no checker '" + checkerName + "'; there are " + String.join(", ", CheckerChoice.names()));
        }
    }

    private boolean isOwnModel() {
        return modelName != null && !Models.names().contains(modelName);
    }

    private HistoryCheck asked() {
        return new HistoryCheck(
                commandContext,
                new ModelChoice(
                        Optional.ofNullable(modelName),
                        isOwnModel() ? Optional.of(ModelLoader.load(modelName, classPath)) : Optional.empty(),
                        Optional.ofNullable(initial),
                        forbidsOverdrafts),
                new CheckRules(level(), requiresCoverage, acceptsNoSuccess, acceptsNecessary),
                checkerName,
                budget != null ? budget : Budget.GENEROUS.visitedMax(),
                memory != null ? OptionalLong.of(memory) : OptionalLong.empty(),
                Optional.ofNullable(time),
                classPath);
    }

    private Optional<IsolationLevel> level() {
        if (isolation == null) {
            return serializable ? Optional.of(IsolationLevel.SERIALIZABLE) : Optional.empty();
        } else if (serializable) {
            throw new ParameterException(
                    spec.commandLine(), "--serializable is a level, too: leave it out, or --isolation");
        }
        List<String> words =
                Stream.of(IsolationLevel.values()).map(IsolationLevel::word).toList();
        if (!words.contains(isolation)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "there is no isolation level '" + isolation + "'; there are " + String.join(", ", words));
        }
        return Stream.of(IsolationLevel.values())
                .filter(it -> it.word().equals(isolation))
                .findFirst();
    }

    private void printVerdict(CheckReport report) {
        if (!json) {
            PrintWriter out = spec.commandLine().getOut();
            if (files.size() > 1) {
                out.print(TerminalEscaper.onOutput().line(report.file().toString()) + ": ");
            }
            report.printVerdict(out, new AnsiStyle(commandContext.colours()));
            out.flush();
        }
    }

    private static ObjectNode toJson(List<CheckReport> reports) {
        ObjectNode object = Json.object();
        ArrayNode array = object.putArray("files");
        reports.forEach(report -> array.add(report.toJson()));
        return object;
    }

    /** The worst of all. */
    private static int exitCode(List<CheckReport> reports) {
        int code = ExitCode.CLEAN;
        for (CheckReport report : reports) {
            if (report.result().verdict() == Verdict.NOT_LINEARIZABLE) {
                return ExitCode.FOUND;
            }
            code = Math.max(code, report.exitCode());
        }
        return code;
    }
}
