package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.platform.OsErrorAdvice;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds in LevelDB's info log, the file {@value #NAME}, the errors that LevelDB reports nowhere else:
 *
 * <ul>
 *   <li>A write or sync of the MANIFEST that failed. LevelDB goes on if it can read back what it wrote, and deletes
 *       files that are needed if the MANIFEST did not reach the disk.
 *   <li>A table that could not be written. LevelDB retries indefinitely and blocks writers.
 *   <li>While opening, a log file that could not be read or moved to a table. LevelDB forgets the error if it succeeds
 *       with the next log file, and deletes both.
 * </ul>
 *
 * <p>LevelDB's binding can also pass these messages to Java, but the thread that writes them would then keep the JVM
 * from ending.
 *
 * <p>Not thread safe.
 */
final class LevelDbInfoLog implements AutoCloseable {
    private static final String NAME = "LOG";
    /** Time, thread, message. */
    private static final Pattern LINE = Pattern.compile("\\S+ \\S+ (.*)");

    private static final Pattern TABLE = Pattern.compile("Level-0 table #\\d+: \\d+ bytes (.*)");
    private static final Pattern DROPPED = Pattern.compile(".*: dropping \\d+ bytes; .*");
    private static final Pattern FAILED =
            Pattern.compile("(?:MANIFEST write|Compaction error|Waiting after background compaction error): (.*)");
    private static final String RECOVERING = "Recovering log #";
    private static final int READ_BYTES = 8 << 10;

    private final RandomFile file;
    private final byte[] buffer = new byte[READ_BYTES];
    private final StringBuilder unfinished = new StringBuilder();
    private long position;
    private boolean opened;
    private int recovered;
    private String failure;
    private String damage;
    private String shortage;

    /** Opens the info log of a store that LevelDB has just opened. */
    LevelDbInfoLog(Path directory) throws IOException {
        file = RandomFile.forReading(directory.resolve(NAME));
    }

    /** Reads what LevelDB has written since the last call. Returns whether that was anything. */
    boolean read() throws IOException {
        boolean any = false;
        for (int count = readText(); count > 0; count = readText()) {
            any = true;
            unfinished.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
            takeLines();
        }
        return any;
    }

    /** On Windows, the file is a memory map whose unwritten rest reads as zeros, and has to be read again. */
    private int readText() throws IOException {
        int read = file.read(position, buffer, 0, buffer.length);
        int count = 0;
        while (count < read && buffer[count] != 0) {
            count++;
        }
        position += count;
        return count;
    }

    private void takeLines() {
        int from = 0;
        for (int end = unfinished.indexOf("\n"); end >= 0; end = unfinished.indexOf("\n", from)) {
            byte[] bytes = unfinished.substring(from, end).getBytes(StandardCharsets.ISO_8859_1);
            // The error messages of Windows end with a carriage return.
            Matcher line = LINE.matcher(new String(bytes, StandardCharsets.UTF_8).stripTrailing());
            if (line.matches()) {
                parseMessage(line.group(1));
            }
            from = end + 1;
        }
        unfinished.delete(0, from);
    }

    private void parseMessage(String message) {
        Matcher table = TABLE.matcher(message);
        Matcher failed = FAILED.matcher(message);
        if (table.matches()) {
            shortage = null;
            if (!table.group(1).equals("OK")) {
                tableFailed(table.group(1));
            }
        } else if (failed.matches()) {
            // LevelDB waits after every error, also after one that is known and will pass.
            if (!message.startsWith("MANIFEST") && failed.group(1).startsWith("Corruption: ")) {
                onDamage(failed.group(1));
            } else if (!message.startsWith("Waiting") || shortage == null) {
                fail(failed.group(1));
            }
        } else if (DROPPED.matcher(message).matches()) {
            fail(message);
        } else if (message.startsWith(RECOVERING)) {
            recovered++;
        }
    }

    /**
     * Once the store is open, LevelDB writes the same table again, to a new file, which is right if only a descriptor
     * was missing.
     */
    private void tableFailed(String reason) {
        if (opened && OsErrorAdvice.isShortage(reason)) {
            shortage = reason;
        } else {
            fail(reason);
        }
    }

    /** Records damage that a compaction has met. */
    void onDamage(String reason) {
        damage = damage == null ? reason : damage;
    }

    private void fail(String reason) {
        if (failure == null) {
            failure = reason;
        }
    }

    /** The first error that LevelDB has hidden, or else the damage that a compaction has met; null for none. */
    String failure() {
        return failure == null ? damage : failure;
    }

    /** Whether reads may miss data. A damaged block fails only the reads that meet it. */
    boolean mayHaveLostData() {
        return failure != null;
    }

    /** Why a table cannot be written at the moment; null if it can. */
    String shortage() {
        return shortage;
    }

    /**
     * Reads what LevelDB wrote while it opened the store.
     *
     * @param logs the number of log files that it had to read
     */
    void readOpening(int logs) throws IOException {
        read();
        if (recovered < logs) {
            fail("only " + recovered + " of " + logs + " log files could be opened");
        }
        opened = true;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
