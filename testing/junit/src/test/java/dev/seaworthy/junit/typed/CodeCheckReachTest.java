package dev.seaworthy.junit.typed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The code that runs without a call in the rules, and the calls that are only warnings. No rules run here. */
class CodeCheckReachTest {
    interface Job {
        long run() throws IOException, SQLException;
    }

    sealed interface Deal {
        long price();
    }

    record Offer(Instant ends) implements Deal {
        Offer {
            if (ends.isBefore(Instant.now())) {
                throw new IllegalArgumentException("the offer has ended");
            }
        }

        @Override
        public long price() {
            return 1;
        }
    }

    record Box<T>(T content) {}

    record Stamp(long millis) {
        @Override
        public long millis() {
            return Math.min(millis, System.currentTimeMillis());
        }
    }

    @SuppressWarnings("TimeInStaticInitializer") // no command reads the field
    record Order(Instant placed, List<Order> parts) {
        static final long LOADED_MILLIS = System.currentTimeMillis();

        Order() {
            this(Instant.now(), List.of());
        }
    }

    interface Nested {
        default void place(Map<String, List<Box<Optional<Deal>>>> deals) {}
    }

    interface Timed {
        @OnTimer
        default void expire(Offer offer) {}
    }

    interface Returning {
        default Optional<Stamp> stamp() {
            return Optional.empty();
        }
    }

    static final class LateException extends Exception {
        private static final long serialVersionUID = 1;

        final transient Stamp stamp;

        LateException(Stamp stamp) {
            this.stamp = stamp;
        }
    }

    interface Throwing {
        default void place() throws LateException {}
    }

    interface Harmless {
        Table<Long, Offer> OFFERS = Table.of("offers", Long.class, Offer.class);

        default void place(Order order) {}

        @Query
        default Stamp find(Offer offer) {
            return new Stamp(0);
        }
    }

    @Test
    void constructorOfAnArgumentFails() {
        assertFails("new Offer calls Instant.now during Nested.place", Nested.class, tx -> new Nested() {});
        assertFails("new Offer calls Instant.now during Timed.expire", Timed.class, tx -> new Timed() {});
    }

    record Logged(int count) {
        Logged {
            System.getLogger("orders").log(System.Logger.Level.DEBUG, "created at " + Instant.now());
        }
    }

    interface Logging {
        default void place(Logged order) {}
    }

    @Test
    void constructorOfAnArgumentThatLogsOnlyWarns() {
        assertLinesMatch(
                List.of("new Logged calls Instant.now during Logging.place.*"),
                warnings(Logging.class, tx -> new Logging() {}));
    }

    record Dated(Instant placed) {
        Dated {
            placed = switch (placed) {
                case null -> Instant.now();
                case Instant early when early.isBefore(Instant.EPOCH) -> Instant.EPOCH;
                default -> placed;
            };
        }
    }

    interface Dating {
        default void place(Dated order) {}
    }

    @Test
    void defaultInAPatternSwitchOnlyWarns() {
        assertLinesMatch(
                List.of("new Dated calls Instant.now during Dating.place.*"),
                warnings(Dating.class, _ -> new Dating() {}));
    }

    record Delayed(long millis, int days) {
        Delayed {
            switch (days) {
                case -1 -> millis = System.currentTimeMillis();
                case 0 -> millis = 0;
                default -> {}
            }
        }
    }

    interface Delaying {
        default void place(Delayed order) {}
    }

    @Test
    void caseOfMinusOneIsNoTestForNull() {
        assertFails(
                "new Delayed calls System.currentTimeMillis during Delaying.place",
                Delaying.class,
                _ -> new Delaying() {});
    }

    @Test
    void accessorOfAResultOrOfAnErrorFails() {
        String call = "Stamp.millis calls System.currentTimeMillis during ";
        assertFails(call + "Returning.stamp", Returning.class, tx -> new Returning() {});
        assertFails(call + "Throwing.place", Throwing.class, tx -> new Throwing() {});
    }

