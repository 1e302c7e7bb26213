package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.HistoryFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A reader of UTF-8 text, byte by byte, that tracks line and column. Only a window of the text is in memory.
 *
 * <p>Bytes that are not UTF-8 are rejected when the reader reaches them, unless it tolerates them. Columns count
 * characters. Not thread-safe.
 */
final class ByteSource {
    /** The value returned after the last byte. */
    static final int END = -1;

    private static final int WINDOW_BYTES = 1 << 16;
    private static final int LINE_SHIFT = 32;
    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};

    private final String name;
    private final InputStream in;
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final CharBuffer discarded = CharBuffer.allocate(1 << 12);
    private byte[] window;
    private int at;
    private int limit;
    /** How many bytes precede the window. */
    private long before;

    private boolean ended;
    /** Whether the byte after the window is not valid UTF-8. */
    private boolean damaged;
    /** The end of the bytes in the window, including an incomplete character, and those from an invalid one on. */
    private int filled;

    private boolean tolerant;
    /** The first invalid byte that was tolerated; null if there was none. */
    private HistoryFormatException tolerated;

    private int line = 1;
    /** The offset of the first byte of this line, minus the columns that precede it. */
    private long lineStart;
    /** How many bytes of this line so far are continuation bytes of a character. */
    private int continuations;

    private int captureFrom = -1;
    private final ByteArray captured = new ByteArray();

    /** A source that reads this stream and does not close it. Error messages refer to it by {@code name}. */
    ByteSource(String name, InputStream in) {
        this.name = name;
        this.in = in;
        this.window = new byte[WINDOW_BYTES];
        takeIn();
        if (limit >= BYTE_ORDER_MARK.length && Arrays.equals(window, 0, 3, BYTE_ORDER_MARK, 0, 3)) {
            at = BYTE_ORDER_MARK.length;
            lineStart = at;
        }
    }

    /** A source with the same name for parts of this one. It has no bytes until {@link #setBytes} provides some. */
    ByteSource part() {
        return new ByteSource(name);
    }

    private ByteSource(String name) {
        this.name = name;
        this.in = null;
        this.ended = true;
        this.window = new byte[0];
    }

    /** Moves to the first of these bytes. {@code position} is its position in the whole text. */
    void setBytes(byte[] bytes, int from, int to, long position) {
        window = bytes;
        at = from;
        limit = from;
        filled = to;
        validate();
        line = lineOf(position);
        lineStart = from - (columnOf(position) - 1L);
        continuations = 0;
        before = 0;
    }

    /** Passes invalid bytes on. The caller must parse values only through a {@link #part}, which rejects them. */
    void tolerateInvalidBytes() {
        tolerant = true;
    }

    /** The error for the first invalid byte that was passed on. */
    Optional<HistoryFormatException> toleratedProblem() {
        return Optional.ofNullable(tolerated);
    }

    /** The next byte, 0 to 255, or {@link #END}. */
    int peek() {
        return at < limit ? window[at] & 0xFF : refill();
    }

    /** The byte after the next one, or {@link #END}. */
    int peekSecond() {
        if (at + 1 >= limit && !ended && !damaged) {
            window = Arrays.copyOf(window, filled + WINDOW_BYTES);
            takeIn();
        }
        return at + 1 < limit ? window[at + 1] & 0xFF : END;
    }

    /** Skips the byte that {@link #peek} returned. */
    void skip() {
        byte passed = window[at++];
        if (passed <= '\n') {
            if (passed == '\n') {
                line++;
                lineStart = before + at;
                continuations = 0;
            } else if (passed < (byte) 0xC0) {
                continuations++;
            }
        }
    }

    /**
     * Consumes the bytes before the next one of these {@link ByteClasses}, or before the end, and appends them to
     * {@code into}.
     */
    void takeUntil(int kinds, ByteArray into) {
        do {
            int start = at;
            int end = limit;
            byte[] bytes = window;
            int stop = start;
            while (stop < end && !ByteClasses.is(bytes[stop] & 0xFF, kinds)) {
                stop++;
            }
            into.add(bytes, start, stop);
            if (into.hasOtherThanPrintable()) {
                while (at < stop) {
                    skip();
                }
            }
            at = stop;
        } while (at == limit && refill() != END);
    }

    /** The line and column of the next byte, for {@link #problem}. */
    long position() {
        long column = before + at - lineStart - continuations + 1;
        return pack(line, (int) Math.min(column, Integer.MAX_VALUE));
    }

    /** Packs a position into one number; later positions are greater. */
    static long pack(int line, int column) {
        return (long) line << LINE_SHIFT | column;
    }

    static int lineOf(long position) {
        return (int) (position >>> LINE_SHIFT);
    }

    static int columnOf(long position) {
        return (int) position;
    }

    /** An exception that reports this problem at this position. */
    HistoryFormatException problem(long position, String problem) {
        return new HistoryFormatException(name, lineOf(position), columnOf(position), problem);
    }

    /** Starts remembering the bytes that are consumed. */
    void beginCapture() {
        captured.clear();
        captureFrom = at;
    }

    /** The text consumed since {@link #beginCapture}. */
    String endCapture() {
        captured.add(window, captureFrom, at);
        captureFrom = -1;
        return captured.toText();
    }

    private int refill() {
        if (damaged) {
            HistoryFormatException invalid = problem(position(), "expected UTF-8 or UTF-16 text");
            if (!tolerant) {
                throw invalid;
            }
            tolerated = invalid;
            damaged = false;
            limit = filled;
            return peek();
        }
        if (ended) {
            return END;
        }
        if (captureFrom >= 0) {
            captured.add(window, captureFrom, limit);
            captureFrom = 0;
        }
        before += limit;
        at = 0;
        // The window may end within a character.
        filled -= limit;
        System.arraycopy(window, limit, window, 0, filled);
        limit = 0;
        takeIn();
        return peek();
    }

    /** Fills the rest of the window. */
    private void takeIn() {
        try {
            filled += in.readNBytes(window, filled, window.length - filled);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        ended = filled < window.length;
        if (tolerated == null) {
            validate();
        } else {
            limit = filled;
        }
    }

    /** Advances the limit over all whole and valid characters. */
    private void validate() {
        ByteBuffer bytes = ByteBuffer.wrap(window, limit, filled - limit);
        CoderResult result;
        do {
            result = decoder.reset().decode(bytes, discarded.clear(), ended);
        } while (result.isOverflow());
        limit = bytes.position();
        damaged = result.isError();
    }
}
