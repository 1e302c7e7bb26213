package dev.seaworthy.kv.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.KeyValue;
import java.util.Arrays;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Positive;
import net.jqwik.api.constraints.Size;

class StoredPairTest {
    @Property(tries = 300)
    void packedPairKeepsItsContentAndTheDigestOfEarlierReleases(
            @ForAll @Size(min = 1, max = 300) byte[] key,
            @ForAll @Size(max = 2 * StoredPair.LARGE_VALUE_BYTES) byte[] value,
            @ForAll @Positive long created,
            @ForAll @Positive long changed,
            @ForAll long lease) {
        long modRevision = Math.max(created, changed);
        KeyValue pair = new KeyValue(key, value, created, modRevision, changed, lease);
        StoredPair stored = StoredPair.of(pair);
        assertEquals(pair, stored.pair());
        assertEquals(
                pair,
                new KeyValue(
                        key, value, stored.createRevision(), stored.modRevision(), stored.version(), stored.lease()));
        assertEquals(pair.footprint(), stored.copyFootprint());
        assertEquals(Integer.signum(Arrays.compareUnsigned(key, value)), Integer.signum(stored.compareKey(value)));
        assertEquals(Integer.signum(Arrays.compareUnsigned(value, key)), Integer.signum(stored.compareValue(key, 0)));
        Digest digest =
                new Digest().add(key).add(value).add(created).add(modRevision).add(changed);
        assertEquals(StateDigest.of(lease == 0 ? digest : digest.add(lease)), stored.digest());
    }
}
