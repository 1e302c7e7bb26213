package dev.seaworthy.storage.files;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.LogStoreKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where a data directory keeps the files of durable state machines. Stateless. Internal: not part of the supported API.
 */
public final class StateFolders {
    /** The folder of a member's state machine, or of one folder for each replica of a host. */
    public static final String ROOT = "state";

    /** The folder of the checkpoint that a replica receives. */
    public static final String INCOMING = "incoming";

    /** The folder of a replica's own checkpoints. */
    public static final String CHECKPOINTS = "checkpoints";

    /** The name of the folder of a host's replica: its group id and replica id. */
    public static final Pattern OF_REPLICA = Pattern.compile("([0-9]{1,19})-([0-9]{1,18})");

    private StateFolders() {}

    /** The name of the folder of a host's replica. */
    public static String nameOf(long groupId, Member replica) {
        return groupId + "-" + replica.diskId();
    }

    /** Returns a folder on the disk of the state machines, if a link or a mount has put the log on another one. */
    public static Optional<Path> onOtherDiskThanLog(Path data) {
        Path state = Files.exists(data.resolve(ROOT)) ? data.resolve(ROOT) : data;
        Path log = Stream.of(LogStoreKind.values())
                .map(kind -> Layout.logIn(data, kind))
                .filter(Files::exists)
                .findFirst()
                .orElse(data);
        return Optional.of(state).filter(it -> Folders.areOnDifferentDisks(it, log));
    }

    /** Deletes the checkpoints that an earlier process was writing or receiving. They are copies of other data. */
    public static void deleteCheckpoints(Path data) throws IOException {
        Path root = data.resolve(ROOT);
        if (!Files.isDirectory(root)) {
            return;
        }
        try (Stream<Path> children = Files.list(root)) {
            Stream<Path> replicas = children.filter(
                    it -> OF_REPLICA.matcher(it.getFileName().toString()).matches());
            for (Path folder : Stream.concat(Stream.of(root), replicas).toList()) {
                Directories.delete(folder.resolve(INCOMING));
                Directories.delete(folder.resolve(CHECKPOINTS));
            }
        }
    }
}
