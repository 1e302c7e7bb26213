package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.List;

/** The kinds of the parts of a transaction: lists {@code [function key value]}, where a read may omit a nil. */
public enum MicroOperation {
    READ,
    WRITE,
    APPEND;

    private static final int SIZE = 3;

    /** The kind of a part; null if it is none. In JSON, the functions are strings. */
    public static MicroOperation of(Object part) {
        if (!(part instanceof List<?> list) || list.size() < SIZE - 1 || list.size() > SIZE) {
            return null;
        }
        return switch (list.get(0) instanceof Keyword word ? word.name() : list.get(0) instanceof String it ? it : "") {
            case "r", "read" -> READ;
            case "w", "write" -> list.size() == SIZE ? WRITE : null;
            case "append" -> list.size() == SIZE ? APPEND : null;
            default -> null;
        };
    }

    /** The parts with the values read, as far as they are known: the answer repeats the input and fills them in. */
    public static List<?> allOf(Operation transaction) {
        return (List<?>) (transaction.isOk() ? transaction.output() : transaction.input());
    }

    /** Never null. */
    public static Object key(Object part) {
        return Keyword.absentIfNull(((List<?>) part).get(1));
    }

    /** Never null. */
    public static Object value(Object part) {
        return ((List<?>) part).size() < SIZE ? Keyword.ABSENT : Keyword.absentIfNull(((List<?>) part).get(2));
    }

    /** The list that a read saw. One that does not exist is read as nil. */
    public static List<?> elements(Object part) {
        return value(part) instanceof List<?> list ? list : List.of();
    }
}