    record Reading(Transaction tx) implements Job {
        @Override
        public long run() {
            return tx.get(Harmless.OFFERS, 1L).isPresent() ? 1 : 0;
        }
    }

    interface Events {
        Topic<Stamp> STAMPS = Topic.of("stamps", Stamp.class);
    }

    record Publishing(Transaction tx) implements Job, Events {
        @Override
        public long run() {
            tx.publish(STAMPS, new Stamp(1));
            return 0;
        }
    }

    @Test
    void recordOfATableOrOfATopicFails() {
        assertFails("new Offer calls Instant.now during Reading.run", Job.class, Reading::new);
        assertFails("Stamp.millis calls System.currentTimeMillis during Publishing.run", Job.class, Publishing::new);
    }

    @Test
    void codeOfRecordsThatOnlyQueriesAndClientsRunIsNotBlamed() {
        assertEquals(List.of(), warnings(Harmless.class, tx -> new Harmless() {}));
    }

    /** As Kotlin compiles an object. */
    static final class Settings {
        static final Settings INSTANCE = new Settings();
        private static final int ITEMS_MAX = Integer.getInteger("items.max", 10);
        private static final List<String> SIZES = List.of("S", "M");
        static final List<String> ADMINS = new ArrayList<>();

        static {
            ADMINS.add(System.getenv("ADMIN"));
        }

        int itemsMax() {
            return ITEMS_MAX;
        }
    }

    record BySetting() implements Job {
        @Override
        public long run() {
            return Settings.INSTANCE.itemsMax();
        }
    }

    enum Plan {
        FREE(Long.getLong("free.max", 1));

        final long max;

        Plan(long max) {
            this.max = max;
        }
    }

    interface Plans {
        default long limit(Plan plan) {
            return plan.max;
        }
    }

    @Test
    void settingInAConstantFails() {
        assertFails(
                "Settings.<clinit> calls Integer.getInteger during BySetting.run", Job.class, tx -> new BySetting());
        assertFails("Plan.<clinit> calls Long.getLong during Plans.limit", Plans.class, tx -> new Plans() {});
    }

    static final class Metrics {
        static final Metrics INSTANCE = new Metrics();
        static final List<String> NAMES = List.of("calls");

        final long startMillis = System.currentTimeMillis();
    }

    record Indirect() implements Job {
        @Override
        public long run() {
            return (long) Settings.SIZES.size() + Metrics.INSTANCE.hashCode();
        }
    }

    @Test
    void staticBlockAndConstructorOfASharedObjectAreWarnings() {
        assertEquals(
                List.of(
                        "Settings.<clinit> calls System.getenv during Indirect.run",
                        "new Metrics calls System.currentTimeMillis during Indirect.run"),
                warnings(Job.class, tx -> new Indirect()));
    }

    sealed interface Fee {
        long amount();
    }

    record Surge() implements Fee {
        @Override
        public long amount() {
            return System.currentTimeMillis();
        }
    }

    enum Rate {
        HOURLY {
            @Override
            long charged() {
                return Instant.now().getEpochSecond();
            }

            @Override
            long shown() {
                return System.currentTimeMillis();
            }
        };

        abstract long charged();

        abstract long shown();
    }

    interface Fees {
        default long charge(Fee fee, Rate rate) {
            return fee.amount() + rate.charged();
        }
    }

    @Test
    void implementationThatACallMayReachIsAWarning() {
        assertEquals(
                List.of(
                        "Surge.amount calls System.currentTimeMillis during Fees.charge",
                        "CodeCheckReachTest$Rate$1.charged calls Instant.now during Fees.charge"),
                warnings(Fees.class, tx -> new Fees() {}));
    }

    record ByCalendar() implements Job {
        @Override
        public long run() {
            return Calendar.getInstance().getTimeInMillis();
        }
    }

    record BySource() implements Job {
        @Override
        public long run() {
            return InstantSource.system().millis();
        }
    }

