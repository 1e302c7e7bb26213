package dev.seaworthy.sim.client;

import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.reference.KvReference;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Replays the committed log on the store's sequential specification: every command must get the specification's answer
 * at its position in the log, and every read the specification's answer at the last index applied to the state it saw.
 * Linearizability of the whole store requires only one thing more: the log's order must respect the real-time order of
 * operations.
 *
 * <p>Not thread safe.
 */
final class LogReplay implements Specification {
    private final KvReference reference = new KvReference();
    private final KvReference.SavedState start = reference.now();
    private final TreeMap<Long, Executed> executed = new TreeMap<>();
    private final ViolationSink sink;
    /** The cluster time of the next command. */
    private long timeNanos;

    LogReplay(ViolationSink sink) {
        this.sink = sink;
    }

    /** The specification's result of one command. */
    private record Executed(KvReply reply, KvReference.SavedState after) {}

    /** The model of single keys; operations on many keys are judged by the log alone. */
    @Override
    public Model<?> model() {
        return Models.keyValue();
    }

    @Override
    public void invoked(ClientOperation operation) {
        // Commands are judged when they are executed.
    }

    @Override
    public void timed(long index, long nanos) {
        timeNanos = nanos;
    }

    @Override
    public void executed(long index, int client, long number, byte[] command, byte[] result) {
        KvReply expected = reference.apply(KvCodec.decodeCommand(command), timeNanos);
        executed.put(index, new Executed(expected, reference.now()));
        compare(expected, KvCodec.decodeReply(result), () -> "the command at index " + index);
    }

    @Override
    public void answered(ClientOperation operation, long index, Object answer) {
        Executed known = executed.get(index);
        if (known != null) {
            compare(known.reply, answer, () -> operation + ", executed at index " + index + ",");
        }
    }

    @Override
    public void read(ClientOperation operation, long appliedIndex, Object answer) {
        KvQuery query =
                operation instanceof StoreOperation usual ? usual.query() : KvCodec.decodeQuery(operation.encode());
        KvReply expected = reference.query(query, momentAt(appliedIndex));
        compare(expected, answer, () -> operation + ", answered from index " + appliedIndex + ",");
    }

    private KvReference.SavedState momentAt(long appliedIndex) {
        Map.Entry<Long, Executed> last = executed.floorEntry(appliedIndex);
        return last == null ? start : last.getValue().after;
    }

    private void compare(KvReply expected, Object reply, Supplier<String> what) {
        if (!expected.equals(reply)) {
            sink.report(
                    AS_SPECIFIED,
                    "WRONG_ANSWER",
                    what.get(),
                    " was answered with ",
                    reply,
                    ", but the specification requires ",
                    expected);
        }
    }
}
