package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.util.HexFormat;
import java.util.List;

/**
 * Writes values as EDN, each on one line. Stateless.
 *
 * @deprecated Internal to the checker; there is no replacement for applications.
 */
@Deprecated(since = "0.3.0")
public final class EdnText {
    private static final int FIRST_PRINTABLE = 0x20;

    private EdnText() {}

    /**
     * Returns a value as text.
     *
     * @throws IllegalArgumentException if it has a type that histories do not support
     */
    static String of(Object value) {
        StringBuilder text = new StringBuilder();
        value(text, value);
        return text.toString();
    }

    /**
     * Appends a value.
     *
     * @throws IllegalArgumentException if it has a type that histories do not support
     */
    public static void value(StringBuilder text, Object value) {
        if (value == null) {
            text.append("nil");
        } else if (value instanceof String string) {
            string(text, string);
        } else if (value instanceof Record && !(value instanceof Keyword)) {
            string(text, value.toString());
        } else if (value instanceof List<?> list) {
            text.append(list instanceof MapAsList ? '{' : '[');
            for (int i = 0; i < list.size(); i++) {
                text.append(i == 0 ? "" : " ");
                value(text, list.get(i));
            }
            text.append(list instanceof MapAsList ? '}' : ']');
        } else if (value instanceof Double number && !Double.isFinite(number)) {
            text.append(Double.isNaN(number) ? "##NaN" : number > 0 ? "##Inf" : "##-Inf");
        } else if (value instanceof Long
                || value instanceof Double
                || value instanceof Boolean
                || value instanceof Keyword) {
            text.append(value);
        } else {
            throw new IllegalArgumentException("not a value of histories: " + value + " (" + value.getClass() + ")");
        }
    }

    /** Appends a string, quoted. */
    public static void string(StringBuilder text, String string) {
        text.append('"');
        for (int i = 0; i < string.length(); i++) {
            char c = string.charAt(i);
            if (c == '"' || c == '\\') {
                text.append('\\').append(c);
            } else if (c == '\n') {
                text.append("\\n");
            } else if (c < FIRST_PRINTABLE || Character.isSurrogate(c)) {
                text.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                text.append(c);
            }
        }
        text.append('"');
    }
}
