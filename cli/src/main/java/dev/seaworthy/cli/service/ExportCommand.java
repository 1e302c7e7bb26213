package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.cli.recovery.Terminal;
import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.server.repair.AtomicFile;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.service.SnapshotDownload;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.codec.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code seaworthy service export}. */
@Command(
        name = "export",
        description = {
            "Write all rows, sequences, timers, idempotency keys and outboxes to FILE, as one JSON object per line.",
            "A running service is exported from a backup, so the file is one point in time."
                    + " If the command is interrupted, "
                    + "repeat it to continue."
        })
final class ExportCommand implements Callable<Integer> {
    /** In the work folder, has the finished files of an export of all groups. */
    private static final String GROUPS = "groups";

    /** In an export of all groups, the file with the number among which the service is divided by key, if it is. */
    private static final String NUMBER = "number-of-groups";

    @Parameters(paramLabel = "FILE", description = "The file to create. It must not exist yet.")
    private Path file;

    @Mixin
    private StoredOption stored;

    @Mixin
    private ServiceOptions options;

    @ParentCommand
    private ServiceCommand parent;

    @Override
    public Integer call() {
        if (Files.exists(file)) {
            throw new BadInputException(file + " exists already");
        }
        Path work = file.resolveSibling(file.getFileName() + ".export");
        try {
            Path marker = work.resolve("seaworthy-export.lock");
            if (Files.notExists(work)) {
                Files.createDirectory(work);
                Directories.keepPrivate(work);
            } else if (Files.notExists(marker) && !Directories.isEmpty(work)) {
                throw new BadInputException(
                        "the export needs the folder " + work + ", which has other files: choose another name");
            }
            try (FileChannel lock = FileChannel.open(marker, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (!AtomicFile.tryLock(lock)) {
                    throw new BadInputException(
                            "another command is writing " + file + ": wait for it, or choose another name");
                }
                try {
                    return exportIn(work);
                } finally {
                    if (!ExportWriter.hasBegun(work) && Files.notExists(work.resolve(GROUPS))) {
                        Folders.remove(work);
                    }
                }
            }
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw new BadInputException("cannot write " + file + ": its folder is missing, or not writable", e);
        } catch (IOException e) {
            throw new BadInputException(
                    "cannot write " + file + " (" + e.getMessage() + "): correct that, and repeat the command", e);
        }
    }

    private int exportIn(Path work) throws IOException {
        Path source = stored.path;
        if (source == null) {
            // Named after its cluster, so that the export of another one does not continue with it.
            String origin = options.client.asArguments() + options.group();
            source = work.resolve("backup-" + Integer.toHexString(origin.hashCode()));
            int exitCode = Files.exists(source) ? announceReuse(source) : download(source);
            if (exitCode != ExitCode.CLEAN) {
                return exitCode;
            }
        }
        return options.coversAllGroups() ? exportAll(source, work) : export(source, work, file);
    }

    /** A repetition continues with the groups that are left. */
    private int exportAll(Path source, Path work) throws IOException {
        if (BackupFiles.isIncomplete(source)) {
            return options.fail(ExitCode.FOUND, "the backup lacks groups: start their hosts, or export each --group");
        }
        Path folder = Files.createDirectories(work.resolve(GROUPS));
        Directories.keepPrivate(folder);
        int exitCode = options.inEach(StoredOption.groupIdsIn(source), id -> {
            try {
                return Files.exists(fileOf(folder, id)) ? ExitCode.CLEAN : export(source, work, fileOf(folder, id));
            } catch (IOException e) {
                throw new BadInputException("cannot export group " + id + ": " + e.getMessage(), e);
            }
        });
        if (exitCode == ExitCode.CLEAN) {
            Directories.rename(folder, file);
        }
        return exitCode;
    }

    /** The file of a group in an export of all groups. */
    static Path fileOf(Path folder, long groupId) {
        return folder.resolve("group-" + groupId + ".jsonl");
    }

    /** How the service in such an export was divided; empty if it was not. */
    static Optional<KeyRouter> routerIn(Path folder) {
        Path number = folder.resolve(NUMBER);
        try {
            return Files.exists(number)
                    ? Optional.of(new KeyRouter(
                            Integer.parseInt(Files.readString(number).strip())))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new BadInputException(number + " must hold the number of groups: " + e.getMessage(), e);
        }
    }

    /** The groups of which such an export has a file. */
    static List<Long> groupIdsIn(Path folder) {
        List<Long> ids = Stream.of(Objects.requireNonNullElse(folder.toFile().list(), new String[0]))
                .filter(it -> it.matches("group-\\d{1,18}\\.jsonl"))
                .map(it -> Long.parseLong(it.replaceAll("\\D", "")))
                .sorted()
                .toList();
        if (ids.isEmpty()) {
            throw new BadInputException(folder + " has no file like group-1.jsonl: name an export of --all-groups");
        }
        return ids;
    }

    private int export(Path source, Path work, Path target) throws IOException {
        Path scratch = stored.scratch;
        if (scratch == null) {
            scratch = work.resolve("scratch");
            Folders.remove(scratch);
            Files.createDirectory(scratch);
        }
        PrintWriter err = options.client.err();
        try (ServiceFiles service =
                new ServiceFiles(source, options.group(), scratch, new ByteProgress(err, parent.context))) {
            int groups = target.equals(file) ? 0 : RunningService.groupsIn(service.describe());
            if (groups > 0) {
                Files.writeString(target.resolveSibling(NUMBER), groups + "\n");
            }
            long lines = new ExportWriter(work, service, new ProgressLine(err, parent.context)).writeTo(target);
            return options.print(
                    Json.object("file", file.toString(), "lines", lines),
                    "exported " + NumberFormats.count(lines, "line") + " to " + file);
        }
    }

    private int announceReuse(Path backup) throws IOException {
        options.client
                .err()
                .println("continuing with the state of "
                        + Files.getLastModifiedTime(backup).toInstant() + "; for a newer one, delete "
                        + backup.getParent());
        return ExitCode.CLEAN;
    }

    private int download(Path backup) throws IOException {
        Path part = backup.resolveSibling("download");
        Directories.delete(part);
        int exitCode = options.client.run(client -> {
            try (ByteProgress progress = new ByteProgress(options.client.err(), parent.context)) {
                if (options.group().isPresent() || options.coversAllGroups()) {
                    Optional<Long> group = options.group().stream().boxed().findAny();
                    Terminal terminal = new Terminal(options.client, progress, Consent.accepting(false, false));
                    terminal.call(client, hosts -> new GroupSave(group, false, terminal).fromHosts(hosts, part));
                } else if (!SnapshotDownload.save(
                        client,
                        part,
                        Optional.empty(),
                        it -> progress.add("saving", it.getBlob().size()))) {
                    return options.fail(
                            ExitCode.FOUND,
                            "the backup that was sent is damaged: try again, or name another member first");
                }
                return ExitCode.CLEAN;
            } catch (IOException e) {
                throw new BadInputException("cannot save a backup beside " + file + ": " + e.getMessage(), e);
            }
        });
        if (exitCode == ExitCode.CLEAN) {
            Directories.rename(part, backup);
        }
        return exitCode;
    }
}
