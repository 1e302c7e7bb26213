package dev.seaworthy.cli.recovery;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.storage.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file beside a folder of backups while its groups replace those of a cluster. It has the version of the catalog from
 * before, so that a repeated command does not roll back the groups again that already serve.
 */
record RestoreMarker(Path folder, long clusterId) {
    private Path file() {
        Path named = folder.toAbsolutePath().normalize();
        return named.resolveSibling(named.getFileName() + ".restoring-" + clusterId);
    }

    Optional<Long> read() throws IOException {
        try {
            return Files.exists(file())
                    ? Optional.of(Long.valueOf(Files.readString(file()).strip()))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            throw new BadInputException(file() + " is damaged: delete it, and all groups are restored again", e);
        }
    }

    /** Backups are often on a volume that is mounted read-only. */
    void createUnlessPresent(long catalogVersion, PrintWriter err) {
        try {
            if (Files.notExists(file())) {
                Directories.replace(file(), (catalogVersion + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            err.println("warning: " + file() + " cannot be written, so a repeated command restores all groups again");
        }
    }

    void delete() throws IOException {
        if (Files.exists(file())) {
            Files.delete(file());
        }
    }
}
