package dev.seaworthy.cli.common;

import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Detects whether a standard stream is connected to a terminal. */
public final class Terminals {
    private static final int INPUT = 0;
    /** The number of standard output. */
    public static final int OUTPUT = 1;
    /** The number of standard error. */
    public static final int ERROR = 2;

    private Terminals() {}

    /** Whether the stream of this number is a terminal that understands cursor movements. */
    public static boolean isTerminal(int stream) {
        String term = System.getenv("TERM");
        return term != null && !term.equals("dumb") && isPerson(stream);
    }

    /** Whether the stream of this number is any terminal. */
    static boolean isPerson(int stream) {
        try {
            // Where there is a /proc it knows each stream by itself; Console only knows input and output together.
            String target =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/" + stream)).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException noSuchFile) {
            return isConsole();
        }
    }

    /** Lets a person type a password, which is not shown; empty if the input is not a terminal. */
    @SuppressWarnings("SystemConsoleNull") // It is null where only the input is a terminal.
    public static Optional<String> password(String prompt) {
        Console console = isPerson(INPUT) ? System.console() : null;
        char[] typed = console == null ? null : console.readPassword("%s", prompt);
        return typed == null ? Optional.empty() : Optional.of(new String(typed));
    }

    @SuppressWarnings("SystemConsoleNull") // It is null without a terminal, unless JLine is its provider.
    private static boolean isConsole() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
