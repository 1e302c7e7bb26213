package dev.seaworthy.kv;

/**
 * Discards all pairs that were replaced or removed at or before a revision. Reads at that revision and later ones are
 * unaffected; reads at earlier ones are refused.
 *
 * @param revision at least 1; refused if it is beyond the store's revision or already compacted
 */
public record Compact(long revision) implements KvCommand {
    public Compact {
        if (revision < 1) {
            throw new IllegalArgumentException("revisions begin at 1, not " + revision);
        }
    }
}
