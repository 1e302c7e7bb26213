package dev.seaworthy.checker;

import org.jetbrains.annotations.ApiStatus;

/** Cuts long words short, so that a sentence about a huge value stays readable. Stateless. */
@ApiStatus.Internal
public final class Shortened {
    private static final int LENGTH_MAX = 100;
    private static final int HEAD = 20;

    private Shortened() {}

    /** Leaves out the middle: words begin with a function, and growing values differ at their end. */
    public static String of(String words) {
        return words.length() <= LENGTH_MAX
                ? words
                : words.substring(0, HEAD) + "…" + words.substring(words.length() - LENGTH_MAX + HEAD);
    }

    /** A value of a history in words: strings in quotation marks, and nil if there is none. */
    public static String value(Object value) {
        if (value.equals(Keyword.ABSENT)) {
            return "nil";
        }
        return value instanceof String text ? '"' + of(text) + '"' : of(String.valueOf(value));
    }
}
