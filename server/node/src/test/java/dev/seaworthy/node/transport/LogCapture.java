package dev.seaworthy.node.transport;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.node.Await;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Captures what this package logs in this JVM, at level WARN and above. */
final class LogCapture implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(NettyTransport.class.getPackageName());
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    LogCapture() {
        logger.setLevel(Level.WARN);
        logger.setAdditive(false);
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        logger.addAppender(lines);
    }

    /** The messages that contain this text. */
    List<String> with(String text) {
        return lines.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(it -> it.contains(text))
                .toList();
    }

    /** Waits for a message that contains this text, and returns the first one. */
    String await(String text) throws Exception {
        Await.until(() -> !with(text).isEmpty());
        return with(text).get(0);
    }

    @Override
    public void close() {
        logger.detachAppender(lines);
        logger.setAdditive(true);
        logger.setLevel(null);
    }
}
