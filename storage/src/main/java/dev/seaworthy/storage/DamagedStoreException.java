package dev.seaworthy.storage;

import dev.seaworthy.engine.machine.DataCorruption;
import java.nio.file.Path;

/**
 * The files of a store are not as they were written: acknowledged data may be lost. Nothing was changed, so all
 * evidence is preserved.
 */
public final class DamagedStoreException extends StoreException implements DataCorruption {
    private static final long serialVersionUID = 1L;

    /** The offset of damage that concerns a file as a whole. */
    public static final long WHOLE_FILE = -1;

    private final transient Path file;
    private final long offset;
    private final String reason;

    /**
     * Reports damage.
     *
     * @param file the damaged file
     * @param offset where the damage begins, in bytes; {@link #WHOLE_FILE} for the file as a whole
     * @param reason what is wrong, in a few words
     * @param cause LevelDB's exception; null if LevelDB was not involved
     */
    public DamagedStoreException(Path file, long offset, String reason, Throwable cause) {
        super(
                describe(file, offset, reason)
                        + ". Nothing was repaired, because that drops data silently. What this replica promised may be"
                        + " lost: keep a copy of the directory, remove the member from the cluster, wipe the directory"
                        + " and let it join again as a new one" + IF_LAST_COPY,
                cause);
        this.file = file;
        this.offset = offset;
        this.reason = reason;
    }

    @Override
    public String evidence() {
        return describe(file, offset, reason);
    }

    private static String describe(Path file, long offset, String reason) {
        return file + (offset == WHOLE_FILE ? " " : " is damaged at byte " + offset + ": ") + reason;
    }

    /** The damaged file; null after deserialization. */
    public Path file() {
        return file;
    }

    /** Where the damage begins, in bytes, or {@link #WHOLE_FILE}. */
    public long offset() {
        return offset;
    }

    /** What is wrong, in a few words. */
    public String reason() {
        return reason;
    }
}
