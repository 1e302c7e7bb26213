package dev.seaworthy.cli.service;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.CommandContext;
import dev.seaworthy.cli.common.ExitCode;
import dev.seaworthy.cli.common.Folders;
import dev.seaworthy.cli.common.ShutdownHook;
import dev.seaworthy.server.repair.BackupFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Option;

/** The option with which a command reads files instead of a cluster. */
final class StoredOption {
    @Option(
            names = {"--backup", "--data"},
            paramLabel = "PATH",
            description = "Read a backup, or the data directory of a stopped member or host, instead of a cluster.")
    Path path;

    @Option(
            names = "--scratch",
            paramLabel = "DIR",
            description =
                    "With --backup or --data: where to keep two temporary copies of the state; default: the system's"
                            + " temporary folder, or for an export the folder of its file.")
    Path scratch;

    /** Like {@link ServiceOptions#run}, with the files if the option is given. */
    int read(ServiceOptions options, CommandContext context, ToIntFunction<ServiceReading> body) {
        if (path == null) {
            return options.run(body::applyAsInt);
        } else if (options.coversAllGroups()) {
            int exitCode = options.inEach(groupIdsIn(path), _ -> read(options, context, body));
            return isIncomplete(path)
                    ? options.fail(ExitCode.FOUND, path + " lacks groups, which 'seaworthy snapshot verify' names")
                    : exitCode;
        }
        Path folder = createFolder(scratch == null ? Path.of(System.getProperty("java.io.tmpdir")) : scratch);
        // A copy of the data must not outlast a Ctrl-C.
        ShutdownHook cleanup = new ShutdownHook(() -> Folders.remove(folder));
        try (ServiceFiles files =
                new ServiceFiles(path, options.group(), folder, new ByteProgress(options.client.err(), context))) {
            return body.applyAsInt(files);
        } finally {
            cleanup.remove();
            Folders.remove(folder);
        }
    }

    private static boolean isIncomplete(Path backup) {
        try {
            return BackupFiles.isIncomplete(backup);
        } catch (IOException e) {
            throw new BadInputException("cannot read " + backup + ": " + e.getMessage(), e);
        }
    }

    /** The groups in the folder of a backup. */
    static List<Long> groupIdsIn(Path backup) {
        try {
            if (Files.isDirectory(backup) && BackupFiles.isAt(backup)) {
                return BackupFiles.groupIdsIn(backup);
            }
        } catch (IOException e) {
            throw new BadInputException("cannot read " + backup + ": " + e.getMessage(), e);
        }
        throw new BadInputException("--all-groups needs the folder of 'snapshot save --all-groups', not " + backup);
    }

    private static Path createFolder(Path parent) {
        try {
            return Files.createTempDirectory(parent, "seaworthy-service");
        } catch (IOException e) {
            throw new BadInputException("cannot create a folder in " + parent + ": name another one with --scratch", e);
        }
    }
}
