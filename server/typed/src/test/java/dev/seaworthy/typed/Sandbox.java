package dev.seaworthy.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/** A service whose calls run the code of a test. */
final class Sandbox {
    static final Table<String, String> TEXTS = Table.of("texts", String.class, String.class);
    static final Table<Pair, Long> NUMBERS = Table.of("numbers", Pair.class, Long.class);
    static final Topic<Long> EVENTS = Topic.of("events", Long.class);

    record Pair(long major, String minor) {
        static final Comparator<Pair> ORDER =
                Comparator.comparingLong(Pair::major).thenComparing(Pair::minor);
    }

    interface Calls {
        void run();

        @Query
        void read();

        @OnTimer
        void ring();
    }

    private final class Rules implements Calls {
        private final Transaction tx;

        Rules(Transaction tx) {
            this.tx = tx;
        }

        @Override
        public void run() {
            code.accept(tx);
        }

        @Override
        public void read() {
            run();
        }

        @Override
        public void ring() {
            run();
        }
    }

    final Service<Calls> service = Service.of(Calls.class, Rules::new, TEXTS, NUMBERS, EVENTS);
    final Driver driver = new Driver(service.inMemory());
    Consumer<Transaction> code;

    DurableStateMachine open(Path directory) throws Exception {
        driver.machine = service.onDisk().open(Files.createDirectories(directory));
        return (DurableStateMachine) driver.machine;
    }

    void command(Consumer<Transaction> body) {
        code = body;
        driver.client(Calls.class).run();
    }

    void query(Consumer<Transaction> body) {
        code = body;
        driver.client(Calls.class).read();
    }

    /** The caller must learn that it may try again. */
    static void assertPostponed(String part, Executable call) {
        CallFailedException failure = assertThrows(CallFailedException.class, call);
        assertEquals(StateMachineException.Kind.UNAVAILABLE, failure.kind(), failure::toString);
        assertTrue(failure.getMessage().contains(part), failure::toString);
    }

    static void assertFails(String part, Executable call) {
        String message = assertThrows(Exception.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }
}
