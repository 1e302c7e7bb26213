package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;

/**
 * Parses the numbers of EDN. Stateless.
 *
 * <p>Accepts 64-bit integers and floating-point numbers, each with or without the suffix for arbitrary precision.
 * Ratios and larger integers with that suffix become keywords with the same text: histories have no type for them, and
 * only compare them. Rejects numbers with leading zeros, which some readers take for octal, and other radixes.
 */
final class EdnNumbers {
    private static final int DECIMAL = 10;
    private static final int SAFE_DIGITS = 18;
    private static final double EXACT_MAX = 1L << 53;

    private EdnNumbers() {}

    /** The value of this word, or an {@link EdnScanner.Unreadable} if it is not a supported number. */
    static Object number(ByteArray word, long position) {
        int length = word.length();
        boolean negative = word.at(0) == '-';
        int start = negative || word.at(0) == '+' ? 1 : 0;
        int end = digitsEnd(word, start);
        boolean leadingZero = end - start > 1 && word.at(start) == '0';
        if (end == start || leadingZero) {
            return unreadable(word, position);
        }
        if (end == length || end == length - 1 && word.at(end) == 'N') {
            return end - start <= SAFE_DIGITS ? small(word, start, end, negative) : large(word, end, position);
        }
        boolean isRatio = word.at(end) == '/' && end + 1 < length && digitsEnd(word, end + 1) == length;
        return isRatio ? new Keyword(word.toText()) : fraction(word, end, position);
    }

    /** The same number as a {@link Long} if it has no fraction and a double holds it exactly. */
    static Object wholeIfPossible(Object number) {
        boolean isWhole = number instanceof Double real && Math.rint(real) == real && Math.abs(real) <= EXACT_MAX;
        return isWhole ? Long.valueOf(((Double) number).longValue()) : number;
    }

    private static Long small(ByteArray word, int start, int end, boolean negative) {
        long value = 0;
        for (int i = start; i < end; i++) {
            value = value * DECIMAL + (word.at(i) - '0');
        }
        return negative ? -value : value;
    }

    private static Object large(ByteArray word, int end, long position) {
        try {
            return Long.valueOf(word.toText().substring(0, end));
        } catch (NumberFormatException tooLarge) {
            return end < word.length() ? new Keyword(word.toText()) : unreadable(word, position);
        }
    }

    private static Object fraction(ByteArray word, int wholeEnd, long position) {
        int length = word.length();
        int at = wholeEnd;
        if (word.at(at) == '.') {
            at = digitsEnd(word, at + 1);
        }
        if (at < length && (word.at(at) == 'e' || word.at(at) == 'E')) {
            int digits = at + 1;
            if (digits < length && (word.at(digits) == '-' || word.at(digits) == '+')) {
                digits++;
            }
            at = digitsEnd(word, digits);
            if (at == digits) {
                return unreadable(word, position);
            }
        }
        boolean precise = at == length - 1 && word.at(at) == 'M';
        return at == length || precise ? Double.valueOf(word.toText().substring(0, at)) : unreadable(word, position);
    }

    private static int digitsEnd(ByteArray word, int start) {
        int end = start;
        while (end < word.length() && word.at(end) >= '0' && word.at(end) <= '9') {
            end++;
        }
        return end;
    }

    private static EdnScanner.Unreadable unreadable(ByteArray word, long position) {
        return new EdnScanner.Unreadable(position, "expected a number that fits 64 bits, found " + word.toText());
    }
}
