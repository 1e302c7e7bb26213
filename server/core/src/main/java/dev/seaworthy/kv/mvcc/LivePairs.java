package dev.seaworthy.kv.mvcc;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.tree.CountedTree;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** Lookups by key in a tree of current pairs. */
public final class LivePairs {
    private LivePairs() {}

    public static CountedTree<StoredPair> empty(StoreLimits limits) {
        return CountedTree.empty(StoredPair::compareKey, limits.nodeCapacity());
    }

    /** Returns the pair of a key, or null if the key is absent. */
    public static StoredPair get(CountedTree<StoredPair> live, byte[] key) {
        StoredPair found = live.ceiling(pair -> pair.compareKey(key));
        return found != null && found.compareKey(key) == 0 ? found : null;
    }

    public static CountedTree.Slice<StoredPair> slice(CountedTree<StoredPair> live, KeyRange keys) {
        return live.slice(pair -> pair.compareKey(keys.first()), pair -> keys.endsAfter(pair) ? -1 : 1);
    }

    public static int count(CountedTree<StoredPair> live, KeyRange keys) {
        if (keys.isSingle()) {
            return get(live, keys.first()) == null ? 0 : 1;
        }
        return slice(live, keys).size();
    }

    public static Iterator<StoredPair> iterator(CountedTree<StoredPair> live, KeyRange keys) {
        if (keys.isSingle()) {
            StoredPair pair = get(live, keys.first());
            return pair == null ? Collections.emptyIterator() : List.of(pair).iterator();
        }
        return slice(live, keys).iterator();
    }
}
