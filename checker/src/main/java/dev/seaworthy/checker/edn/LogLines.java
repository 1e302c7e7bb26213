package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads a history from a Jepsen log: lines {@code LEVEL jepsen.util - PROCESS :type :f VALUE}, or with
 * {@code jepsen.util:} or {@code jepsen.print:} in front as newer releases write them, or with nothing in front as in
 * {@code history.txt}. Anything after the value is ignored. Other messages, on one line or several, are skipped unless
 * they look like an operation. Not thread-safe.
 */
final class LogLines {
    /** Every line that has an operation names one of these loggers; which one depends on Jepsen's release. */
    private static final byte[][] LOGGERS = {
        "jepsen.util".getBytes(StandardCharsets.US_ASCII), "jepsen.print".getBytes(StandardCharsets.US_ASCII)
    };

    /** Text that follows a logger's name, or that precedes the thread name in newer logs. */
    private static final String[] ANY_LOGGER = {" - ", "\t["};

    private static final Keyword OK = new Keyword("ok");
    private static final List<String> TYPES = List.of(":invoke", ":ok", ":fail", ":info");
    private static final int[] FIELDS = {RawEvent.PROCESS, RawEvent.TYPE, RawEvent.FUNCTION, RawEvent.VALUE};
    private static final int LINE_BYTES_MAX = 1 << 24;
    private static final String PROBLEM =
            "expected operations in EDN or JSON, or lines like INFO  jepsen.util - 0 :invoke :read nil";

    private final ByteSource source;
    private final HistoryAssembler assembler;
    private final ByteArray line = new ByteArray();
    private final ByteSource fields;
    private final EdnScanner scanner;
    private final RawEvent event = new RawEvent();
    /** Whether the current line is the last one and has no line end. */
    private boolean isLastUnended;
    /** Whether something follows the value of the last operation: an error, which may go on in the next lines. */
    private boolean hasError;

    LogLines(ByteSource source, HistoryAssembler assembler) {
        this.source = source;
        this.assembler = assembler;
        this.fields = source.part();
        this.scanner = new EdnScanner(fields);
    }

    void readAll() {
        boolean found = false;
        boolean mayGoOn = false;
        long first = source.position();
        while (source.peek() != ByteSource.END) {
            long position = source.position();
            takeLine(position);
            int logger = findLogger(0);
            if (logger >= 0) {
                boolean isOperation = read(endOfLogger(logger), position);
                found |= isOperation;
                mayGoOn = !isOperation || hasError;
            } else if (isBare()) {
                found |= read(0, position);
                mayGoOn = false;
            } else {
                String text = line.toText();
                mayGoOn |= isOtherLoggers(text);
                if (!text.isBlank() && (!mayGoOn || hasType(text))) {
                    throw source.problem(position, PROBLEM);
                }
            }
        }
        if (!found) {
            throw source.problem(first, PROBLEM);
        }
    }

    private void takeLine(long position) {
        line.clear();
        for (int next = source.peek(); next != ByteSource.END && !isLineEnd(next); next = source.peek()) {
            line.add(next);
            source.skip();
            if (line.length() > LINE_BYTES_MAX) {
                throw source.problem(position, "expected no line longer than " + LINE_BYTES_MAX + " bytes");
            }
        }
        isLastUnended = source.peek() == ByteSource.END;
        if (!isLastUnended) {
            source.skip();
        }
    }

    /** A line that ends with both characters is followed by an empty one, which does no harm. */
    private static boolean isLineEnd(int next) {
        return next == '\n' || next == '\r';
    }

    private static boolean isOtherLoggers(String text) {
        return Stream.of(ANY_LOGGER).anyMatch(text::contains);
    }

    /** Whether the line begins with a process and the type of an event, without a logger. */
    private boolean isBare() {
        if (line.length() == 0 || line.at(0) != ':' && !isNumber(0)) {
            return false;
        }
        String[] words = line.toText().split("\\s+", 3);
        return words.length > 1 && TYPES.contains(words[1]);
    }

