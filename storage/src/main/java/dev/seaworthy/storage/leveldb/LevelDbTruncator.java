package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.leveldb.LevelDbCondition.Ending;
import dev.seaworthy.storage.leveldb.LevelDbCondition.FileCondition;
import dev.seaworthy.storage.segment.TornTail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Cuts off the ends of files in LevelDB's log format. The end is first saved and synced in a file next to the original,
 * which has the original's name with {@code .cut-} and the offset appended. The rest followed by the saved end is the
 * original file, except for zeros at its end. LevelDB ignores files with such names.
 *
 * <p>The cut itself is a single change of the file's size and needs no space. If the process or the power fails at any
 * point, the next examination finds the file either unchanged or cut. Used by one thread at a time.
 */
public final class LevelDbTruncator {
    private static final String CUT = ".cut-";

    private LevelDbTruncator() {}

    /** Cuts off all torn ends. Returns the last of them, or null if there is none. */
    public static TornTail cutTorn(LevelDbCondition condition) throws IOException {
        TornTail last = condition.manifest().ending() == Ending.TORN ? truncate(condition.manifest()) : null;
        for (FileCondition log : condition.logs()) {
            if (log.ending() == Ending.TORN) {
                last = truncate(log);
            }
        }
        return last;
    }

    /**
     * Cuts the log files at the damage and keeps only what precedes it.
     *
     * @param damaged the damaged log file
     * @param younger the log files that follow it
     */
    public static void cutDamaged(FileCondition damaged, List<Path> younger) throws IOException {
        // Move the younger files first: the damage stays evident until the damaged file is cut.
        for (Path file : younger) {
            Files.move(file, file.resolveSibling(file.getFileName() + CUT + 0), StandardCopyOption.ATOMIC_MOVE);
        }
        Directories.sync(damaged.file().toAbsolutePath().getParent());
        truncate(damaged);
    }

    private static TornTail truncate(FileCondition condition) throws IOException {
        Path file = condition.file();
        long from = condition.soundBytes();
        Path copy = file.resolveSibling(file.getFileName() + CUT + from);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer tail = ByteBuffer.allocate((int) (condition.writtenBytes() - from));
            int read = 0;
            while (tail.hasRemaining() && read >= 0) {
                read = channel.read(tail, from + tail.position());
            }
            try (FileChannel kept = FileChannel.open(
                    copy, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
                tail.flip();
                while (tail.hasRemaining()) {
                    kept.write(tail);
                }
                kept.force(true);
            }
            Directories.sync(file.toAbsolutePath().getParent());
            channel.truncate(from);
            channel.force(true);
        }
        return new TornTail(file, from, condition.writtenBytes() - from, copy);
    }

    /** Whether a file is an end that was cut off. */
    public static boolean isCutOff(Path file) {
        return file.getFileName().toString().contains(CUT);
    }
}
