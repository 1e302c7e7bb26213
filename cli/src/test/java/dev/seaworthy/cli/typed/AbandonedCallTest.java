package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("e2e")
@Timeout(300)
class AbandonedCallTest {
    interface Work {
        long run(boolean blocks);
    }

    private static final Table<String, Long> COUNTS = Table.of("counts", String.class, Long.class);

    private final CountDownLatch running = new CountDownLatch(1);
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private Work rules(Transaction tx) {
        return blocks -> {
            if (blocks) {
                running.countDown();
                released.join();
            }
            return tx.put(COUNTS, "", tx.get(COUNTS, "").orElse(0L) + 1);
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_ON_DISK", "HOSTS_IN_MEMORY"})
    void commandThatStillWaitsWhenItsCallerGivesUpIsNotExecuted(Deployment.Kind kind, @TempDir Path home)
            throws Exception {
        Service<Work> service = Service.of(Work.class, this::rules, COUNTS).withCallTimeout(Duration.ofMinutes(2));
        try (Deployment node = new Deployment(kind, home, 1, service)) {
            ServiceClient<Work> patient = node.client(Work.class);
            patient.blocking().run(false);
            node.callBriefly(1, Duration.ofSeconds(3), Work.class, impatient -> {
                // Opens its session.
                impatient.blocking().run(false);
                CompletableFuture<Long> slow = patient.callAsync(it -> it.run(true));
                assertDoesNotThrow(() -> running.await());
                Stream.generate(() -> impatient.callAsync(it -> it.run(false)))
                        .limit(20)
                        .toList()
                        .forEach(it -> assertThrows(Exception.class, it::join));
                // When another call has timed out, the deadlines of those have passed at the server, too.
                assertThrows(Exception.class, impatient.callAsync(it -> it.run(false))::join);
                released.complete(null);
                assertEquals(3, slow.join());
            });
            long next = patient.blocking().run(false);
            assertTrue(next <= 5, "the next command is number " + next);
        } finally {
            released.complete(null);
        }
    }
}
