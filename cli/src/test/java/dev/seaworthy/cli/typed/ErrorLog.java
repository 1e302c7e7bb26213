package dev.seaworthy.cli.typed;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.service.application.EvaluationRuntime;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Captures the failures of calls that the servers of this JVM log, and keeps them off the console. */
final class ErrorLog implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(EvaluationRuntime.class);
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();

    ErrorLog() {
        events.list = new CopyOnWriteArrayList<>();
        events.start();
        logger.setLevel(Level.ERROR);
        logger.setAdditive(false);
        logger.addAppender(events);
    }

    /** Whether one message, with its stack, contains all these parts. */
    boolean has(String... parts) {
        return events.list.stream()
                .map(it -> it.getFormattedMessage() + "\n" + ThrowableProxyUtil.asString(it.getThrowableProxy()))
                .anyMatch(text -> Stream.of(parts).allMatch(text::contains));
    }

    @Override
    public String toString() {
        return events.list.toString();
    }

    @Override
    public void close() {
        logger.detachAppender(events);
        logger.setAdditive(true);
        logger.setLevel(null);
    }
}
