package dev.seaworthy.cli.campaign;

import dev.seaworthy.campaign.ResultStore;
import dev.seaworthy.campaign.Scheduler;
import dev.seaworthy.campaign.SparkScheduler;
import dev.seaworthy.campaign.TaskResult;
import dev.seaworthy.campaign.WorkerBundle;
import dev.seaworthy.campaign.shard.ShardException;
import dev.seaworthy.cli.common.AnsiStyle;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.common.TerminalEscaper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code seaworthy campaign}: runs the tasks that have no result yet, shrinks what they found, and adds it all up. */
@Command(
        name = "campaign",
        description = {
            "Run seeds, bounds, bugs of the zoo and mutants on an Apache Spark cluster, or on this machine.",
            "After an interruption, the same command continues where it stopped."
        },
        footer = "0 complete and clean, 1 a property was violated, or a bug or mutant was missed, 2 bad usage, "
                + "3 not complete.")
public final class CampaignCommand implements Callable<Integer> {
    private final CommandContext commandContext;

    @Spec
    private CommandSpec spec;

    @Mixin
    private CampaignOptions options;

    @Mixin
    private SparkOptions spark;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "The folder on this machine for results, shrunk scenarios and summary.json.")
    private Path folder;

    @Option(names = "--json", description = "Print one JSON object; violations still appear on standard error.")
    private boolean json;

    private ProgressLine progress;

    /** The command in these surroundings. */
    public CampaignCommand(CommandContext commandContext) {
        this.commandContext = commandContext;
    }

    @Override
    public Integer call() throws InterruptedException {
        List<List<String>> batches = options.batches(commandContext, spec.commandLine());
        progress = new ProgressLine(spec.commandLine().getErr(), commandContext);
        try {
            CampaignReport report = complete(batches);
            progress.erase();
            save(report);
            Files.writeString(folder.resolve("summary.json"), Json.text(report.toJson()) + "\n");
            if (json) {
                Json.print(spec.commandLine().getOut(), report.toJson());
            } else {
                report.print(spec.commandLine().getOut(), new AnsiStyle(commandContext.colours()));
            }
            return report.exitCode();
        } catch (ShardException | ResultStore.OtherCodeException unusable) {
            throw new BadInputException(unusable.getMessage(), unusable);
        } catch (IOException failure) {
            printMessage(
                    "Not complete: " + failure.getMessage() + ". The same command continues where this one stopped.");
            return ExitCode.UNKNOWN;
        }
    }

    private CampaignReport complete(List<List<String>> batches)
            throws IOException, ShardException, InterruptedException {
        WorkerBundle bundle = WorkerBundle.of(System.getProperty("java.class.path"), commandContext.home());
        Scheduler scheduler = spark.isWanted()
                ? new SparkScheduler(spark.heap(), spark.submitCommand(), bundle, folder, this::printMessage)
                : new LocalScheduler(commandContext);
        Folders.create(folder);
        try (ResultStore results = new ResultStore(folder, bundle.digest());
                scheduler) {
            List<TaskResult> all = new ArrayList<>();
            for (List<String> batch : batches) {
                List<TaskResult> done = run(batch, scheduler, results);
                all.addAll(done);
                all.addAll(run(new CampaignReport(done, folder).shrinkTasks(), scheduler, results));
            }
            return new CampaignReport(all, folder);
        }
    }

    private List<TaskResult> run(List<String> tasks, Scheduler scheduler, ResultStore results)
            throws IOException, ShardException, InterruptedException {
        List<String> open = results.open(tasks);
        if (!open.isEmpty()) {
            scheduler.submit(open);
        }
        for (int done = tasks.size() - open.size() + 1; done <= tasks.size(); done++) {
            TaskResult result = scheduler.take();
            results.add(result);
            if (result.code() != ExitCode.CLEAN) {
                saveAndReport(new CampaignReport(List.of(result), folder));
            }
            if (progress.isDue()) {
                progress.show(NumberFormats.count(done) + " of " + NumberFormats.count(tasks.size(), "task")
                        + " done after " + NumberFormats.duration(progress.nanos()));
            }
        }
        return results.of(tasks);
    }

    private void saveAndReport(CampaignReport news) throws IOException {
        save(news);
        progress.erase();
        news.printAlerts(spec.commandLine().getErr());
        spec.commandLine().getErr().flush();
    }

    private static void save(CampaignReport report) throws IOException {
        for (Map.Entry<Path, String> file : report.files().entrySet()) {
            Files.writeString(file.getKey(), file.getValue());
        }
    }

    private void printMessage(String line) {
        progress.erase();
        spec.commandLine().getErr().println(TerminalEscaper.inMessages().text(line));
        spec.commandLine().getErr().flush();
    }
}
