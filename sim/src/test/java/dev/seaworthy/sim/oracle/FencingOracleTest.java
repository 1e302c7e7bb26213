package dev.seaworthy.sim.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No patch of the zoo reaches this oracle, because those of the lock queue and of the store object first. */
class FencingOracleTest {
    private final List<String> codes = new ArrayList<>();
    private final FencingOracle oracle = new FencingOracle(violated -> codes.add(violated.code()));
    private final KvStateMachine store = new KvStateMachine();
    private long index;

    @Test
    void holdersMayWriteRepeatedlyInTheOrderOfTheirRevisions() {
        write("a", 5);
        write("a", 5);
        write("b", 6);

        assertEquals(List.of(), codes);
    }

    @Test
    void earlierHolderMustNotWriteAfterALaterOne() {
        write("b", 6);
        write("a", 5);

        assertEquals(List.of("EARLIER_HOLDER"), codes);
    }

    @Test
    void twoHoldersMustNotShareARevision() {
        write("a", 5);
        write("b", 5);

        assertEquals(List.of("SAME_REVISION"), codes);
    }

    /** Writes the guarded key whether or not the holder's condition is true. */
    private void write(String holder, long revision) {
        Compare held = Compare.number(
                KeyRange.single(holder.getBytes(StandardCharsets.US_ASCII)),
                Compare.Target.CREATE_REVISION,
                Compare.Relation.EQUAL,
                revision);
        Put guarded = new Put(FencingOracle.GUARDED.getBytes(StandardCharsets.US_ASCII), new byte[0], false);
        Transaction write = new Transaction(List.of(held), List.of(guarded), List.of(guarded));
        var _ = store.apply(++index, 0, KvCodec.encode(write));
        oracle.executed(index, write, store.view());
    }
}
