package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import dev.seaworthy.typed.store.WriteBufferBudget;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queues of tables on disk are scanned from their first row that is left, and lose none by that. */
class QueueHeadTest {
    private static final long DAY_MILLIS = 86_400_000;

    private final Sandbox box = new Sandbox();
    private DurableStateMachine database;

    @TempDir
    private Path home;

    @BeforeEach
    void open() throws Exception {
        database = box.open(home);
        box.driver.hasOutcomes = true;
        box.driver.epochMillis = 10 * DAY_MILLIS;
        box.code = _ -> {};
    }

    private void callWithKey(String key) {
        ServiceClient.of(Sandbox.Calls.class, box.driver)
                .withIdempotencyKey(key)
                .blocking()
                .run();
    }

    /** Closes the database, and returns the keys of a table, without its name. */
    private List<String> rowsOf(String table) throws Exception {
        database.commit(0, new byte[1]);
        database.close();
        TableDatabase stored = TableDatabase.open(home, new WriteBufferBudget(1 << 20));
        try (var view = stored.snapshot()) {
            byte[] prefix = (table + "\0").getBytes(UTF_8);
            RowCursor rows = State.of(view).rows().scan(prefix, Rows.endOf(prefix), false);
            return Stream.generate(rows::next)
                    .takeWhile(it -> it != null)
                    .map(it -> new String(it.getKey(), UTF_8)
                            .substring(prefix.length)
                            .replace("\0", ""))
                    .toList();
        } finally {
            stored.close();
            database = box.open(home);
        }
    }

    @AfterEach
    void close() throws Exception {
        database.close();
    }

    @Test
    void everyKeyExpiresAlsoAfterTheClockHasGoneBack() throws Exception {
        callWithKey("a");
        box.driver.epochMillis += DAY_MILLIS;
        callWithKey("b");
        assertEquals(List.of("b"), rowsOf("#keys"));
        assertEquals(1, rowsOf("#expiries head").size());

        box.driver.epochMillis = DAY_MILLIS;
        callWithKey("c");
        box.driver.epochMillis += DAY_MILLIS;
        callWithKey("d");
        assertEquals(List.of("b", "d"), rowsOf("#keys"));
    }

    @Test
    void timerForAPastTimeIsStillAdjusted() throws Exception {
        for (long day : List.of(10L, 1L)) {
            Instant due = Instant.ofEpochMilli(day * DAY_MILLIS);
            box.command(tx -> tx.scheduleAt("day " + day, due, Sandbox.Calls.class, Sandbox.Calls::ring));
            box.driver.effects.clear();
            box.driver.fire("$adjustTimers");
            assertEquals(List.of("schedule day " + day), box.driver.effects);
            assertEquals(List.of(), rowsOf("#due"));
            assertEquals(1, rowsOf("#due head").size());
        }
    }
}
