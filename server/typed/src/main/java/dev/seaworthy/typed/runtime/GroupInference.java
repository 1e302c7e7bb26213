package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.runtime.ShardAdministration.Sample;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Infers the number of groups from rows that were written before it was stored, as by release 0.6.0 or an import. A
 * table that is keyed like the calls shows how they were routed. Other tables show only which groups were in use.
 */
final class GroupInference {
    // Keys that were not routed have such a pattern less than once in 10,000 tables.
    private static final int KEYS_MIN = 4;
    private static final int EVIDENCE_BITS_MIN = 14;

    private GroupInference() {}

    /** The number that the keys of group 1 prove by themselves; 0 if they are too few, or have no pattern. */
    static int byFirstGroup(List<Sample> samples, int claimed) {
        List<Integer> proven = samples.stream()
                .filter(it -> provesDivisor(it, claimed))
                .map(it -> (int) it.divisor())
                .toList();
        return proven.contains(claimed) ? claimed : proven.isEmpty() ? 0 : proven.getLast();
    }

    /** If the claim explains a part of the divisor, only the rest counts. */
    private static boolean provesDivisor(Sample sample, int claimed) {
        long divisor = sample.divisor();
        long unexplained = divisor != claimed && sample.fits(claimed) ? divisor / claimed : divisor;
        return sample.keys() >= KEYS_MIN && divisor <= Integer.MAX_VALUE && isNoChance(unexplained, sample.keys());
    }

    private static boolean isNoChance(long groups, int keys) {
        return Math.pow((double) groups, keys) >= 1 << EVIDENCE_BITS_MIN;
    }

    /**
     * The most likely number, which is the claimed one unless that would hide rows.
     *
     * @param last the last of the groups that run the service, and no less than {@code claimed}
     */
    static int byAllGroups(List<Sample> samples, int claimed, int last) {
        Collection<List<Sample>> tables = samples.stream()
                .collect(Collectors.groupingBy(Sample::table, TreeMap::new, Collectors.toList()))
                .values();
        List<Long> used = samples.stream()
                .map(Sample::groupId)
                .filter(it -> it <= claimed)
                .distinct()
                .sorted()
                .toList();
        int lastUsed = used.isEmpty() ? claimed : used.getLast().intValue();
        int ofClaim = routedKeys(tables, claimed);
        // Of numbers that find equally many keys, the highest is the least likely to do so by chance.
        int best = claimed;
        for (int groups = last, most = ofClaim; groups >= lastUsed; groups--) {
            int keys = routedKeys(tables, groups);
            if (keys > most) {
                most = keys;
                best = groups;
            }
        }
        if (best != claimed) {
            return best;
        } else if (samples.stream().anyMatch(it -> it.groupId() > claimed) && !isNoChance(claimed, ofClaim)) {
            return last;
        }
        // A hash rarely fills exactly the first groups.
        return ofClaim == 0 && used.size() == lastUsed ? lastUsed : claimed;
    }

    /** Counts the keys of the tables whose rows in so many groups all lie where a router would look for them. */
    private static int routedKeys(Collection<List<Sample>> tables, int groups) {
        return tables.stream()
                .filter(table -> table.stream().allMatch(it -> it.groupId() > groups || it.fits(groups)))
                .flatMap(List::stream)
                .filter(it -> it.groupId() <= groups)
                .mapToInt(Sample::keys)
                .sum();
    }
}
