package dev.seaworthy.cli.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.service.EmbeddedCluster;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The example of the pages on timers, events and versions, through a rolling upgrade. */
@Tag("e2e")
@Timeout(120)
class RemindersTest {
    private boolean upgraded;

    @Test
    void subscriptionOutlastsARollingUpgrade(@TempDir Path home) throws Exception {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                        home,
                        3,
                        (id, builder) -> builder.stateMachine(upgraded ? new RemindersV2() : new Reminders()));
                StateMachineClient client =
                        new StateMachineClient(cluster.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            BlockingQueue<String> due = new LinkedBlockingQueue<>();
            Subscription subscription = client.subscribe("due", event -> due.add(new String(event.payload(), UTF_8)));
            subscription.started().get();
            client.execute("tea".getBytes(UTF_8)).get();
            assertEquals("tea", due.take());

            upgraded = true;
            for (long id = 1; id <= 3; id++) {
                assertFalse(remindUrgently(client));
                cluster.restart(id);
            }
            while (!remindUrgently(client)) {
                Thread.sleep(10);
            }
            assertEquals("fire", due.take());
        }
    }

    private static boolean remindUrgently(StateMachineClient client) {
        try {
            client.execute("!fire".getBytes(UTF_8), 2).join();
            return true;
        } catch (CompletionException e) {
            assertTrue(
                    assertInstanceOf(StateMachineException.class, e.getCause())
                            .getMessage()
                            .contains("version"),
                    e::toString);
            return false;
        }
    }

    /** Has no state besides its timers. */
    static class Reminders implements InMemoryStateMachine {
        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            context.schedule(new String(command, UTF_8), Duration.ofMillis(100));
            return new byte[0];
        }

        @Override
        public void onTimer(CommandContext context, String timerId) {
            context.publish("due", timerId.getBytes(UTF_8));
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public SnapshotView snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }

    static class RemindersV2 extends Reminders {
        @Override
        public int version() {
            return 2;
        }

        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            String text = new String(command, UTF_8);
            if (context.commandVersion() >= 2 && text.startsWith("!")) {
                context.schedule(text.substring(1), Duration.ZERO);
                return new byte[0];
            }
            return super.apply(context, command);
        }
    }
}
