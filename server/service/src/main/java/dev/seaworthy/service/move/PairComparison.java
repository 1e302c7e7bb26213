package dev.seaworthy.service.move;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.ByteText;
import dev.seaworthy.service.remote.KvClientException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Verifies that both clusters have the same pairs: keys, values, revisions, versions and leases. The first comparison
 * reads all of them. Later ones read only the keys that have changed since, so that an import can finish although
 * leases keep expiring in the old cluster. Not thread-safe.
 */
final class PairComparison {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int PAGE_KEYS_FIRST = 8;
    private static final int PAGE_KEYS_MAX = 8192;
    /** Pages grow until they have this size. */
    private static final int PAGE_BYTES = 2 << 20;

    private final MirrorEndpoint source;
    private final MirrorEndpoint target;
    /** The keys that have changed since the last comparison; null before the first one. */
    private Set<ByteString> changed;

    private int pageKeys = PAGE_KEYS_FIRST;

    PairComparison(MirrorEndpoint source, MirrorEndpoint target) {
        this.source = source;
        this.target = target;
    }

    /** Notes a revision that is copied to the new cluster. */
    void onCopied(Revision revision) {
        if (changed != null) {
            revision.events().forEach(event -> changed.add(event.getKv().getKey()));
        }
    }

    /**
     * Compares the pairs at a revision that both clusters have.
     *
     * @throws MoveException if they differ
     * @throws KvClientException if the revision has been compacted
     */
    void requireEqual(long revision) {
        // A watch that goes on at the very revision of a compaction gets that revision from etcd without its removals.
        long expected = source.count(revision);
        long found = target.count(revision);
        if (found != expected) {
            throw new MoveException("at revision " + revision + ", the old cluster has " + expected
                    + " keys and the new one " + found + MoveException.ANEW);
        }
        if (changed == null) {
            compareAll(revision);
        } else {
            changed.forEach(key -> requireEqual(source.pair(key, revision), target.pair(key, revision), revision));
        }
        changed = new HashSet<>();
    }

    private void compareAll(long revision) {
        ByteString from = ZERO;
        while (true) {
            RangeResponse page = nextPage(from, revision);
            List<KeyValue> found = page.getKvsList();
            if (found.isEmpty()) {
                return;
            }
            List<KeyValue> expected = source.call(KVGrpc.getRangeMethod(), range(from, found.size(), revision))
                    .getKvsList();
            for (int i = 0; i < found.size(); i++) {
                requireEqual(i < expected.size() ? expected.get(i) : null, found.get(i), revision);
            }
            from = found.get(found.size() - 1).getKey().concat(ZERO);
            pageKeys = page.getSerializedSize() < PAGE_BYTES
                    ? Math.min(2 * pageKeys, PAGE_KEYS_MAX)
                    : Math.max(1, pageKeys / 2);
        }
    }

    /** The sizes of values are unknown in advance. The new cluster is asked first, so that the etcd is spared this. */
    private RangeResponse nextPage(ByteString from, long revision) {
        while (pageKeys > 1) {
            try {
                return target.client().callIdempotent(KVGrpc.getRangeMethod(), range(from, pageKeys, revision));
            } catch (KvClientException maybeTooLarge) {
                pageKeys = Math.max(1, pageKeys / 16);
            }
        }
        return target.call(KVGrpc.getRangeMethod(), range(from, 1, revision));
    }

    private static RangeRequest range(ByteString from, int limit, long revision) {
        return RangeRequest.newBuilder()
                .setKey(from)
                .setRangeEnd(ZERO)
                .setLimit(limit)
                .setRevision(revision)
                .build();
    }

    /** Null stands for an absent pair. */
    private static void requireEqual(KeyValue expected, KeyValue found, long revision) {
        if (Objects.equals(expected, found)) {
            return;
        }
        boolean isExtra = expected == null
                || found != null
                        && ByteString.unsignedLexicographicalComparator().compare(found.getKey(), expected.getKey())
                                < 0;
        String difference;
        if (isExtra) {
            difference = "is only in the new cluster";
        } else if (found == null || !found.getKey().equals(expected.getKey())) {
            difference = "is only in the old cluster";
        } else if (found.getValue().equals(expected.getValue())) {
            difference = "has other revisions, another version or another lease in the new cluster";
        } else {
            difference = "has another value in the new cluster";
        }
        String key = ByteText.of((isExtra ? found : expected).getKey().toByteArray());
        throw new MoveException("at revision " + revision + ", the key " + key + " " + difference + MoveException.ANEW);
    }
}
