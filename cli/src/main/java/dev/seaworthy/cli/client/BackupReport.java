package dev.seaworthy.cli.client;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Json;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.TerminalEscaper;
import dev.seaworthy.cli.recovery.ServiceBackups;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.AtomicFile;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.CheckpointArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.typed.runtime.SnapshotSummarizer;
import dev.seaworthy.typed.store.TableSummary;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Model.CommandSpec;

/** Reads backups for a command, and reports their content or what is wrong. Methods return exit codes. */
record BackupReport(CommandSpec spec) {
    /** A part of a command that uses files. */
    interface Step {
        int run() throws IOException;
    }

    int attempt(Step step) {
        try {
            return step.run();
        } catch (IOException e) {
            return failed(e);
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** @param writing writes and verifies the file under another name, and returns the exit code */
    int create(Path file, ToIntFunction<Path> writing) {
        int[] exitCode = new int[1];
        try {
            AtomicFile.create(file, part -> {
                exitCode[0] = writing.applyAsInt(part);
                return exitCode[0] == ExitCode.CLEAN;
            });
            return exitCode[0];
        } catch (IOException e) {
            throw new BadInputException(
                    switch (e) {
                        case FileAlreadyExistsException _ -> e.getMessage();
                        case NoSuchFileException _ -> "cannot write " + file + " (No such file or directory)";
                        case AccessDeniedException _ -> "cannot write " + file + " (Permission denied)";
                        default -> "cannot write " + e.getMessage();
                    },
                    e);
        }
    }

    /** What the verification of groups has found. */
    record Verdict(boolean isComplete, boolean hasGaps) {}

    /** Verifies and describes the backup of a group, or of all. */
    Verdict verifyGroups(Path path, Path name, ByteProgress progress, boolean json) throws IOException {
        BackupFiles files;
        List<String> gaps;
        try (progress) {
            files = BackupFiles.verify(path, progress);
            gaps = Files.isDirectory(path)
                    ? new ServiceBackups(files, progress)
                            .exchanges(it -> printError("warning: " + it))
                            .gaps()
                    : List.of();
        }
        printGroups(files, gaps, name, json);
        return new Verdict(files.lost().isEmpty(), !gaps.isEmpty());
    }

    int verify(Path file, Path name, ByteProgress progress, boolean skipHashCheck, boolean json) {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = read(file, state, skipHashCheck, progress);
        if (backup == null) {
            return ExitCode.FOUND;
        }
        TableSummary tables = new TableSummary();
        Optional<TableSummary.Totals> service;
        try (progress) {
            if (backup.checkpointBytes() > 0) {
                CheckpointArchive.read(file, backup, tables::addFile, progress);
            } else if (state.hasApplicationState()) {
                try (InputStream in = progress.reading("reading the state machine", Backup.openApplication(file))) {
                    SnapshotSummarizer.read(in, tables);
                }
            }
            service = tables.finish();
        } catch (IOException | IllegalArgumentException e) {
            return invalidSnapshot(file + " has a state machine that cannot be read: " + e.getMessage());
        }
        return print(name, new Backup.Summary(backup, StateSummary.of(state)), service, json, false);
    }

    int print(Path name, Backup.Summary summary, boolean json, boolean stale) {
        return print(name, summary, Optional.empty(), json, stale);
    }

    private int print(
            Path name, Backup.Summary summary, Optional<TableSummary.Totals> service, boolean json, boolean stale) {
        Backup backup = summary.backup();
        StateSummary state = summary.state();
        long bytes = backup.stateBytes() + backup.checkpointBytes();
        PrintWriter out = spec.commandLine().getOut();
        ObjectNode found = Json.object()
                .put("file", name.toString())
                .put("clusterId", backup.clusterId())
                .put("node", backup.nodeId())
                .put("term", backup.last().term())
                .put("index", backup.last().index())
                .put("revision", state.revision())
                .put("compactedRevision", state.compactedRevision())
                .put("keys", state.keys())
                .put("stateMachine", state.hasApplicationState())
                .put("bytes", bytes);
        if (stale) {
            found.put("stale", true);
            printError("warning: no quorum has confirmed this state of node " + backup.nodeId()
                    + ", so acknowledged writes after "
                    + (state.hasApplicationState() ? "entry " + backup.last().index() : "revision " + state.revision())
                    + " may be missing");
        }
        String place = backup.checkpointBytes() > 0 ? "disk" : "memory";
        if (json) {
            service.ifPresent(it -> addService(found.putObject("service").put("tables", place), it));
            Json.print(out, found);
        } else {
            String store = NumberFormats.count(state.keys(), "key") + " at revision " + state.revision();
            out.println(name + ": valid; "
                    + service.map(it -> (state.keys() > 0 ? store + " and " : "") + describe(it, place))
                            .orElse(store + (state.hasApplicationState() ? " and a state machine" : ""))
                    + ", "
                    + bytes + " bytes, "
                    + (backup.clusterId() == 0
                            ? "from etcd"
                            : "up to entry " + backup.last().index() + " of cluster " + backup.clusterId()));
        }
        return ExitCode.CLEAN;
    }

    private static void addService(ObjectNode into, TableSummary.Totals service) {
        into.put("version", service.version())
                .put("timers", service.timers())
                .put("suspended", service.isSuspended())
                .put("digest", HexFormat.of().toHexDigits(service.digest()));
        ObjectNode rows = into.putObject("rows");
        service.tables().forEach(rows::put);
    }

    private static String describe(TableSummary.Totals service, String place) {
        long rows =
                service.tables().values().stream().mapToLong(Long::longValue).sum();
        return (service.isSuspended() ? "a suspended" : "a") + " typed service of version " + service.version()
                + " from "
                + place + " with " + NumberFormats.count(rows, "row") + " in "
                + NumberFormats.count(service.tables().size(), "table") + ", "
                + NumberFormats.count(service.timers(), "timer") + " and the digest "
                + HexFormat.of().toHexDigits(service.digest());
    }

    /** A file that cannot be opened may well be valid. */
    int failed(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ ->
                throw new BadInputException("there is no file or folder " + failure.getMessage(), failure);
            case AccessDeniedException _ ->
                throw new BadInputException(
                        "the account " + System.getProperty("user.name") + " has no access to " + failure.getMessage(),
                        failure);
            case FileSystemException _ -> throw new BadInputException("cannot open " + failure.getMessage(), failure);
            default -> invalidSnapshot(failure.getMessage());
        };
    }

    int invalidSnapshot(String why) {
        printError(why);
        return ExitCode.FOUND;
    }

    void printError(String message) {
        spec.commandLine()
                .getErr()
                .println("seaworthy snapshot: " + TerminalEscaper.inMessages().text(message));
    }

    /** Returns null, after reporting the problem, if the file is invalid. */
    Backup read(Path file, CompositeStateMachine state, boolean skipHashCheck, ByteProgress progress) {
        try {
            Backup backup;
            try (progress) {
                backup = Backup.read(file, state, skipHashCheck, progress);
            }
            warnIfUnchecked(file, skipHashCheck);
            return backup;
        } catch (NoSuchFileException e) {
            throw new BadInputException("there is no file " + file, e);
        } catch (IOException e) {
            var _ = failed(e);
            return null;
        }
    }

    void warnIfUnchecked(Path file, boolean skipHashCheck) throws IOException {
        if (!Backup.hasChecksum(file)) {
            printError("warning: " + file + " is a database of etcd without a checksum, so only its structure was"
                    + " verified. It may lack the last writes, which etcd keeps in its write-ahead log");
        } else if (skipHashCheck) {
            printError("warning: the checksum of " + file + " was not verified, only its structure");
        }
    }

    /** Prints a summary, under the name that the file or folder has or is about to get. */
    private void printGroups(BackupFiles files, List<String> gaps, Path name, boolean json) {
        PrintWriter out = spec.commandLine().getOut();
        long bytes = files.backups().stream().mapToLong(BackupFiles.Item::bytes).sum();
        GroupBackup first = files.backups().get(0).head();
        if (json) {
            ObjectNode all = Json.object()
                    .put("file", name.toString())
                    .put("clusterId", first.clusterId())
                    .put("bytes", bytes);
            ArrayNode groups = all.putArray("groups");
            files.backups().stream()
                    .map(BackupFiles.Item::head)
                    .forEach(it -> groups.addObject()
                            .put("group", it.groupId())
                            .put("node", it.nodeId())
                            .put("term", it.last().term())
                            .put("index", it.last().index())
                            .put("stale", it.stale()));
            files.lost().forEach(all.putArray("lost")::add);
            gaps.forEach(all.putArray("gaps")::add);
            Json.print(out, all);
            return;
        }
        String verdict = !files.lost().isEmpty() ? "incomplete" : gaps.isEmpty() ? "valid" : "inconsistent";
        out.println(name + ": " + verdict + "; " + bytes + " bytes, "
                + (Files.isDirectory(files.path())
                        ? "the catalog and "
                                + NumberFormats.count(files.backups().size() - 1L, "group") + " of cluster "
                                + first.clusterId()
                        : BackupFiles.describe(first)));
        files.backups().stream()
                .map(BackupFiles.Item::head)
                .filter(GroupBackup::stale)
                .forEach(it -> out.println(
                        "  saved without a quorum, and may lack later writes: " + BackupFiles.describe(it)));
        files.lost()
                .forEach(groupId ->
                        out.println("  group " + groupId + " is missing: no replica was found that could be saved"));
        gaps.forEach(it -> out.println("  " + it));
    }
}
