package dev.seaworthy.server.repair;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.server.recovery.GroupBackup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.TreeSet;

/**
 * A file beside a folder of backups while its groups replace those of a cluster, so that a repeated command does not
 * roll back the groups again that already serve. Each line names a backup and the replica that was made from it. A line
 * that is lost or damaged only has its group restored again. Not thread-safe.
 */
final class RestoreMarker {
    private final Path file;
    private final Set<String> lines = new TreeSet<>();
    private boolean warned;

    RestoreMarker(Path folder, long clusterId) throws IOException {
        Path named = folder.toAbsolutePath().normalize();
        file = named.resolveSibling(named.getFileName() + ".restoring-" + clusterId);
        if (Files.exists(file)) {
            lines.addAll(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
        }
    }

    private static String line(GroupBackup backup, long replicaId) {
        return "cluster " + backup.clusterId() + " group " + backup.groupId() + " term "
                + backup.last().term() + " index " + backup.last().index() + " replica " + replicaId;
    }

    /** Whether the present replicas of a group descend from this very backup. */
    boolean has(GroupBackup backup, GroupPlacement present) {
        return present.replicas().stream().anyMatch(it -> lines.contains(line(backup, it.replicaId())));
    }

    /** Only warns of a failure, because backups are often on a volume that is mounted read-only. */
    void add(GroupBackup backup, long replicaId, Operator operator) {
        try {
            Files.writeString(
                    file, line(backup, replicaId) + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            if (!warned) {
                operator.onWarning(file + " cannot be written, so a repeated command restores all groups again");
            }
            warned = true;
        }
    }

    void delete() throws IOException {
        if (Files.exists(file)) {
            Files.delete(file);
        }
    }
}
