package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.typed.codec.Json;
import dev.seaworthy.typed.runtime.OutboxAdministration;
import dev.seaworthy.typed.runtime.OutboxAdministration.Channel;
import dev.seaworthy.typed.runtime.OutboxAdministration.Message;
import dev.seaworthy.typed.runtime.StateInspector;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a group answers to a relay. */
class OutboxProtocolTest {
    private static final Channel FROM = new Channel("calls", 1);
    private static final Channel MAILS = new Channel("mails", 0);

    interface Counter {
        long count(boolean rejects);
    }

    @Version(2)
    @Retired(name = "outbox mails", since = 2)
    @Retired(name = "outbox calls", since = 2)
    interface WithoutOutboxes extends Counter {}

    record Rules(Transaction tx) implements Counter {
        static final Outbox<String> MAILS = Outbox.of("mails", String.class);
        static final GroupOutbox<Counter> CALLS = GroupOutbox.of("calls", Counter.class);

        @Override
        public long count(boolean rejects) {
            if (rejects) {
                throw new RejectedException("no");
            }
            tx.send(MAILS, "greetings");
            return tx.nextId("count");
        }
    }

    private final Driver driver = new Driver(
            Service.of(Counter.class, Rules::new).withOutboxBytesMax(500).inMemory());
    private final OutboxAdministration relay = driver.client(OutboxAdministration.class);

    OutboxProtocolTest() {
        driver.hasOutcomes = true;
        driver.caller = "root";
    }

    private boolean receive(long id, boolean rejects) {
        return relay.$receive(FROM, new Message(id, id - 1, new UUID(0, id), 1, "[\"count\",[" + rejects + "]]"));
    }

    /** A sender that was restored from a backup repeats earlier messages, too. */
    @Test
    void repeatedMessageGetsItsFirstAnswerAndHasNoEffect() {
        for (int i = 0; i < 2; i++) {
            assertEquals(List.of(true, false, true), List.of(receive(1, false), receive(2, true), receive(3, false)));
        }
        assertEquals(3, driver.client(Counter.class).count(false));
    }

    /** A restored sender would delete a message whose execution the restore of its receiver is about to undo. */
    @Test
    void heldGroupNeitherExecutesNorConfirmsNorSendsMessages() {
        assertTrue(receive(1, false));
        Optional<Long> received = relay.$hold(5_000, false);

        assertThrows(CallFailedException.class, () -> receive(1, false));
        assertThrows(CallFailedException.class, () -> receive(2, false));
        assertThrows(CallFailedException.class, () -> relay.$messages(FROM));
        assertEquals(1, relay.$messages(MAILS).size());
        assertEquals(received, relay.$hold(0, false));
        assertTrue(receive(2, false));
        assertNotEquals(received, relay.$hold(0, false));
    }

    @Test
    void backupDoesNotEndTheHoldOfARestore() {
        var _ = relay.$hold(Long.MAX_VALUE, true);
        assertThrows(RejectedException.class, () -> relay.$hold(0, false));
        assertThrows(CallFailedException.class, () -> receive(1, false));
        var _ = relay.$hold(0, true);
        assertTrue(receive(1, false));
    }

    @Test
    void holdOfABackupThatHasDiedEndsByItself() {
        var _ = relay.$hold(5_000, false);
        relay.$acknowledge(FROM, 0, false);
        assertThrows(CallFailedException.class, () -> relay.$messages(FROM));

        driver.epochMillis += 5_000;
        relay.$acknowledge(FROM, 0, false);

        assertEquals(List.of(), relay.$messages(FROM));
        assertTrue(receive(1, false));
    }

    @Test
    void onlyTheLastRejectionsAreKept() {
        for (long id = 1; id <= 1_001; id++) {
            assertFalse(receive(id, true));
        }
        assertEquals(List.of(true, false), List.of(receive(1, true), receive(2, true)));
    }

    @Test
    void messageWaitsWhileTheReceiversOwnOutboxIsFull() {
        for (long id = 1; id <= 3; id++) {
            assertTrue(receive(id, false));
        }
        assertThrows(CallFailedException.class, () -> receive(4, false));

        relay.$acknowledge(MAILS, Long.MAX_VALUE, false);

        assertTrue(receive(4, false));
    }

    @Test
    void otherClientsCannotActAsARelay() {
        driver.caller = "ann";
        assertThrows(RejectedException.class, () -> receive(Long.MAX_VALUE, false));
        driver.caller = "";
        driver.isRestricted = true;
        assertThrows(RejectedException.class, () -> relay.$acknowledge(MAILS, Long.MAX_VALUE, false));
        // Without TLS, the other hosts are anonymous.
        driver.isRestricted = false;
        assertTrue(receive(1, false));
        assertEquals(1, relay.$messages(MAILS).size());
    }

    /** The groups of a service reach its next version at different times. */
    @Test
    void retiredOutboxStillDeliversAndReceivesEachMessageOnce() throws Exception {
        receive(1, false);
        InMemoryStateMachine next = Service.<WithoutOutboxes>of(
                        WithoutOutboxes.class, tx -> rejects -> tx.nextId("count"))
                .inMemory();
        next.restore(new ByteArrayInputStream(driver.snapshot()));
        driver.machine = next;
        driver.clusterVersion = 2;
        driver.fire(Evaluator.UPGRADE_TIMER);

        assertEquals(List.of(true, true), List.of(receive(1, false), receive(2, false)));
        assertEquals(3, driver.client(Counter.class).count(false));
        assertEquals(List.of(), driver.effects);
        assertEquals(List.of(MAILS), relay.$channels());
        assertEquals("\"greetings\"", relay.$messages(MAILS).getFirst().json());
        assertTrue(Evaluator.of(next).statistics().outboxBytes().get("mails") > 0);

        relay.$acknowledge(MAILS, Long.MAX_VALUE, false);

        assertFalse(new String(driver.snapshot(), UTF_8).contains("greetings"));
    }

    /** A scan on disk ends only at a row that exists, and steps over all removed rows before it. */
    @Test
    void aRowSeparatesTheHeadsFromTheDeliveredMessages(@TempDir Path home) throws Exception {
        DurableStateMachine database =
                Service.of(Counter.class, Rules::new).onDisk().open(home);
        driver.machine = database;
        driver.client(Counter.class).count(false);
        relay.$acknowledge(MAILS, Long.MAX_VALUE, false);
        assertEquals(List.of(), relay.$channels());
        database.close();

        TableDatabase stored = TableDatabase.open(home, new WriteBufferBudget(1 << 20));
        try (var view = stored.snapshot()) {
            State state = State.of(view);
            byte[] prefix = "#outbox:mails\0".getBytes(UTF_8);
            RowCursor rows = state.rows().scan(prefix, Rows.endOf(prefix), true);
            assertEquals("{\"id\":0,\"rejections\":0}", new String(rows.next().getValue(), UTF_8));
            assertEquals(
                    1,
                    StateInspector.of(state)
                            .scan(Json.object("outbox", "mails"), true)
                            .items()
                            .size());
        } finally {
            stored.close();
        }
    }
}
