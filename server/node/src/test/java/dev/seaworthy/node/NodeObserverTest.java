package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.node.runtime.CallbackExecutor;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class NodeObserverTest {
    /** All events have default methods, so the compiler accepts an observer that drops one. */
    @Test
    void noEventIsLeftToItsDefaultMethod() {
        assertEquals(
                List.of(),
                Stream.of(NodeObserver.class.getMethods())
                        .filter(Method::isDefault)
                        .toList());
    }

    @Test
    void aDiskThatIsSlowForMomentsDoesNotFillTheLog() {
        Logger logger = (Logger) LoggerFactory.getLogger(NodeObserver.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            NodeObserver observer = new NodeObserver(
                    4711, ReplicaObserver.NONE, NodeListener.NONE, new CallbackExecutor(Runnable::run), members -> {});
            for (DiskCondition condition : List.of(
                    DiskCondition.SLOW, DiskCondition.OK, DiskCondition.SLOW, DiskCondition.FULL, DiskCondition.OK)) {
                observer.onDiskCondition(condition);
            }
        } finally {
            logger.setLevel(null);
            logger.detachAppender(lines);
        }
        assertEquals(
                List.of("node 4711: its disk is FULL", "node 4711: its disk is OK"),
                lines.list.stream()
                        .map(ILoggingEvent::getFormattedMessage)
                        .filter(line -> line.contains("4711"))
                        .toList());
    }
}
