package dev.seaworthy.cli.client;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ClientOptions;
import dev.seaworthy.cli.recovery.GroupSelection;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code seaworthy snapshot rotate}: one run of a backup schedule. */
@Command(
        name = "rotate",
        description = "Save a new backup in DIR, verify it, and only then delete the oldest backups that this command "
                + "has saved there. Verifying a member's backup loads the store, and needs a heap of its size.",
        footer = "0 saved, verified and pruned; 1 the new backup is invalid, or lacks a group; 2 bad usage,"
                + " refused, or DIR cannot be "
                + "changed; 3 or 4 the cluster did not send a backup; 70 the heap is too small.")
final class SnapshotRotateCommand implements Callable<Integer> {
    @ParentCommand
    private SnapshotCommand parent;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "DIR",
            description = "The directory for the backups of one cluster. It is created if necessary.")
    private Path directory;

    @Option(
            names = "--keep",
            paramLabel = "N",
            required = true,
            description =
                    "How many backups of this cluster to keep, including the new one. DIR needs space for one more.")
    private int keep;

    @Option(
            names = "--checksum-only",
            description = "Verify a member's backup by its checksum, without loading the store. Backups of groups are "
                    + "never loaded.")
    private boolean checksumOnly;

    @Mixin
    private GroupSelection groups;

    @Mixin
    private ClientOptions options;

    @Override
    public Integer call() {
        if (keep < 1) {
            throw new BadInputException("--keep must be at least 1, not " + keep);
        }
        try (BackupSeries series = BackupSeries.lock(directory, seriesName())) {
            // First, because the new backup may need their space.
            series.deleteLeftovers(this::printDeleted);
            Path backup = series.pathAt(Instant.now());
            int code = new SnapshotSaveCommand(parent, spec, groups, options).save(backup, !checksumOnly);
            if (Files.exists(backup)) {
                prune(series, backup);
            }
            return code;
        } catch (IOException e) {
            throw new BadInputException("cannot use the directory " + directory + ": " + reason(e), e);
        }
    }

    private String seriesName() {
        return groups.isGiven()
                ? groups.one().map(id -> "seaworthy-group-" + id).orElse("seaworthy-all-groups")
                : "seaworthy";
    }

    private void prune(BackupSeries series, Path backup) {
        try {
            List<Path> foreign = series.prune(backup, keep, this::printDeleted);
            if (!foreign.isEmpty()) {
                options.err()
                        .println("kept the backups of other clusters or accounts, up to " + foreign.getFirst()
                                + ". If this cluster has lost its data, restore that backup; otherwise delete them");
            }
        } catch (IOException e) {
            throw new BadInputException(backup + " is saved, but an older backup cannot be deleted: " + reason(e), e);
        }
    }

    private void printDeleted(Path path) {
        options.err().println("deleted " + path);
    }

    private static String reason(IOException failure) {
        return failure instanceof AccessDeniedException
                ? "the account " + System.getProperty("user.name") + " has no access to " + failure.getMessage()
                : failure.getMessage();
    }
}
