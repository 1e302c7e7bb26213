package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.List;

/**
 * Checks what a lock is for: among the writes under it, two holders never have the same fencing revision, and an
 * earlier holder never writes after a later one. Each such write is a transaction whose one condition names the
 * holder's key and its create revision. Not thread safe.
 */
public final class FencingOracle {
    /** The key that only holders of the lock write. */
    public static final String GUARDED = "locked";

    static final String FENCING = "Fencing";

    private static final Range READ = Range.of(KeyRange.single(GUARDED.getBytes(US_ASCII)));

    private final ViolationSink sink;
    private long writtenRevision;
    private Compare holder;

    /** Creates the oracle of one run. */
    public FencingOracle(ViolationSink sink) {
        this.sink = sink;
    }

    /** The first replica has executed a command, which led to this state. */
    public void executed(long index, KvCommand command, StoreView store) {
        if (!(command instanceof Transaction transaction)) {
            return;
        }
        List<KeyValue> guarded = ((KvReply.RangeReply) store.query(READ)).pairs();
        if (guarded.isEmpty() || guarded.get(0).modRevision() == writtenRevision) {
            return;
        }
        Compare writer = transaction.conditions().get(0);
        if (holder != null && !writer.equals(holder) && writer.number() <= holder.number()) {
            sink.report(
                    FENCING,
                    writer.number() == holder.number() ? "SAME_REVISION" : "EARLIER_HOLDER",
                    entry(index),
                    " wrote for the holder of " + writer.keys() + " with fencing revision " + writer.number(),
                    ", after the holder of " + holder.keys() + " had written with " + holder.number());
        }
        writtenRevision = guarded.get(0).modRevision();
        holder = writer;
    }
}
