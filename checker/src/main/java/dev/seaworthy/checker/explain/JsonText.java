package dev.seaworthy.checker.explain;

import java.util.Collection;
import java.util.HexFormat;
import org.jetbrains.annotations.ApiStatus;

/** Writes JSON that is safe inside a script element: it cannot begin a tag or a comment. Not thread-safe. */
@ApiStatus.Internal
public final class JsonText {
    private final StringBuilder text = new StringBuilder();
    private boolean needsComma;

    /** Begins an object, which {@link #endObject} ends; its members are names, each followed by a value. */
    public JsonText beginObject() {
        return append("{", /* isValue= */ false);
    }

    /** Begins an array, which {@link #endArray} ends. */
    public JsonText beginArray() {
        return append("[", /* isValue= */ false);
    }

    /** Ends the innermost object. */
    public JsonText endObject() {
        return end('}');
    }

    /** Ends the innermost array. */
    public JsonText endArray() {
        return end(']');
    }

    private JsonText end(char bracket) {
        text.append(bracket);
        needsComma = true;
        return this;
    }

    /** Writes the name of the next member. */
    public JsonText name(String name) {
        return append(quoted(name) + ':', /* isValue= */ false);
    }

    /** Writes a string, or null. */
    public JsonText value(String value) {
        return append(value == null ? "null" : quoted(value), /* isValue= */ true);
    }

    /** Writes a number. */
    public JsonText value(long value) {
        return append(Long.toString(value), /* isValue= */ true);
    }

    /** Writes a boolean. */
    public JsonText value(boolean value) {
        return append(Boolean.toString(value), /* isValue= */ true);
    }

    /** Writes an array of strings. */
    public JsonText strings(Collection<String> values) {
        beginArray();
        values.forEach(this::value);
        return endArray();
    }

    private JsonText append(String token, boolean isValue) {
        text.append(needsComma ? "," : "").append(token);
        needsComma = isValue;
        return this;
    }

    private static String quoted(String value) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            boolean half = Character.isSurrogate(c) && !isPaired(value, i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c == '<' || c == '>' || c == '&' || ControlCharacters.isOne(c) || half) {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }

    private static boolean isPaired(String value, int at) {
        char c = value.charAt(at);
        return Character.isHighSurrogate(c)
                ? at + 1 < value.length() && Character.isLowSurrogate(value.charAt(at + 1))
                : at > 0 && Character.isHighSurrogate(value.charAt(at - 1));
    }

    /** The text written so far. */
    @Override
    public String toString() {
        return text.toString();
    }
}
