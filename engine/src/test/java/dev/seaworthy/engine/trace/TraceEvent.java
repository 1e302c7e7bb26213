package dev.seaworthy.engine.trace;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * An event of a replica: a name and fields in a fixed order.
 *
 * <p>The text form is {@code name key=value key=value}. A value that is empty or contains a space, a control character,
 * a quote, an equals sign or a backslash is written as a JSON string.
 *
 * @param name what happened, in lower case with hyphens
 * @param fields the details of the event
 */
public record TraceEvent(String name, List<Field> fields) {
    /** A key and its value. */
    public record Field(String key, Object value) {}

    public TraceEvent {
        fields = Collections.unmodifiableList(new ArrayList<>(fields));
    }

    /** Returns the text form, one line without a line terminator. */
    public String text() {
        StringBuilder line = new StringBuilder(name);
        for (Field field : fields) {
            line.append(' ')
                    .append(field.key())
                    .append('=')
                    .append(quotedWhereNeeded(field.value().toString()));
        }
        return line.toString();
    }

    @Override
    public String toString() {
        return text();
    }

    private static String quotedWhereNeeded(String value) {
        boolean plain = !value.isEmpty() && value.chars().allMatch(c -> c > ' ' && c != '"' && c != '=' && c != '\\');
        return plain ? value : jsonString(value);
    }

    private static String jsonString(String value) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if (c < ' ') {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                quoted.append(c);
            }
        }
        return quoted.append('"').toString();
    }
}
