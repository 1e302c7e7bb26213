package dev.seaworthy.service.range;

import com.google.protobuf.CodedOutputStream;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.ToEtcd;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Reads the pairs of a range in batches, all at one revision.
 *
 * <p>A view keeps compacted pairs in memory, and a client can be arbitrarily slow. So between batches the cursor refers
 * to its view only softly. If the JVM has reclaimed it, the cursor continues at the same revision in the latest view,
 * and fails only if that revision has been compacted, too. One thread at a time may use it.
 */
public final class RangeCursor {
    /** A batch ends with the pair that brings its messages to this size in memory. */
    public static final int BATCH_BYTES = 256 << 10;

    /** The objects of a pair's message; key and value are shared with the store. */
    private static final int MESSAGE_BYTES = 128;

    /** A reference in a sorted list, with the list's spare capacity. */
    private static final int SORTED_PAIR_BYTES = 8;

    private final Range range;
    private final Reference<StoreView> first;
    private final Supplier<StoreView> latest;
    private final long count;
    private long pairs;
    private long encodedBytes;
    private long largestBytes;
    private boolean more;

    private Reference<Iterator<dev.seaworthy.kv.KeyValue>> iterator;
    private long position;

    /**
     * Measures the range, which takes time proportional to its pairs.
     *
     * @param state a view in which the range can be read
     * @param count the number of keys in the range, regardless of limit and filter
     * @param latest returns the store's current view
     */
    RangeCursor(Range asked, StoreView state, long count, Supplier<StoreView> latest) {
        long revision = asked.revision() == 0 ? state.revision() : asked.revision();
        range = new Range(asked.keys(), revision, asked.limit(), asked.form(), asked.filter(), asked.order());
        first = new SoftReference<>(state);
        this.latest = latest;
        this.count = count;
        // The order affects the size only if the limit excludes pairs. One more pair shows whether it does.
        boolean limited = range.limit() > 0 && range.limit() < count;
        Iterator<dev.seaworthy.kv.KeyValue> all = state.pairs(new Range(
                range.keys(),
                revision,
                limited ? range.limit() + 1 : 0,
                range.form(),
                range.filter(),
                limited ? range.order() : Range.Order.BY_KEY));
        while (all.hasNext() && (!limited || pairs < range.limit())) {
            int bytes = CodedOutputStream.computeMessageSize(RangeResponse.KVS_FIELD_NUMBER, ToEtcd.pair(all.next()));
            pairs++;
            encodedBytes += bytes;
            largestBytes = Math.max(largestBytes, bytes);
        }
        more = all.hasNext();
    }

    /** The size of all batches in protobuf's encoding. */
    long encodedBytes() {
        return encodedBytes;
    }

    /** About how many bytes of memory the cursor and one batch take, the batch both as messages and encoded. */
    long memoryBytes() {
        long batch = Math.min(encodedBytes + MESSAGE_BYTES * pairs, BATCH_BYTES + largestBytes);
        return 2 * batch + (range.order().equals(Range.Order.BY_KEY) ? 0 : SORTED_PAIR_BYTES * pairs);
    }

    /** The fields of the response that follow the pairs. */
    RangeResponse totals() {
        return RangeResponse.newBuilder().setMore(more).setCount(count).build();
    }

    boolean hasNext() {
        return position < pairs;
    }

    /**
     * Returns a response that contains only the next pairs; none if there are no more.
     *
     * @throws io.grpc.StatusRuntimeException if the revision can no longer be read
     */
    RangeResponse next() {
        RangeResponse.Builder batch = RangeResponse.newBuilder();
        Iterator<dev.seaworthy.kv.KeyValue> rest = hasNext() ? resume() : null;
        for (long bytes = 0; hasNext() && bytes < BATCH_BYTES; position++) {
            KeyValue pair = ToEtcd.pair(rest.next());
            batch.addKvs(pair);
            bytes += MESSAGE_BYTES + pair.getSerializedSize();
        }
        if (!hasNext()) {
            releaseView();
        }
        return batch.build();
    }

    /** Drops the view, as the JVM does when memory is short. */
    void releaseView() {
        first.clear();
        iterator = null;
    }

    private Iterator<dev.seaworthy.kv.KeyValue> resume() {
        Iterator<dev.seaworthy.kv.KeyValue> rest = iterator == null ? null : iterator.get();
        if (rest != null) {
            return rest;
        }
        StoreView view = Objects.requireNonNullElseGet(first.get(), latest);
        if (!view.hasPairs()) {
            // The member loads a snapshot. Clients retry this error, but not a compaction.
            throw EtcdErrors.TIMED_OUT.asRuntimeException();
        }
        if (range.revision() < view.compacted()) {
            throw EtcdErrors.COMPACTED.asRuntimeException();
        }
        rest = view.pairs(range);
        for (long skipped = 0; skipped < position; skipped++) {
            rest.next();
        }
        iterator = new SoftReference<>(rest);
        return rest;
    }
}
