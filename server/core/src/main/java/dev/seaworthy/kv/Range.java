package dev.seaworthy.kv;

/**
 * Reads a range of keys.
 *
 * @param keys the keys to read
 * @param revision the revision at which to read; 0 for the newest
 * @param limit maximum number of pairs in the reply; 0 for no limit. Does not affect the count
 * @param form what to return for each key
 * @param filter which pairs to include
 * @param order how to sort the pairs
 */
public record Range(KeyRange keys, long revision, long limit, Form form, Filter filter, Order order)
        implements KvQuery, KvOperation {

    /** What to return for each key. */
    public enum Form {
        /** The complete pair. */
        PAIRS,
        /** The pair without its value. */
        KEYS,
        /** Nothing; the reply contains only the number of keys, regardless of the filter. */
        COUNT
    }

    /** The property to sort by. Ties are in ascending order of keys. */
    public enum Target {
        KEY,
        VERSION,
        CREATE_REVISION,
        MOD_REVISION,
        /** As unsigned bytes. */
        VALUE
    }

    /** A sort order. */
    public record Order(Target target, boolean descending) {
        /** Ascending order of keys. */
        public static final Order BY_KEY = new Order(Target.KEY, false);

        /** Whether this is {@link #BY_KEY}. Avoids {@code equals}, because it is called for every range. */
        public boolean isByKey() {
            return target == Target.KEY && !descending;
        }
    }

    /** Bounds on revisions, both inclusive; 0 for no bound. */
    public record Filter(long minMod, long maxMod, long minCreate, long maxCreate) {
        /** No bounds. */
        public static final Filter NONE = new Filter(0, 0, 0, 0);

        public Filter {
            if (minMod < 0 || maxMod < 0 || minCreate < 0 || maxCreate < 0) {
                throw new IllegalArgumentException("a negative bound: mod " + minMod + " to " + maxMod + ", create "
                        + minCreate + " to " + maxCreate);
            }
        }

        public boolean isNone() {
            return (minMod | maxMod | minCreate | maxCreate) == 0;
        }

        /** Whether the pair is within the bounds. */
        public boolean matches(PairView pair) {
            return pair.modRevision() >= minMod
                    && (maxMod == 0 || pair.modRevision() <= maxMod)
                    && pair.createRevision() >= minCreate
                    && (maxCreate == 0 || pair.createRevision() <= maxCreate);
        }
    }

    public Range {
        if (revision < 0 || limit < 0) {
            throw new IllegalArgumentException("a range at revision " + revision + " of at most " + limit + " pairs");
        }
    }

    /** Reads the complete pairs at the newest revision, in order of keys. */
    public static Range of(KeyRange keys) {
        return at(keys, 0);
    }

    /** Reads the complete pairs at a revision, in order of keys. */
    public static Range at(KeyRange keys, long revision) {
        return new Range(keys, revision, 0, Form.PAIRS, Filter.NONE, Order.BY_KEY);
    }
}