    @Test
    void everyWallClockFails() {
        assertFails("ByCalendar.run calls Calendar.getInstance", Job.class, tx -> new ByCalendar());
        assertFails("BySource.run calls InstantSource.system", Job.class, tx -> new BySource());
    }

    static final class Flags {
        static final boolean DEBUG = Boolean.getBoolean("debug");
    }

    record Ticket(UUID id) {
        Ticket {
            id = id == null ? UUID.randomUUID() : id;
        }
    }

    interface Tickets {
        default boolean check(Ticket ticket) {
            Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone("UTC"));
            calendar.set(2000, Calendar.JANUARY, 1);
            return Flags.DEBUG || calendar.get(Calendar.DAY_OF_WEEK) == 1;
        }
    }

    @Test
    void defaultsFlagsAndCalendarsThatAreSetAreOnlyWarnings() {
        assertEquals(
                List.of(
                        "new Ticket calls UUID.randomUUID during Tickets.check",
                        "Tickets.check calls Calendar.getInstance",
                        "Flags.<clinit> calls Boolean.getBoolean during Tickets.check"),
                warnings(Tickets.class, tx -> new Tickets() {}));
    }

    record Risky(HttpClient client, File file, List<String> words) implements Job {
        @Override
        public long run() throws IOException, SQLException {
            Collections.shuffle(words);
            Files.writeString(file.toPath(), RandomGenerator.getDefault() + " " + TimeZone.getDefault());
            new PrintWriter(file, StandardCharsets.UTF_8).close();
            new Socket().close();
            client.sendAsync(null, null).join();
            DriverManager.getConnection("").close();
            new ProcessBuilder(words).start();
            System.exit(file.delete() ? 0 : 1);
            return System.nanoTime();
        }
    }

    @Test
    void sideEffectsAndCallsThatMayBeHarmlessAreWarnings() {
        assertEquals(
                List.of(
                        "Collections.shuffle",
                        "RandomGenerator.getDefault",
                        "TimeZone.getDefault",
                        "Files.writeString",
                        "new PrintWriter",
                        "new Socket",
                        "Socket.close",
                        "HttpClient.sendAsync",
                        "DriverManager.getConnection",
                        "Connection.close",
                        "ProcessBuilder.start",
                        "File.delete",
                        "System.exit",
                        "System.nanoTime"),
                warnings(Job.class, tx -> new Risky(null, null, null)).stream()
                        .map(it -> it.replace("Risky.run calls ", ""))
                        .toList());
    }

    record Correct(Transaction tx) implements Job {
        @Override
        public long run() {
            List<String> words = new ArrayList<>(Metrics.NAMES);
            Collections.shuffle(words, new Random(tx.randomInt(100)));
            Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone("UTC"));
            calendar.setTimeInMillis(tx.now().toEpochMilli());
            new PrintWriter(new StringWriter()).println(Path.of("a").resolve("b") + new File("c").getName());
            System.out.println(URI.create("urn:a"));
            System.getLogger("rules").log(System.Logger.Level.INFO, words);
            return calendar.get(Calendar.YEAR);
        }
    }

    @Test
    void pureRelativesAndLoggingAreNotBlamed() {
        assertEquals(List.of(), warnings(Job.class, Correct::new));
    }

    private static <S> void assertFails(String expected, Class<S> type, Function<Transaction, S> rules) {
        assertEquals(
                expected,
                withoutRemedy(assertThrows(IllegalStateException.class, () -> warnings(type, rules))
                        .getMessage()));
    }

    private static <S> List<String> warnings(Class<S> type, Function<Transaction, S> rules) {
        return CodeCheck.run(((MemoryMachine) Service.of(type, rules).inMemory()).definition()).stream()
                .map(it -> withoutRemedy(it.message()))
                .toList();
    }

    private static String withoutRemedy(String message) {
        return message.substring(0, message.indexOf(", "));
    }
}
