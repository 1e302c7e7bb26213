package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.StateMachineClient;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Events and versioned commands, from the Java client to real servers. */
@Timeout(180)
@Tag("e2e")
class SubscriptionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String TOPIC = "jobs";

    @TempDir
    Path home;

    @Test
    void everyEventArrivesOnceAndInOrderDuringAFailover() throws Exception {
        try (Servers servers = servers(3);
                StateMachineClient client = client(servers, 3)) {
            assertArrayEquals(new byte[] {3}, client.execute(new byte[1], 3).join());
            BlockingQueue<Long> received = new LinkedBlockingQueue<>();
            Subscription subscription = client.subscribe(TOPIC, event -> received.add(event.sequence()));
            subscription.started().join();
            assertEquals(2, subscription.nextSequence());

            List<CompletableFuture<byte[]>> answers = Stream.generate(() -> client.execute(new byte[1]))
                    .limit(300)
                    .toList();
            answers.get(30).join();
            servers.stop(servers.awaitLeader());
            client.execute(new byte[1]).join();
            for (long sequence = 2; sequence <= 302; sequence++) {
                assertEquals(sequence, received.take());
            }
            subscription.close();
            assertNull(subscription.end().join());
        }
    }

    @Test
    void gapsAndUnsupportedVersionsAreReportedWithTheirRemedy() throws Exception {
        try (Servers servers = servers(1);
                StateMachineClient client = client(servers, 1)) {
            assertFalse(refusal(client.execute(new byte[1], 4), "send an older version")
                    .hasMissedEvents());
            assertFalse(refusal(client.subscribe("t".repeat(1025), event -> {}).started(), "at most 1024")
                    .hasMissedEvents());
            assertTrue(refusal(client.subscribe(TOPIC, 2, event -> {}).end(), "not reached")
                    .hasMissedEvents());

            CompletableFuture<Void> resumed = new CompletableFuture<>();
            Subscription slow = client.subscribe(TOPIC, 1, event -> resumed.join());
            for (int i = 0; i < 10; i++) {
                client.execute(new byte[1 << 20]).join();
            }
            resumed.complete(null);
            assertTrue(refusal(slow.end(), "fallen behind").hasMissedEvents());

            Subscription failing = client.subscribe(TOPIC, 9, event -> {
                throw new IllegalStateException();
            });
            assertInstanceOf(
                    IllegalStateException.class,
                    assertThrows(CompletionException.class, failing.end()::join).getCause());
            assertEquals(9, failing.nextSequence());
        }
    }

    private static StateMachineException refusal(CompletableFuture<?> future, String words) {
        StateMachineException failure = assertInstanceOf(
                StateMachineException.class,
                assertThrows(CompletionException.class, future::join).getCause());
        assertEquals(StateMachineException.Kind.REFUSED, failure.kind());
        assertTrue(failure.getMessage().contains(words), failure::getMessage);
        return failure;
    }

    private Servers servers(int nodes) throws IOException {
        return new Servers(home, nodes, PATIENCE, Optional.empty(), false, () -> new Echo(3));
    }

    private static StateMachineClient client(Servers servers, int nodes) {
        String[] members = LongStream.rangeClosed(1, nodes)
                .mapToObj(node -> servers.address(node).toString())
                .toArray(String[]::new);
        return new StateMachineClient(ConnectOptions.of(members).withTimeout(PATIENCE));
    }

    /** Publishes each command, and answers with its version. */
    private record Echo(int version) implements InMemoryStateMachine {
        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            context.publish(TOPIC, command);
            return new byte[] {(byte) context.commandVersion()};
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
}
