package dev.seaworthy.kv;

/**
 * What one revision did to one key, for watchers.
 *
 * @param revision the revision that changed the key
 * @param before the pair that was replaced or removed; null if the key was absent, or if the history has been compacted
 *     at this revision
 * @param after the new pair; null if the key was removed
 * @param key the key that was changed
 */
@SuppressWarnings("ArrayRecordComponent") // shared with the store, never compared
public record Event(long revision, byte[] key, KeyValue before, KeyValue after) {
    /** Whether the key was removed. */
    public boolean isDelete() {
        return after == null;
    }

    /** About how many bytes of memory a copy of the event takes, including the pair before it. */
    public long footprint() {
        return key.length + (after == null ? 0 : after.footprint()) + (before == null ? 0 : before.footprint());
    }
}
