package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.util.Arrays;

/**
 * The content of one event of a file, unchecked, with the position of each field. Reused for all events. Not
 * thread-safe.
 */
final class RawEvent {
    static final int PROCESS = 0;
    static final int TYPE = 1;
    static final int FUNCTION = 2;
    static final int KEY = 3;
    static final int VALUE = 4;

    private static final int FIELDS = 5;
    private static final long NOWHERE = -1;

    private final Object[] contents = new Object[FIELDS];
    private final long[] positions = new long[FIELDS];
    private long position;
    private int operation;
    private Object time;

    /** The field of this name, or -1 if histories do not have it. */
    static int fieldOf(Keyword name) {
        return switch (name.name()) {
            case "process" -> PROCESS;
            case "type" -> TYPE;
            case "f" -> FUNCTION;
            case "key" -> KEY;
            case "value" -> VALUE;
            default -> -1;
        };
    }

    /** Clears all fields for an event that begins at this position. */
    void begin(long at) {
        position = at;
        operation = -1;
        time = null;
        Arrays.fill(contents, null);
        Arrays.fill(positions, NOWHERE);
    }

    void set(int field, Object content, long at) {
        contents[field] = content;
        positions[field] = at;
    }

    /** The time is an additional field, which is neither checked nor part of the history. */
    void setTime(Object content) {
        time = content;
    }

    Object time() {
        return time;
    }

    boolean has(int field) {
        return positions[field] != NOWHERE;
    }

    /** The content of this field; null if the event does not have it. */
    Object content(int field) {
        return contents[field];
    }

    /** The position of this field. */
    long position(int field) {
        return positions[field];
    }

    /** The position of the event. */
    long position() {
        return position;
    }

    /** Records that the event begins or completes this operation of a client. */
    void setOperation(int index) {
        operation = index;
    }

    /** The operation that the event begins or completes; negative if the event does not come from a client. */
    int operation() {
        return operation;
    }
}
