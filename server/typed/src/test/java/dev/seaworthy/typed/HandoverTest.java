package dev.seaworthy.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Headroom;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.runtime.CallOutcome;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A leader asks for one with the old code only if that could run the postponed call. */
class HandoverTest {
    private static final Table<Long, String> OLD = Table.of("old", Long.class, String.class);
    private static final Table<Long, String> NEW =
            Table.of("new", Long.class, String.class).since(2);

    @Version(2)
    interface Next extends Runnable {}

    @Version(2)
    @Retired(name = "index old.byText", since = 2)
    interface WithoutIndex extends Runnable {}

    private Consumer<Transaction> code;

    private boolean awaitsUpgrade(Service<?> service, Headroom headroom, Table<Long, String> written) {
        code = tx -> tx.put(written, 1L, "tea");
        Evaluator.Batch batch = Evaluator.of(service.inMemory()).begin(new Evaluator.Basis(1, 1, 0, headroom), _ -> {});
        batch.open(List.of());
        byte[] outcome =
                batch.evaluate(new Evaluator.Call("[\"run\",[]]".getBytes(UTF_8), null, new StateDigest(0, 0), false));
        assertTrue(new String(CallOutcome.decode(outcome).reply(), UTF_8).contains("-later"));
        return batch.awaitsUpgrade();
    }

    @Test
    void oldCodeHasNoMoreRoom() {
        Service<Next> service = Service.of(Next.class, tx -> () -> code.accept(tx), OLD, NEW);
        assertTrue(awaitsUpgrade(service, Headroom.UNLIMITED, NEW));
        assertFalse(awaitsUpgrade(service, new Headroom(1, 0, 0, 0, false), OLD));
    }

    @Test
    void oldCodeWouldHaveToFillARetiredIndexAgain() {
        Service<WithoutIndex> service = Service.of(WithoutIndex.class, tx -> () -> code.accept(tx), OLD, NEW);
        assertFalse(awaitsUpgrade(service, Headroom.UNLIMITED, NEW));
    }
}
