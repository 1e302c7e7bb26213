package dev.seaworthy.checker.edn;

import dev.seaworthy.checker.Keyword;
import java.util.HexFormat;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** Writes values as EDN, each on one line. Stateless. */
@ApiStatus.Internal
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
        switch (value) {
            case String string -> string(text, string);
            case Record _ when !(value instanceof Keyword) -> string(text, value.toString());
            case List<?> list -> {
                text.append(list instanceof MapAsList ? '{' : '[');
                for (int i = 0; i < list.size(); i++) {
                    text.append(i == 0 ? "" : " ");
                    value(text, list.get(i));
                }
                text.append(list instanceof MapAsList ? '}' : ']');
            }
            case Double number
            when !Double.isFinite(number) ->
                text.append(Double.isNaN(number) ? "##NaN" : number > 0 ? "##Inf" : "##-Inf");
            case Long _, Double _, Boolean _, Keyword _ -> text.append(value);
            case null -> text.append("nil");
            default ->
                throw new IllegalArgumentException(
                        "not a value of histories: " + value + " (" + value.getClass() + ")");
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
