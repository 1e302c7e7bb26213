package dev.seaworthy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LogTextTest {
    /** The line of the log as the command's own configuration writes it. */
    private static String line(String message, Throwable failure) throws Exception {
        LoggerContext context = new LoggerContext();
        new LogConfigurator().configure(context);
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        ConsoleAppender<ILoggingEvent> appender = (ConsoleAppender<ILoggingEvent>) root.getAppender("stderr");
        return new String(
                        appender.getEncoder().encode(new LoggingEvent("", root, Level.WARN, message, failure, null)),
                        StandardCharsets.UTF_8)
                .replace(System.lineSeparator(), "\n");
    }

    @Test
    void externalTextCannotForgeLinesOrInjectTerminalEscapes() throws Exception {
        String line = line("no host red\u001b[31m\n2026-01-01T00:00:00Z ERROR \u202eforged", null);
        assertTrue(
                line.endsWith(" WARN ROOT: no host red\\u001b[31m\\u000a2026-01-01T00:00:00Z ERROR \\u202eforged\n"),
                line);
        assertEquals(1, line.lines().count());
    }

    @Test
    void stackTracesKeepTheirLines() throws Exception {
        String trace = line("a bug", new IllegalStateException("in \u001b[2J"));
        assertTrue(trace.contains("a bug\njava.lang.IllegalStateException: in \\u001b[2J\n\tat dev.seaworthy"), trace);
        assertFalse(trace.contains("\u001b"), trace);
    }
}
