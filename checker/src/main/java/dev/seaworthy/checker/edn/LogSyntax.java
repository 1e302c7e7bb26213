package dev.seaworthy.checker.edn;

import java.util.regex.Pattern;

/**
 * Classifies the lines of a Jepsen log by their shape. Errors, stack traces and the closing summary may contain any
 * words, {@code :ok} and {@code :info} included, so only the order and the separators of the words identify an
 * operation. Stateless.
 */
final class LogSyntax {
    private static final String TYPE = ":(?:invoke|ok|fail|info)";

    private static final Pattern EVENT = Pattern.compile(
            "-?\\d\\S*+\\s++" + TYPE + "(?:\\s|$)|:\\S++(?:\\t" + TYPE + "$|\\s++" + TYPE + "\\s++\\S)");

    /** Only clients invoke, and sometimes the nemesis. Leaving out a client would change the verdict. */
    private static final Pattern NON_CLIENT =
            Pattern.compile("(?::nemesis\\s++" + TYPE + "|:\\S++\\s++:(?:ok|fail|info))(?:\\s|$)");

    /** A process number that is followed by a tab, or by a word and a keyword. */
    private static final Pattern DAMAGED_TYPE = Pattern.compile("-?\\d++(?:\\t(?::|$|\\S*+\\t:)| ++:?\\w++ ++:\\w)");

    /** A type and a function after a damaged process or logger. */
    private static final Pattern DAMAGED_PREFIX =
            Pattern.compile(TYPE + "\\t:|(?:^|[-:] )[^\\s:\\[({]++ ++" + TYPE + " ++:");

    private static final Pattern TWO_OPERATIONS = Pattern.compile("(?:[^\\t]*+\\t){4}" + TYPE + "\\t:");

    private static final Pattern EXCEPTION_AS_VALUE =
            Pattern.compile("\\S++\\s++:(?:fail|info)\\s[^\\t]*+\\t?[^\\t]*#error \\{$");

    /** The layouts of Jepsen's loggers, and what the JVM and SLF4J print without a logger. */
    private static final Pattern MESSAGE =
            Pattern.compile(" - |\\t\\[|\\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\\b"
                    + "|^(?:SLF4J|Exception in thread |Reflection warning|\\s++at "
                    + "|[\\w.$]+(?:Exception|Error)(?:Info)?\\b)");

    private LogSyntax() {}

    /** Whether the text begins with a process and the type of an event. */
    static boolean isEvent(String text) {
        return EVENT.matcher(text).lookingAt();
    }

    /** Whether the text is an event of a process such as {@code :nemesis}. */
    static boolean isEventOfNonClient(String text) {
        return NON_CLIENT.matcher(text).lookingAt();
    }

    /** Whether the text may be a damaged operation, which must not be skipped. */
    static boolean resemblesOperation(String text) {
        return DAMAGED_TYPE.matcher(text).lookingAt()
                || DAMAGED_PREFIX.matcher(text).find();
    }

    /** Whether another operation stands where the error belongs, as after a lost line end. */
    static boolean hasSecondOperation(String event) {
        return TWO_OPERATIONS.matcher(event).lookingAt();
    }

    /**
     * Whether this is a completion without an answer whose value has an exception, which Clojure prints on several
     * lines.
     */
    static boolean hasExceptionAsUnusedValue(String event) {
        return event.endsWith("{") && EXCEPTION_AS_VALUE.matcher(event).lookingAt();
    }

    /** Whether the line begins a message that is no operation, and that may continue on the next lines. */
    static boolean beginsMessage(String text) {
        return MESSAGE.matcher(text).find();
    }
}
