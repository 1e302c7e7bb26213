package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyValue;
import java.util.Comparator;

/** The change of one key in one revision: a {@link StoredPair} creates it, and a {@link HistoricalVersion} ends one. */
public sealed interface Change permits StoredPair, HistoricalVersion {
    /** By revision, then by key. */
    Comparator<Change> ORDER = (a, b) -> {
        int side = Long.compare(a.revision(), b.revision());
        return side != 0 ? side : a.keyHolder().compareKey(b.keyHolder());
    };

    /** The revision that made the change. */
    long revision();

    /** The previous pair; null if the key was absent. Meaningless at or before the compacted revision. */
    StoredPair before();

    /** The new pair; null if the key was removed. */
    StoredPair after();

    /** A change with at least one of the two pairs. */
    static Change of(long revision, StoredPair before, StoredPair after) {
        assert after == null || after.modRevision() == revision : after.pair() + " at revision " + revision;
        return before == null ? after : new HistoricalVersion(before, revision, after);
    }

    /** A pair with the changed key. */
    default StoredPair keyHolder() {
        return after() == null ? before() : after();
    }

    /** Returns the change for a store compacted at its revision, without a reference to the previous value. */
    default Change withoutPreviousValue() {
        return after() != null ? after() : of(revision(), StoredPair.of(before().pairWithoutValue()), null);
    }

    /** Returns the event that a store with this compacted revision reports. */
    default Event event(long compacted) {
        KeyValue before = hasPrevious(compacted) ? before().pair() : null;
        KeyValue after = after() == null ? null : after().pair();
        byte[] key = after != null ? after.key() : before != null ? before.key() : before().key();
        return new Event(revision(), key, before, after);
    }

    /** The {@linkplain Event#footprint footprint} of {@link #event}. */
    default long eventFootprint(long compacted) {
        return keyHolder().keyLength()
                + (after() == null ? 0 : after().copyFootprint())
                + (hasPrevious(compacted) ? before().copyFootprint() : 0);
    }

    private boolean hasPrevious(long compacted) {
        return before() != null && revision() > compacted;
    }
}
