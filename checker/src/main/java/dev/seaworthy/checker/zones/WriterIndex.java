package dev.seaworthy.checker.zones;

import static dev.seaworthy.checker.search.RegisterSteps.NONE;

import dev.seaworthy.checker.search.IntGroups;
import dev.seaworthy.checker.time.Intervals;

/**
 * For each value, the operations that leave it, ordered by invocation. Completing operations and those of unknown
 * outcome are kept apart.
 */
final class WriterIndex {
    private final Intervals intervals;
    private final IntGroups certain;
    /** By place, the latest completion among the writers of the same value up to this place. */
    private final int[] latestCompletion;

    private final IntGroups unknown;

    WriterIndex(Intervals intervals, int[] leaves, boolean[] dropped, int values) {
        this.intervals = intervals;
        certain = new IntGroups(leaves.length, values, i -> !dropped[i] && intervals.completes(i) ? leaves[i] : NONE);
        unknown = new IntGroups(leaves.length, values, i -> !dropped[i] && !intervals.completes(i) ? leaves[i] : NONE);
        latestCompletion = new int[certain.to(values - 1)];
        for (int value = 0; value < values; value++) {
            int latest = -1;
            for (int place = certain.from(value); place < certain.to(value); place++) {
                latest = Math.max(latest, intervals.completion(certain.at(place)));
                latestCompletion[place] = latest;
            }
        }
    }

    int certainFrom(int value) {
        return certain.from(value);
    }

    /** The place after the last completing writer of the value invoked before this rank. */
    int certainTo(int value, int rank) {
        return firstFrom(certain, value, rank);
    }

    int certain(int place) {
        return certain.at(place);
    }

    /** The latest completion among the writers of the same value up to this place. */
    int latestCompletion(int place) {
        return latestCompletion[place];
    }

    int unknownFrom(int value) {
        return unknown.from(value);
    }

    /** The place after the last writer of unknown outcome invoked before this rank. */
    int unknownTo(int value, int rank) {
        return firstFrom(unknown, value, rank);
    }

    int unknown(int place) {
        return unknown.at(place);
    }

    int countOf(int value) {
        return certain.size(value) + unknown.size(value);
    }

    /** Any writer of the value; there must be one. */
    int any(int value) {
        return certain.size(value) > 0 ? certain.at(certain.from(value)) : unknown.at(unknown.from(value));
    }

    private int firstFrom(IntGroups writers, int value, int rank) {
        int low = writers.from(value);
        int high = writers.to(value);
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (intervals.invocation(writers.at(middle)) < rank) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
