package dev.seaworthy.storage.directory;

import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file {@code runtime}, which reserves a data directory for one entry point. Each has commands and snapshots in its
 * own format, which the others would misread. Stateless. Internal: not part of the supported API.
 */
public final class RuntimeMarker {
    /** The owner of a log with a user's bare commands. */
    public static final String NODE = "RaftNode";

    /** The owner of a log of a {@code RaftServer} or of {@code seaworthy node}. */
    public static final String SERVER = "RaftServer";

    private static final String FILE = "runtime";

    private RuntimeMarker() {}

    /**
     * Checks that a directory is unused or belongs to this runtime. Changes nothing.
     *
     * @param runtime the name of its public class
     * @throws StoreException if it does not, or cannot be read
     */
    public static void require(Path data, String runtime) {
        Path file = data.resolve(FILE);
        String owner = runtime;
        if (Files.exists(file)) {
            owner = read(file);
        } else if (runtime.equals(NODE) || runtime.equals(SERVER)) {
            owner = RuntimeDetector.ownerOf(data, runtime);
        }
        if (!owner.equals(runtime)) {
            String why = "the data directory " + data + " belongs to a " + owner + ", whose commands a " + runtime
                    + " cannot read: start it as a " + owner + ", or name another directory";
            throw Files.exists(file)
                    ? new StoreException(why)
                    : new RefusalException(why, new Remedy.WriteMarker(file, runtime));
        }
    }

    /** The same for a reader, which may not be able to remove a damaged marker. */
    public static void requireUnlessDamaged(Path data, String runtime) {
        try {
            require(data, runtime);
        } catch (RefusalException | AmnesiaException damaged) {
            if (damaged instanceof RefusalException refusal && refusal.remedy() instanceof Remedy.WriteMarker) {
                throw refusal;
            }
            // A state machine rejects the snapshots and commands of another runtime, too.
        }
    }

    /** Reserves a locked directory that has passed {@link #require}. Throws as that does. */
    public static void claim(Path data, String runtime) {
        Path file = data.resolve(FILE);
        if (Files.exists(file)) {
            require(data, runtime);
            return;
        }
        try {
            Directories.replace(file, (runtime + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new StoreException(file + " cannot be written", e);
        }
    }

    private static String read(Path file) {
        String owner;
        try {
            owner = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new StoreException(file + " cannot be read", e);
        }
        if (!List.of(NODE, SERVER, "RaftHost", "GroupServer").contains(owner)) {
            throw new RefusalException(
                    file
                            + " is damaged, or was written by a newer release; only the"
                            + " program that has written this directory may use it",
                    new Remedy.MoveAway(file));
        }
        return owner;
    }
}
