package dev.seaworthy.sim.application;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * A state in a form that people can compare.
 *
 * @param text the state's own description; empty if it has none
 * @param content its snapshot
 */
public record StateDescription(String text, byte[] content) {
    /** How much is shown around the first difference, on each side. */
    private static final int BEFORE_MAX = 20;

    private static final int AFTER_MAX = 40;

    /** From here on, bytes are in no text. They begin many negative numbers. */
    private static final int FIRST_NEVER_IN_UTF_8 = 0xF5;

    /** What decoding puts in place of bytes that are no text. */
    private static final char NO_CHARACTER = '\uFFFD';

    private static final String OTHER_ORDER =
            ". Both have the same bytes in another order. If that order means nothing,"
                    + " as in a hash table, this is a limit of the test, which compares bytes: write them sorted";

    private static final int WORD_MIN = 3;
    private static final int BYTES_BEFORE = 4;
    private static final int BYTES_AFTER = 8;

    public long size() {
        return 2L * text.length() + content.length;
    }

    /** What differs, in the form {@code "; first difference: X instead of Y"}; empty if nothing does. */
    public String insteadOf(StateDescription other) {
        if (!text.equals(other.text)) {
            return describeDifference(
                    text.getBytes(StandardCharsets.UTF_8), other.text.getBytes(StandardCharsets.UTF_8));
        }
        return Arrays.equals(content, other.content) ? "" : describeDifference(content, other.content);
    }

    private static String describeDifference(byte[] here, byte[] there) {
        int at = Arrays.mismatch(here, there);
        return "; first difference: " + around(here, at) + " instead of " + around(there, at)
                + (here.length > Long.BYTES && Arrays.equals(sorted(here), sorted(there)) ? OTHER_ORDER : "");
    }

    private static byte[] sorted(byte[] bytes) {
        byte[] copy = bytes.clone();
        Arrays.sort(copy);
        return copy;
    }

    /** The text that stands there, or the bytes from there on where there is none. */
    private static String around(byte[] bytes, int at) {
        int from = at;
        while (from > 0 && at - from < BEFORE_MAX && isText(bytes[from - 1])) {
            from--;
        }
        int to = at;
        while (to < bytes.length && to - at < AFTER_MAX && isText(bytes[to])) {
            to++;
        }
        if (at == bytes.length && from == at) {
            return "the end";
        }
        while (from < at && isInCharacter(bytes[from])) {
            from++;
        }
        while (to < bytes.length && isInCharacter(bytes[to])) {
            to++;
        }
        String text = new String(bytes, from, to - from, StandardCharsets.UTF_8);
        // A byte or two of a number can be characters by chance.
        boolean isWord = to - from >= Math.min(WORD_MIN, bytes.length);
        if (isWord && (to > at || at == bytes.length) && text.indexOf(NO_CHARACTER) < 0) {
            return '"' + text + '"';
        }
        int first = Math.max(0, at - BYTES_BEFORE);
        int end = Math.min(bytes.length, at + BYTES_AFTER);
        return "0x" + HexFormat.of().formatHex(bytes, first, end) + after(bytes, first);
    }

    /** The last word before these bytes, which often is the key of a value: {@code after "ann"}; or nothing. */
    private static String after(byte[] bytes, int end) {
        int to = end;
        for (int from = end - 1; from >= Math.max(0, end - BEFORE_MAX); from--) {
            if (!isText(bytes[from])) {
                to = from;
            } else if (from == 0 || !isText(bytes[from - 1])) {
                String word = new String(bytes, from, to - from, StandardCharsets.UTF_8);
                if (to - from >= WORD_MIN && word.indexOf(NO_CHARACTER) < 0) {
                    return " after \"" + word + '"';
                }
            }
        }
        return "";
    }

    /** Whether it can be a part of a text in UTF-8. */
    private static boolean isText(byte each) {
        int unsigned = each & 0xFF;
        return unsigned >= ' ' && unsigned <= '~' || unsigned >= 0x80 && unsigned < FIRST_NEVER_IN_UTF_8;
    }

    /** Whether it is the second or a later byte of a character in UTF-8. */
    private static boolean isInCharacter(byte each) {
        return (each & 0xC0) == 0x80;
    }
}
