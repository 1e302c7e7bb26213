package dev.seaworthy.sim.requests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.RequestFeature;
import java.util.Collection;
import java.util.List;

/**
 * Draws keys and ranges from a small set, so that requests conflict. Not thread safe.
 *
 * @param count the number of ordinary keys, which are {@code k0}, {@code k1} and so on
 */
public record KeyGenerator(DrawSequence draws, Collection<RequestFeature> features, int count) {
    private static final List<String> BINARY_KEYS =
            List.of("\0", "\0\0", "k", "k\0", "k1\0", "k1\377", "k\377", "k\377\377", "l", "\200", "\377", "\377\377");

    /** One key. */
    public byte[] key() {
        return bytes(uses(RequestFeature.BINARY_KEYS, 35) ? draws.oneOf(BINARY_KEYS) : "k" + draws.below(count));
    }

    /** A range to read, to compare, to watch or to permit. */
    public KeyRange range() {
        if (!uses(RequestFeature.ANY_RANGES, 50)) {
            return commonRange();
        }
        return switch (draws.below(4)) {
            case 0 -> KeyRange.from(key());
            case 1 -> KeyRange.prefix(key());
            default -> new KeyRange(key(), key());
        };
    }

    /** A range to delete. Only with {@link RequestFeature#OPEN_DELETIONS} can it contain the key of a lock. */
    KeyRange deletedRange() {
        if (uses(RequestFeature.OPEN_DELETIONS, 25)) {
            return draws.percent(50) ? KeyRange.from(key()) : range();
        }
        return commonRange();
    }

    private KeyRange commonRange() {
        return switch (draws.below(4)) {
            case 0 -> KeyRange.prefix(bytes("k"));
            case 1 -> new KeyRange(bytes("k1"), bytes("k3"));
            default -> KeyRange.single(key());
        };
    }

    /** Draws only if the feature is enabled, so that a scenario without it keeps its meaning. */
    public boolean uses(RequestFeature feature, int percent) {
        return features.contains(feature) && draws.percent(percent);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
