package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.AtomicFileCreator;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.cli.common.ProgressLine;
import dev.seaworthy.cli.recovery.Consent;
import dev.seaworthy.cli.recovery.Terminal;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.service.SnapshotDownload;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.typed.codec.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.Callable;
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
                if (!AtomicFileCreator.tryLock(lock)) {
                    throw new BadInputException(
                            "another command is writing " + file + ": wait for it, or choose another name");
                }
                try {
                    return exportIn(work);
                } finally {
                    if (!ExportWriter.hasBegun(work)) {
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
        Path scratch = stored.scratch;
        if (scratch == null) {
            scratch = work.resolve("scratch");
            Folders.remove(scratch);
            Files.createDirectory(scratch);
        }
        PrintWriter err = options.client.err();
        try (ServiceFiles service =
                new ServiceFiles(source, options.group(), scratch, new ByteProgress(err, parent.context))) {
            long lines = new ExportWriter(work, service, new ProgressLine(err, parent.context)).writeTo(file);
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
        Files.deleteIfExists(part);
        int exitCode = options.client.run(client -> {
            try (ByteProgress progress = new ByteProgress(options.client.err(), parent.context)) {
                if (options.group().isPresent()) {
                    Terminal terminal = new Terminal(options.client, progress, Consent.accepting(false, false));
                    terminal.call(
                            client,
                            hosts -> new GroupSave(Optional.of(options.group().getAsLong()), false, terminal)
                                    .fromHosts(hosts, part));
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
