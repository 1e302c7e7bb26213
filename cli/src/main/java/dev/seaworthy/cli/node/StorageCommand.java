package dev.seaworthy.cli.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.service.ops.DiskUsage;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code seaworthy storage}: looks into a node's data directory, or moves its log to another store. */
@Command(
        name = "storage",
        description = "Examine the data directory of a stopped node or host, or migrate or upgrade its log.",
        footer = "0 clean or torn, 1 damaged or amnesia, 2 bad usage, not a data directory, or in use.")
public final class StorageCommand implements Runnable {
    private static final String ONE_GROUP = "On a host: only this group, in detail; 0 is the catalog.";

    private final CommandContext context;

    @Spec
    private CommandSpec spec;

    /** Creates the command. */
    public StorageCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "expected inspect, verify, migrate or upgrade");
    }

    @Command(
            name = "inspect",
            mixinStandardHelpOptions = true,
            description = "Print the verdict on the data, its identity, term and vote, the extent of the log, "
                    + "and the snapshots.")
    int inspect(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory,
            @Option(names = "--group", paramLabel = "ID", description = ONE_GROUP) Long groupId,
            @Option(names = "--json", description = "Print one JSON object and nothing else.") boolean json) {
        return printInspection(directory, groupId, /* contents= */ false, json);
    }

    @Command(
            name = "verify",
            mixinStandardHelpOptions = true,
            description = "The same, but also read and verify every snapshot, the compacted entries,"
                    + " and the databases of typed services.")
    int verify(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory,
            @Option(names = "--group", paramLabel = "ID", description = ONE_GROUP) Long groupId,
            @Option(names = "--json", description = "Print one JSON object and nothing else.") boolean json) {
        return printInspection(directory, groupId, /* contents= */ true, json);
    }

    @Command(
            name = "migrate",
            mixinStandardHelpOptions = true,
            description = {
                "Move the log to another kind of store.",
                "Needs space for a second copy of the log. If it is interrupted, the node can start all "
                        + "the same; repeat the command to complete it."
            },
            footer = "0 the log is in that store, 2 bad usage, or the data is in use, is damaged or cannot be "
                    + "written.")
    int migrate(
            @Parameters(paramLabel = "DIR", description = "The data directory.") Path directory,
            @Option(
                            names = "--to",
                            paramLabel = "KIND",
                            required = true,
                            converter = LogStoreOption.Converter.class,
                            description = "leveldb or segments.")
                    LogStoreKind target) {
        try {
            LogStoreKind before = LogMigration.migrate(directory, target);
            String outcome = before == target
                    ? " is in " + target.word() + " already"
                    : " was moved from " + before.word() + " to " + target.word();
            spec.commandLine().getOut().println("The log of " + directory + outcome + ".");
            return ExitCode.CLEAN;
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    @Command(
            name = "upgrade",
            mixinStandardHelpOptions = true,
            description = "Give a log in LevelDB that an earlier release has made the faster format of new data.",
            footer = "0 the log has the newest format, 2 bad usage, or the data is in use, is damaged or cannot be "
                    + "written.")
    int upgrade(@Parameters(paramLabel = "DIR", description = "The data directory.") Path directory) {
        try {
            String outcome = LogMigration.upgradeFormat(directory)
                    ? " now has the faster format."
                    : " has the newest format already.";
            PrintWriter out = spec.commandLine().getOut();
            out.println("The log of " + directory + outcome);
            if (LogMigration.hasFirstDatabase(directory)) {
                out.println("The disk has no space for a second copy of the log, so its old database can be freed only"
                        + " as a whole, some snapshots from now. To divide it, free space and repeat this command.");
            }
            return ExitCode.CLEAN;
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** @param hasLost whether a replica has lost entries, which an earlier start may have found already */
    private record Findings(ObjectNode json, Consumer<PrintWriter> text, boolean isDamaged, boolean hasLost) {}

    private int printInspection(Path directory, Long groupId, boolean contents, boolean json) {
        PrintWriter out = spec.commandLine().getOut();
        try {
            StateReport states;
            Findings found;
            try (ByteProgress progress = new ByteProgress(spec.commandLine().getErr(), context)) {
                states = new StateReport(directory, progress);
                found = examine(directory, groupId, contents, progress, states);
            }
            Optional<SalvageReport> intact = Optional.of(directory)
                    .filter(it -> found.isDamaged() || found.hasLost())
                    .map(it -> SalvageReport.of(it, groupId));
            long stateBytes = DiskUsage.bytes(directory.resolve(StateDirectory.NAME));
            if (json) {
                intact.ifPresent(it -> it.addTo(found.json()));
                states.addTo(found.json());
                Json.print(out, found.json().put("durableStateBytes", stateBytes));
            } else {
                found.text().accept(out);
                SetAside.list(directory).forEach(path -> out.println("  " + SetAside.describe(path)));
                states.print(out, stateBytes);
                intact.ifPresent(it -> it.print(out));
            }
            return found.isDamaged() ? ExitCode.FOUND : ExitCode.CLEAN;
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private Findings examine(
            Path directory, Long groupId, boolean contents, ByteProgress progress, StateReport states) {
        try {
            return groupId != null || HostDirectory.isOfHost(directory)
                    ? examineHost(directory, groupId, contents, progress, states)
                    : examineMember(directory, contents, states);
        } catch (AmnesiaException e) {
            return new Findings(
                    StorageReport.toJson(e.verdict()), out -> out.println("AMNESIA: " + e.getMessage()), true, true);
        }
    }

    private static Findings examineMember(Path directory, boolean contents, StateReport states) {
        Inspection found = contents ? states.verify(null, Inspector.verify(directory)) : Inspector.inspect(directory);
        String logStore = DataDirectory.logStoreOf(directory).word();
        Consumer<PrintWriter> text = out -> {
            StorageReport.print(out, found);
            out.println("  log store " + logStore);
        };
        return new Findings(
                StorageReport.toJson(found).put("logStore", logStore), text, found.isDamaged(), isRecovering(found));
    }

    private static Findings examineHost(
            Path directory, Long groupId, boolean contents, ByteProgress progress, StateReport states) {
        HostStorageReport report = HostStorageReport.of(directory, groupId, contents, progress);
        if (contents) {
            report.replicas().replaceAll(states::verify);
        }
        String logStore = LogFolder.ofHost(directory).kind().word();
        return new Findings(
                report.toJson().put("logStore", logStore),
                out -> {
                    report.print(out);
                    out.println("  log store " + logStore);
                },
                !report.verdict().opens() || report.verdict() instanceof Verdict.Damaged,
                report.replicas().values().stream().anyMatch(StorageCommand::isRecovering));
    }

    private static boolean isRecovering(Inspection replica) {
        return replica.hardState() != null && replica.hardState().recovering();
    }
}
