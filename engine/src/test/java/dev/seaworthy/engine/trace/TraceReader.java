package dev.seaworthy.engine.trace;

import java.util.ArrayList;
import java.util.List;

/** Parses lines of a trace, strictly in the format that {@link TraceEvent} describes. */
final class TraceReader {
    private final String line;
    private int at;

    private TraceReader(String line) {
        this.line = line;
    }

    /** Parses the text form. All values become strings. */
    static TraceEvent text(String line) {
        TraceReader in = new TraceReader(line);
        String name = in.plain();
        List<TraceEvent.Field> fields = new ArrayList<>();
        while (in.at < line.length()) {
            in.expect(' ');
            String key = in.plain();
            in.expect('=');
            fields.add(new TraceEvent.Field(key, in.peek() == '"' ? in.string() : in.plain()));
        }
        return new TraceEvent(name, fields);
    }

    /** Reads a value without quotes. */
    private String plain() {
        int from = at;
        while (at < line.length() && line.charAt(at) != ' ' && line.charAt(at) != '=' && line.charAt(at) != '"') {
            at++;
        }
        if (at == from) {
            throw new IllegalArgumentException("a word is missing at " + at + ": " + line);
        }
        return line.substring(from, at);
    }

    private String string() {
        expect('"');
        StringBuilder text = new StringBuilder();
        while (peek() != '"') {
            char c = line.charAt(at++);
            if (c < ' ') {
                throw new IllegalArgumentException("a control character at " + at + ": " + line);
            }
            text.append(c == '\\' ? escaped() : c);
        }
        expect('"');
        return text.toString();
    }

    private char escaped() {
        char c = line.charAt(at++);
        if (c == 'u') {
            at += 4;
            return (char) Integer.parseInt(line.substring(at - 4, at), 16);
        }
        if (c != '"' && c != '\\') {
            throw new IllegalArgumentException("an unknown escape at " + at + ": " + line);
        }
        return c;
    }

    private char peek() {
        if (at >= line.length()) {
            throw new IllegalArgumentException("cut short: " + line);
        }
        return line.charAt(at);
    }

    private void expect(char c) {
        if (peek() != c) {
            throw new IllegalArgumentException("'" + c + "' is missing at " + at + ": " + line);
        }
        at++;
    }
}
