package dev.seaworthy.engine.durable;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.engine.session.SessionReply;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private static final DurableLimits LIMITS = new DurableLimits(8, 1024, 8, 8, 2, 1, 1);
    private static final ApplicationLimits APPLICATION = new ApplicationLimits(SessionLimits.DEFAULT, 3, 1 << 20, 2, 1);

    private final Map<Integer, byte[]> records = new TreeMap<>();
    private final List<String> calls = new ArrayList<>();
    private int codeVersion = 1;
    private long index;

    /** Schedules a timer and publishes an event for each command. Only its records are stored. */
    private class Machine implements DurableStateMachine {
        @Override
        public byte[] apply(CommandContext context, byte[] command) throws IOException {
            String text = new String(command, UTF_8).strip();
            calls.add(text);
            context.schedule(
                    text + "\ud800", text.equals("never") ? Duration.ofSeconds(Long.MAX_VALUE) : Duration.ofNanos(3));
            context.cancel("c4\ud800");
            context.publish("topic", text.getBytes(UTF_8));
            if (text.equals("reuse")) {
                byte[] buffer = {1};
                context.publish("reused", buffer);
                buffer[0] = 2;
                context.publish("reused", buffer);
            }
            if (text.equals("fail")) {
                throw new IOException("planted");
            }
            return (text + " v" + context.commandVersion()).getBytes(UTF_8);
        }

        @Override
        public void onTimer(CommandContext context, String timerId) {
            calls.add("timer");
            context.publish(timerId, new byte[0]);
        }

        @Override
        public int version() {
            return codeVersion;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public void commit(int slot, byte[] record) {
            records.put(slot, record);
        }

        @Override
        public byte[] readRecord(int slot) {
            return records.get(slot);
        }

        @Override
        public void sync() {}

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            return CheckpointWriter.DONE;
        }

        @Override
        public void close() {
            calls.add("close");
        }
    }

    private Database open() throws Exception {
        return Database.open(new Machine(), APPLICATION, LIMITS);
    }

    private Database withSession() throws Exception {
        Database database = open();
        apply(database, new ApplicationCommand.Submit(1, new SessionCommand.Open(7).encode()));
        return database;
    }

    private byte[] apply(Database database, ApplicationCommand... commands) throws Exception {
        return database.apply(entries(commands), CommandPrefix.NONE).get(0).bytes();
    }

    private List<LogEntry> entries(ApplicationCommand... commands) {
        List<LogEntry> batch = new ArrayList<>();
        for (ApplicationCommand command : commands) {
            index++;
            batch.add(new LogEntry(index, 1, EntryKind.COMMAND, index, command.encode()));
        }
        return batch;
    }

    private static ApplicationCommand command(int version, long sequence, String text) {
        return new ApplicationCommand.Submit(
                version, new SessionCommand.Execute(1, sequence, text.getBytes(UTF_8)).encode());
    }

    private final class OutcomeMachine extends Machine implements EvaluatingHandler {
        @Override
        public Evaluator evaluator() {
            return (Evaluator) Proxy.newProxyInstance(
                    Evaluator.class.getClassLoader(),
                    new Class<?>[] {Evaluator.class},
                    (proxy, method, arguments) -> 0L);
        }

        @Override
        public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
            return new byte[0];
        }
    }

    @Test
    void partsOfAnAppliedOutcomeDoNotStayInTheRecords() throws Exception {
        Database database = Database.open(new OutcomeMachine(), APPLICATION, LIMITS);
        apply(database, new ApplicationCommand.Submit(1, new SessionCommand.Open(7).encode()));
        apply(database, new ApplicationCommand.EnableOutcomes(false));
        for (int part = 0; part < 20; part++) {
            apply(database, new ApplicationCommand.Outcome(part, part + 1, part, null, null, new byte[1000]));
        }
        SessionCommand.Execute execute = new SessionCommand.Execute(1, 1, new byte[0]);

        apply(database, new ApplicationCommand.Outcome(20, 21, 20, execute, null, new byte[1]));

        assertEquals(21, database.application().view().outcomes().lastId());
        assertEquals(0, records.values().stream().filter(it -> it.length > 1000).count());
        assertEquals(
                database.application().digest(),
                Database.open(new OutcomeMachine(), APPLICATION, LIMITS)
                        .application()
                        .digest());
    }

    @Test
    void sessionsTimersAndEventsAreRebuiltAfterEveryTransactionWithoutCallingTheMachine() throws Exception {
        Database database = withSession();
        for (int i = 1; i <= 40; i++) {
            apply(database, command(1, i, i == 2 ? "never" : "c" + i), new ApplicationCommand.FireTimers(i % 3));
            int before = calls.size();
            Database reopened = open();
            assertEquals(before, calls.size());
            assertEquals(database.application().digest(), reopened.application().digest(), "transaction " + i);
            database = i % 5 == 0 ? reopened : database;
        }
        assertTrue(calls.contains("timer"));
        assertTrue(records.size() < 10, "slots are used again: " + records.keySet());
    }

    @Test
    void commandThatIsRepeatedAfterARestartGetsItsFirstAnswer() throws Exception {
        apply(withSession(), command(1, 1, "a" + " ".repeat(10_000)));
        assertTrue(records.get(1).length < 200, "the command is not stored");
        SessionReply reply = SessionReply.decode(apply(open(), command(1, 1, "a")));
        assertEquals(SessionReply.Status.REPEATED, reply.status());
        assertEquals("a v1", new String(reply.result(), UTF_8));
        assertEquals(List.of("a"), calls);
    }

    @Test
    void eventsPublishedFromOneBufferKeepTheirPayloadsAfterARestart() throws Exception {
        apply(withSession(), command(1, 1, "reuse"));

        assertEquals(List.of(0, 1), List.copyOf(records.keySet()), "the restart replays the call");
        EventLog.Page page = open().application().view().events().read("reused", 1, Long.MAX_VALUE);
        assertEquals(
                List.of(1, 2),
                page.events().stream().map(event -> (int) event.payload()[0]).toList());
    }

    @Test
    void transactionEndsWhenItsResultsAndEventsReachTheLimit() throws Exception {
        Database database = withSession();
        String large = "x".repeat(LIMITS.batchBytesMax() / 2);
        List<LogEntry> batch =
                entries(command(1, 1, "a"), command(1, 2, large), command(1, 3, large), command(1, 4, "b"));

        assertEquals(2, database.apply(batch, CommandPrefix.NONE).size());
        assertEquals(batch.get(1).index(), open().lastCommand());
        assertEquals(
                2, database.applyAll(batch.subList(2, 4), CommandPrefix.NONE).size());

        assertEquals(List.of("a", large, large, "b"), calls);
        assertEquals(database.application().digest(), open().application().digest());
    }

    @Test
    void largeRecordIsReplacedByTheNextTransaction() throws Exception {
        Database database = withSession();
        apply(database, command(1, 1, "x".repeat(LIMITS.batchBytesMax())));
        apply(database, command(1, 2, "a"));

        assertEquals(List.of(0, 1), List.copyOf(records.keySet()));
    }

    @Test
    void batchWithAnExceptionIsNotCommitted() throws Exception {
        Database database = withSession();
        assertThrows(IllegalStateException.class, () -> apply(database, command(1, 1, "a"), command(1, 2, "fail")));
        assertEquals(1, open().lastCommand());
    }

    @Test
    void newFormatIsAppliedOnlyAfterTheUpgradeWhichOlderCodeRefuses() throws Exception {
        codeVersion = 2;
        Database database = withSession();
        assertEquals(
                SessionReply.Status.MALFORMED,
                SessionReply.decode(apply(database, command(2, 1, "a"))).status());
        apply(database, new ApplicationCommand.Upgrade(2));
        assertEquals(
                "a v2",
                new String(
                        SessionReply.decode(apply(database, command(2, 1, "a"))).result(), UTF_8));
        codeVersion = 1;
        assertRefused("upgrade this member");
    }

    @Test
    void damagedMisplacedAndMissingRecordsAreRefused() throws Exception {
        apply(withSession(), command(1, 1, "a"));
        byte[] delta = records.put(1, records.get(0));
        assertRefused("not committed in that slot");
        records.put(1, delta);
        delta[20] ^= 1;
        assertRefused("not committed in that slot");
        delta[20] ^= 1;
        records.remove(0);
        assertRefused("must survive in order");
    }

    private void assertRefused(String expected) {
        calls.clear();
        String message = assertThrows(RuntimeException.class, this::open).getMessage();
        assertTrue(message.contains(expected), message);
        assertEquals(List.of("close"), calls);
    }
}
