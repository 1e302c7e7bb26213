package dev.seaworthy.cli.common;

import dev.seaworthy.checker.explain.ControlCharacters;

/**
 * How texts that others have written, such as keys and values, are printed. On a terminal, control characters would
 * move the cursor, set colours or forge lines, so they are printed as escape sequences there; into a file or a pipe go
 * the exact characters.
 *
 * @param onTerminal whether a person reads it
 */
public record TerminalEscaper(boolean onTerminal) {
    /** For standard output. */
    public static TerminalEscaper onOutput() {
        return new TerminalEscaper(Terminals.isPerson(Terminals.OUTPUT));
    }

    /** For messages of errors, which are never meant for programs. */
    public static TerminalEscaper inMessages() {
        return new TerminalEscaper(true);
    }

    /** A text that may have several lines. */
    public String text(String text) {
        return escape(onTerminal ? text.replace(System.lineSeparator(), "\n") : text, "\n\t");
    }

    /** A text that is part of a line. */
    public String line(String text) {
        return escape(text, "");
    }

    private String escape(String text, String allowed) {
        return onTerminal ? ControlCharacters.spelledOut(text, allowed) : text;
    }
}