    /** Whether any word of this text is the type of an event, which means that it is or was an operation. */
    private static boolean hasType(String text) {
        return Stream.of(text.split("\\s+", -1)).anyMatch(TYPES::contains);
    }

    /** Only clients invoke, and sometimes the nemesis. Leaving out a client would change the verdict. */
    private static boolean isNamedClient(String event) {
        String[] words = event.split("\\s+", 3);
        return words.length > 1 && words[1].equals(":invoke") && !words[0].equals(":nemesis");
    }

    /** Adds the operation that follows the logger's name. Returns false if there is none. */
    private boolean read(int afterLogger, long linePosition) {
        int start = afterLogger;
        while (start < line.length() && isGap(start)) {
            start++;
        }
        boolean numbered = start < line.length() && isNumber(start);
        boolean isEvent = hasType(line.toText(start));
        boolean isNamed = start < line.length() && line.at(start) == ':';
        if (!numbered && (!isEvent || (isNamed && !isNamedClient(line.toText(start))))) {
            if (isEvent) {
                assembler.otherEvent();
            }
            return false;
        }
        int second = findLogger(start);
        if (second >= 0) {
            throw source.problem(columnAt(second, linePosition), "expected one operation in a line, found a second");
        }
        fields.show(line.array(), start, line.length(), columnAt(start, linePosition));
        event.begin(scanner.position());
        for (int field : FIELDS) {
            long position = scanner.position();
            event.set(field, scanner.value(), position);
        }
        assembler.add(event);
        hasError = fields.peek() != ByteSource.END;
        refuseCutOff();
        return true;
    }

    /**
     * Rejects an answer that may be only the beginning of one, such as 1 for 12, because the log ends right after it.
     */
    private void refuseCutOff() {
        boolean growsFurther =
                event.content(RawEvent.VALUE) instanceof Number || event.content(RawEvent.VALUE) instanceof Keyword;
        if (isLastUnended
                && growsFurther
                && fields.peek() == ByteSource.END
                && OK.equals(event.content(RawEvent.TYPE))) {
            throw source.problem(
                    event.position(RawEvent.VALUE),
                    "expected a line end after the last value, which may be cut off; add one if it is complete");
        }
    }

    private boolean isNumber(int start) {
        int digit = line.at(start) == '-' ? start + 1 : start;
        return digit < line.length() && line.at(digit) >= '0' && line.at(digit) <= '9';
    }

    /**
     * Whether this byte belongs to the gap between the logger's name and the message: blanks, and a hyphen or colon on
     * its own.
     */
    private boolean isGap(int at) {
        boolean isMark = line.at(at) == '-' || line.at(at) == ':';
        return isBlank(at) || isMark && (at + 1 == line.length() || isBlank(at + 1));
    }

    private boolean isBlank(int at) {
        return line.at(at) == ' ' || line.at(at) == '\t';
    }

    /** Where the next name of a logger begins, or -1. */
    private int findLogger(int from) {
        for (int at = from; at < line.length(); at++) {
            if (endOfLogger(at) >= 0) {
                return at;
            }
        }
        return -1;
    }

    /**
     * The end of the logger's name that begins here, or -1. Names of classes and functions, as in
     * {@code #object[jepsen.util.Forgettable}, only contain it.
     */
    private int endOfLogger(int start) {
        if (start > 0 && !isBlank(start - 1)) {
            return -1;
        }
        for (byte[] logger : LOGGERS) {
            int end = start + logger.length;
            if (isAt(start, logger) && (end == line.length() || isGap(end))) {
                return end;
            }
        }
        return -1;
    }

    private boolean isAt(int start, byte[] wanted) {
        int end = start + wanted.length;
        return end <= line.length() && Arrays.equals(line.array(), start, end, wanted, 0, wanted.length);
    }

    private long columnAt(int index, long linePosition) {
        int column = ByteSource.columnOf(linePosition);
        for (int i = 0; i < index; i++) {
            if (line.at(i) >= 0 || line.at(i) >= (byte) 0xC0) {
                column++;
            }
        }
        return ByteSource.pack(ByteSource.lineOf(linePosition), column);
    }
}
