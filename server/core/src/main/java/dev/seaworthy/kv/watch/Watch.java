package dev.seaworthy.kv.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;

/**
 * The events that a client subscribes to.
 *
 * @param keys the keys to watch
 * @param from the first revision to see; 0 for whatever happens from now on
 * @param puts whether to see keys that are set
 * @param deletes whether to see keys that are removed
 */
public record Watch(KeyRange keys, long from, boolean puts, boolean deletes) {
    public Watch {
        if (from < 0) {
            throw new IllegalArgumentException("a watch from revision " + from);
        }
    }

    /** Sees every change of these keys. */
    public static Watch of(KeyRange keys, long from) {
        return new Watch(keys, from, true, true);
    }

    boolean matches(Event event) {
        return event.isDelete() ? deletes : puts;
    }
}
