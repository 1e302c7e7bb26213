package dev.seaworthy.kv.mvcc;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.PairView;
import java.util.Arrays;

/**
 * A pair as the store keeps it, in the layout of {@link PairLayout}. A {@link KeyValue} with its two arrays would take
 * 56 bytes more, so one is built only for a reader. Immutable.
 *
 * <p>As a {@link Change}, a pair stands for the creation of its key, which therefore needs no object of its own.
 */
public sealed interface StoredPair extends Change, PairView {
    /** From this size on, a value is shared with readers instead of copied, and its digest is kept. */
    int LARGE_VALUE_BYTES = 512;

    /** The key and the numbers, and in a {@link Small} pair also the value. */
    byte[] packed();

    /** The array that ends with the value. */
    byte[] valueArray();

    /** Where the value starts in {@link #valueArray}. */
    int valueOffset();

    /** The digest of this pair as a current one. */
    StateDigest digest();

    /** About how many bytes of memory the pair takes, with its references in a tree and in the queue of changes. */
    long footprint();

    /** A pair in one array. */
    record Small(byte[] packed) implements StoredPair {
        /** This record, the array's header and the references. */
        private static final int OVERHEAD_BYTES = 16 + 16 + 12;

        @Override
        public byte[] valueArray() {
            return packed;
        }

        @Override
        public int valueOffset() {
            return PairLayout.end(packed);
        }

        @Override
        public StateDigest digest() {
            return StoredPair.digest(packed, packed, valueOffset());
        }

        @Override
        public long footprint() {
            return OVERHEAD_BYTES + aligned(packed.length, Long.BYTES);
        }
    }

    /** A pair whose value has an array of its own. */
    record Large(byte[] packed, byte[] valueArray, long high, long low) implements StoredPair {
        /** This record, the headers of both arrays and the references. */
        private static final int OVERHEAD_BYTES = 40 + 2 * 16 + 12;

        /** G1, the collector of nodes, fits an array into one region, or else gives whole regions to it. */
        private static final int REGION_BYTES = 1 << 20;

        @Override
        public int valueOffset() {
            return 0;
        }

        @Override
        public StateDigest digest() {
            return new StateDigest(high, low);
        }

        @Override
        public long footprint() {
            long bytes = OVERHEAD_BYTES + aligned(packed.length, Long.BYTES) + aligned(valueArray.length, Long.BYTES);
            return bytes <= REGION_BYTES ? REGION_BYTES / (REGION_BYTES / bytes) : aligned(bytes, REGION_BYTES);
        }
    }

    static StoredPair of(KeyValue pair) {
        if (pair.value().length < LARGE_VALUE_BYTES) {
            return new Small(PairLayout.pack(pair));
        }
        byte[] packed = PairLayout.pack(pair.withoutValue());
        StateDigest digest = digest(packed, pair.value(), 0);
        return new Large(packed, pair.value(), digest.high(), digest.low());
    }

    private static StateDigest digest(byte[] packed, byte[] value, int valueOffset) {
        KeyValue numbers = PairLayout.unpack(packed, null, null);
        Digest digest = new Digest()
                .add(packed, PairLayout.keyStart(packed), PairLayout.keyEnd(packed))
                .add(value, valueOffset, value.length)
                .add(numbers.createRevision())
                .add(numbers.modRevision())
                .add(numbers.version());
        return StateDigest.of(numbers.lease() == 0 ? digest : digest.add(numbers.lease()));
    }

    private static long aligned(long bytes, int unit) {
        return (bytes + unit - 1) / unit * unit;
    }

    /** Returns a copy of the key. */
    @Override
    default byte[] key() {
        return Arrays.copyOfRange(packed(), PairLayout.keyStart(packed()), PairLayout.keyEnd(packed()));
    }

    /** Returns the value, which the caller must not change. */
    default byte[] value() {
        int offset = valueOffset();
        return offset == 0 ? valueArray() : Arrays.copyOfRange(valueArray(), offset, valueArray().length);
    }

    default KeyValue pair() {
        return PairLayout.unpack(packed(), key(), value());
    }

    default KeyValue pairWithoutValue() {
        return PairLayout.unpack(packed(), key(), KeyValue.NO_VALUE);
    }

    default int keyLength() {
        return PairLayout.keyLength(packed());
    }

    default int valueLength() {
        return valueArray().length - valueOffset();
    }

    /** The {@linkplain KeyValue#footprint footprint} of {@link #pair}. */
    default long copyFootprint() {
        return KeyValue.footprint(keyLength(), valueLength());
    }

    @Override
    default long modRevision() {
        return PairLayout.number(packed(), PairLayout.MOD_REVISION);
    }

    @Override
    default long createRevision() {
        return modRevision() - PairLayout.number(packed(), PairLayout.AGE);
    }

    @Override
    default long version() {
        return PairLayout.number(packed(), PairLayout.VERSION);
    }

    @Override
    default long lease() {
        return PairLayout.number(packed(), PairLayout.LEASE);
    }

    /** Compares this pair's key with another key, as unsigned bytes. */
    @Override
    default int compareKey(byte[] key) {
        return PairLayout.compareKey(packed(), key, 0, key.length);
    }

    default int compareKey(StoredPair other) {
        return PairLayout.compareKeys(packed(), other.packed());
    }

    /** Compares this pair's value with the bytes of an array from an offset on, as unsigned bytes. */
    @Override
    default int compareValue(byte[] array, int offset) {
        return Arrays.compareUnsigned(valueArray(), valueOffset(), valueArray().length, array, offset, array.length);
    }

    @Override
    default long revision() {
        return modRevision();
    }

    @Override
    default StoredPair before() {
        return null;
    }

    @Override
    default StoredPair after() {
        return this;
    }
}
