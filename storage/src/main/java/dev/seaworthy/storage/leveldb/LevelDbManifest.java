package dev.seaworthy.storage.leveldb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The state that LevelDB's MANIFEST describes after all of its edits: the tables, the live log files, and the last
 * sequence number. Each record of the file is an edit, a series of tagged fields. Numbers are stored with 7 bits per
 * byte, the lowest first.
 *
 * <p>Not thread safe.
 */
public final class LevelDbManifest implements LevelDbLogScan.Visitor {
    private static final int COMPARATOR = 1;
    private static final int LOG_NUMBER = 2;
    private static final int NEXT_FILE_NUMBER = 3;
    private static final int LAST_SEQUENCE = 4;
    private static final int COMPACT_POINTER = 5;
    private static final int DELETED_FILE = 6;
    private static final int NEW_FILE = 7;
    private static final int PREVIOUS_LOG_NUMBER = 9;
    private static final String ORDER = "leveldb.BytewiseComparator";
    private static final int SHIFT_MAX = 63;

    /** @param firstKey with its tag */
    record Placement(int level, byte[] firstKey) {}

    private final Map<Long, Long> tables = new TreeMap<>();
    private final Map<Long, Placement> placements = new TreeMap<>();

    private long logNumber;
    private long previousLogNumber;
    private long lastSequence;

    private byte[] edit;
    private int at;

    /** The tables of the store: size in bytes by file number. */
    Map<Long, Long> tables() {
        return tables;
    }

    /** Where one of those tables is. */
    Placement placementOf(long table) {
        return placements.get(table);
    }

    /** The number of the oldest live log file; all younger ones are live, too. */
    long logNumber() {
        return logNumber;
    }

    /** The number of one more live log file; 0 for none. */
    long previousLogNumber() {
        return previousLogNumber;
    }

    /** The sequence number of the last change at the time of the last edit, or of an earlier change. */
    long lastSequence() {
        return lastSequence;
    }

    @Override
    public String record(long offset, byte[] data) {
        edit = data;
        at = 0;
        try {
            while (at < edit.length) {
                field((int) number());
            }
            return null;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return "an edit that cannot be read (" + e.getMessage() + ")";
        }
    }

    private void field(int tag) {
        switch (tag) {
            case COMPARATOR -> requireOrder(new String(bytes(), StandardCharsets.ISO_8859_1));
            case LOG_NUMBER -> logNumber = number();
            case NEXT_FILE_NUMBER -> number();
            case LAST_SEQUENCE -> lastSequence = number();
            case COMPACT_POINTER -> {
                number();
                bytes();
            }
            case DELETED_FILE -> {
                number();
                long table = number();
                tables.remove(table);
                placements.remove(table);
            }
            case NEW_FILE -> {
                int level = (int) number();
                long table = number();
                tables.put(table, number());
                placements.put(table, new Placement(level, bytes()));
                bytes();
            }
            case PREVIOUS_LOG_NUMBER -> previousLogNumber = number();
            default -> throw new IllegalArgumentException("unknown field " + tag);
        }
    }

    private static void requireOrder(String comparator) {
        if (!comparator.equals(ORDER)) {
            throw new IllegalArgumentException("ordered by " + comparator);
        }
    }

    private byte[] bytes() {
        long size = number();
        if (size < 0 || size > edit.length - at) {
            throw new IllegalArgumentException("a field of " + size + " bytes");
        }
        byte[] bytes = Arrays.copyOfRange(edit, at, at + (int) size);
        at += (int) size;
        return bytes;
    }

    private long number() {
        long value = 0;
        for (int shift = 0; shift <= SHIFT_MAX; shift += 7) {
            byte next = edit[at++];
            value |= (long) (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("a number without end");
    }
}
