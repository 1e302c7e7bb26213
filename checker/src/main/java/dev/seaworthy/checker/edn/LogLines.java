package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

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

    private static final Keyword OK = new Keyword("ok");
    private static final int[] FIELDS = {RawEvent.PROCESS, RawEvent.TYPE, RawEvent.FUNCTION, RawEvent.VALUE};
    private static final int LINE_BYTES_MAX = 1 << 24;
    private static final String SECOND_OPERATION = "expected one operation in a line, found a second";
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
        // A logger writes in its machine's code page. Only the fields of operations have to be UTF-8.
        source.tolerateInvalidBytes();
        boolean found = false;
        // Build tools and the JVM print before the first message.
        boolean mayContinue = true;
        long first = source.position();
        while (source.peek() != ByteSource.END) {
            long position = source.position();
            takeLine(position);
            String text = line.toText();
            int message = LogSyntax.isEvent(text) ? 0 : endOfFirstLogger();
            if (message >= 0) {
                boolean isOperation = read(message, position);
                found |= isOperation;
                mayContinue = !isOperation || hasError;
            } else {
                mayContinue |= LogSyntax.beginsMessage(text);
                if (!text.isBlank() && (!mayContinue || LogSyntax.resemblesOperation(text))) {
                    throw source.problem(position, PROBLEM);
                }
            }
        }
        if (!found) {
            throw source.toleratedProblem().orElseGet(() -> source.problem(first, PROBLEM));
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

    /** Adds the operation that follows the logger's name. Returns false if there is none. */
    private boolean read(int afterLogger, long linePosition) {
        int start = endOfGap(afterLogger);
        String message = line.toText(start);
        if (LogSyntax.isEventOfNonClient(message)) {
            // Without the process and the type.
            assembler.otherEvent(
                    null, message.replaceFirst("\\S+\\s+\\S+\\s*", "").replace('\t', ' '));
            return false;
        }
        if (!LogSyntax.isEvent(message) && !LogSyntax.resemblesOperation(message)) {
            return false;
        }
        for (int second = findLogger(start); second >= 0; second = findLogger(second + 1)) {
            if (LogSyntax.isEvent(line.toText(endOfGap(endOfLogger(second))))) {
                throw source.problem(columnAt(second, linePosition), SECOND_OPERATION);
            }
        }
        fields.setBytes(line.array(), start, line.length(), columnAt(start, linePosition));
        event.begin(scanner.position());
        boolean isValueSkipped = LogSyntax.hasExceptionAsUnusedValue(message);
        for (int field : FIELDS) {
            long position = scanner.position();
            event.set(field, field == RawEvent.VALUE && isValueSkipped ? null : scanner.value(), position);
        }
        assembler.add(event);
        hasError = fields.peek() != ByteSource.END;
        if (hasError && LogSyntax.hasSecondOperation(message)) {
            throw source.problem(fields.position(), SECOND_OPERATION);
        }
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

    /** Where the first name of a logger in the line ends, or -1. */
    private int endOfFirstLogger() {
        int logger = findLogger(0);
        return logger < 0 ? -1 : endOfLogger(logger);
    }

    private int endOfGap(int from) {
        int end = from;
        while (end < line.length() && isGap(end)) {
            end++;
        }
        return end;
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
