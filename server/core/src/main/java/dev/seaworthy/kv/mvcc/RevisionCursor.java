package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KeyRange;
import java.util.Iterator;

/**
 * Reads the pairs that were present at an earlier revision, in order of keys, by merging the current pairs with the
 * past ones. Neither side is read further than the pair returned, so a page costs nothing for the keys after it. Not
 * thread-safe.
 */
final class RevisionCursor {
    private final Iterator<StoredPair> live;
    private final PastVersions past;
    private final KeyRange keys;
    private final long at;
    private StoredPair nextLive;
    private HistoricalVersion nextPast;

    RevisionCursor(Versions versions, KeyRange keys, long at) {
        this.keys = keys;
        this.at = at;
        live = LivePairs.iterator(versions.live(), keys);
        past = versions.past();
        nextLive = Iterators.nextOrNull(live);
        nextPast = inRange(past.index().ceiling(version -> version.before().compareKey(keys.first())));
    }

    /** Returns the next pair, or null if there is none. */
    StoredPair next() {
        StoredPair present = null;
        while (present == null && hasMoreKeys()) {
            present = advance();
        }
        return present;
    }

    boolean hasMoreKeys() {
        return nextLive != null || nextPast != null;
    }

    /** Moves on by at most one key, in bounded time. Returns null unless that was present. */
    StoredPair advance() {
        StoredPair candidate;
        if (nextPast == null || nextLive != null && nextLive.compareKey(nextPast.before()) < 0) {
            candidate = nextLive;
            nextLive = Iterators.nextOrNull(live);
        } else if (nextPast.revision() <= at) {
            seekPast(at + 1);
            return null;
        } else {
            candidate = nextPast.before();
            seekPast(Long.MAX_VALUE);
            if (nextLive != null && nextLive.compareKey(candidate) == 0) {
                nextLive = Iterators.nextOrNull(live);
            }
        }
        return walkBack(candidate);
    }

    /** Returns the pair that a key had, or null, given its first indexed or current pair that had not yet ended. */
    private StoredPair walkBack(StoredPair newest) {
        StoredPair pair = newest;
        while (pair != null && pair.modRevision() > at) {
            HistoricalVersion replaced = past.unindexedBefore(pair);
            pair = replaced == null ? null : replaced.before();
        }
        return pair;
    }

    /** Skips the versions of the current key that ended before a revision, however many they are. */
    private void seekPast(long end) {
        StoredPair keyHolder = nextPast.before();
        nextPast = inRange(past.index().ceiling(version -> version.compareTo(keyHolder, end)));
    }

    private HistoricalVersion inRange(HistoricalVersion version) {
        return version != null && keys.endsAfter(version.before()) ? version : null;
    }
}
