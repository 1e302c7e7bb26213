package dev.seaworthy.storage;

import dev.seaworthy.storage.segment.SegmentStore;
import java.util.Locale;

/**
 * What a data directory keeps its log in. It is chosen when the directory is made, and {@link LogMigration} changes it.
 * The members of a cluster need not agree on it.
 */
public enum LogStoreKind {
    /** LevelDB: the default. */
    LEVELDB,

    /** A {@link SegmentStore}: writes less and needs no native code. */
    SEGMENTS;

    /**
     * The kind with this {@link #word}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static LogStoreKind of(String word) {
        for (LogStoreKind kind : values()) {
            if (kind.word().equals(word)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("expected leveldb or segments, not '" + word + "'");
    }

    /** Its name in options and reports. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
