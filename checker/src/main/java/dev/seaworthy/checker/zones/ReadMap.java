package dev.seaworthy.checker.zones;

import static dev.seaworthy.checker.search.RegisterSteps.NONE;

import dev.seaworthy.checker.search.IntGroups;
import dev.seaworthy.checker.search.RegisterOperations;
import dev.seaworthy.checker.time.Intervals;
import java.util.Arrays;

/**
 * Determines which write each operation can have observed, and which equal values are therefore in fact different.
 *
 * <p>A writer of a value is a <em>candidate</em> for an observer of that value unless it was invoked after the observer
 * completed, or a complete write of another value certainly came between the two. All candidates of one observer belong
 * to the same <em>source</em>. Writers that no observer connects belong to different sources, even if they wrote the
 * same value. After this step, sources take the place of values; each is named after its first operation.
 *
 * <p>Operations of unknown outcome that cannot have affected any observer are dropped. An operation that found and left
 * the same value counts as an observation.
 */
final class ReadMap {
    /**
     * The average number of candidates examined per operation before the writers of a value are no longer separated.
     */
    private static final int WORK_PER_OPERATION = 32;

    private final Intervals intervals;
    private final int values;
    private final boolean[] dropped;
    private final UnionFind sources;
    private WriterIndex writers;
    private long work;
    /** By value: how many writers of unknown outcome have been joined, and whether all writers have been. */
    private final int[] unknownJoined;

    private final boolean[] isWhole;

    /** For each observing operation: at first the value, in the end the source. NONE for others. */
    final int[] needs;
    /** For each writing operation: at first the value, in the end the source. NONE for others. */
    final int[] leaves;
    /** By source: how many operations write it. */
    final int[] writersOf;

    ReadMap(RegisterOperations operations) {
        intervals = operations.intervals();
        values = operations.values();
        int size = operations.size();
        dropped = new boolean[size];
        needs = operations.needs().clone();
        leaves = operations.leaves().clone();
        sources = new UnionFind(size);
        unknownJoined = new int[values];
        isWhole = new boolean[values];
        writersOf = new int[size];
        normalize(operations);
        dropUseless();
        int[] after = lastOtherWrites();
        writers = new WriterIndex(intervals, leaves, dropped, values);
        if (dropImpossible(after)) {
            writers = new WriterIndex(intervals, leaves, dropped, values);
        }
        joinCandidates(after);
        rename();
    }

    private void normalize(RegisterOperations operations) {
        for (int i = 0; i < needs.length; i++) {
            if (needs[i] != NONE && needs[i] == leaves[i]) {
                leaves[i] = NONE;
                dropped[i] = !intervals.completes(i);
            } else if (operations.differ(i) != NONE) {
                dropped[i] = true;
            }
        }
    }

    private boolean isUnknown(int operation) {
        return !intervals.completes(operation);
    }

    /**
     * Drops an operation of unknown outcome unless its value is needed by a completed operation, or by another
     * operation of unknown outcome that is kept.
     */
    private void dropUseless() {
        boolean[] needed = new boolean[values];
        int[] found = new int[values];
        int count = 0;
        for (int i = 0; i < needs.length; i++) {
            if (needs[i] != NONE && !isUnknown(i) && !dropped[i] && !needed[needs[i]]) {
                needed[needs[i]] = true;
                found[count++] = needs[i];
            }
        }
        IntGroups byNewValue = replacementsBy(leaves);
        while (count > 0) {
            int value = found[--count];
            for (int at = byNewValue.from(value); at < byNewValue.to(value); at++) {
                int i = byNewValue.at(at);
                if (!needed[needs[i]]) {
                    needed[needs[i]] = true;
                    found[count++] = needs[i];
                }
            }
        }
        for (int i = 0; i < needs.length; i++) {
            dropped[i] = dropped[i] || isUnknown(i) && !needed[leaves[i]];
        }
    }

    /**
     * For each observer, the latest invocation among the writes of other values that completed before the observer was
     * invoked.
     */
    private int[] lastOtherWrites() {
        int[] after = new int[needs.length];
        int latest = -1;
        int latestValue = NONE;
        int latestOther = -1;
        for (int rank = 0; rank < intervals.events(); rank++) {
            int event = intervals.event(rank);
            if (event >= 0) {
                after[event] = needs[event] == latestValue ? latestOther : latest;
                continue;
            }
            int value = leaves[~event];
            int invocation = intervals.invocation(~event);
            if (value == NONE) {
                continue;
            }
            if (value == latestValue) {
                latest = Math.max(latest, invocation);
            } else if (invocation > latest) {
                latestOther = latest;
                latest = invocation;
                latestValue = value;
            } else {
                latestOther = Math.max(latestOther, invocation);
            }
        }
        return after;
    }

    /**
     * Drops compare-and-sets of unknown outcome that have no candidate, and those that thereby lose their last. Returns
     * true if there were any.
     */
    private boolean dropImpossible(int[] after) {
        int[] unknownLeft = new int[values];
        for (int value = 0; value < values; value++) {
            unknownLeft[value] = writers.unknownTo(value, Intervals.NEVER) - writers.unknownFrom(value);
        }
        IntGroups byOldValue = replacementsBy(needs);
        int[] lost = new int[values];
        int count = 0;
        for (int value = 0; value < values; value++) {
            if (unknownLeft[value] == 0) {
                lost[count++] = value;
            }
        }
        boolean some = false;
        while (count > 0) {
            int value = lost[--count];
            for (int at = byOldValue.from(value); at < byOldValue.to(value); at++) {
                int i = byOldValue.at(at);
                if (!hasCertainCandidate(i, after[i])) {
                    dropped[i] = true;
                    some = true;
                    if (--unknownLeft[leaves[i]] == 0) {
                        lost[count++] = leaves[i];
                    }
                }
            }
        }
        return some;
    }

    /** The compare-and-sets of unknown outcome that are not dropped, by one of their values. */
    private IntGroups replacementsBy(int[] valueOf) {
        return new IntGroups(
                needs.length, values, i -> isUnknown(i) && !dropped[i] && needs[i] != NONE ? valueOf[i] : NONE);
    }

    private boolean hasCandidate(int observer, int after) {
        int value = needs[observer];
        return writers.unknownTo(value, intervals.completion(observer)) > writers.unknownFrom(value)
                || hasCertainCandidate(observer, after);
    }

    private boolean hasCertainCandidate(int observer, int after) {
        int value = needs[observer];
        int to = writers.certainTo(value, intervals.completion(observer));
        return to > writers.certainFrom(value) && writers.latestCompletion(to - 1) > after;
    }

    private void joinCandidates(int[] after) {
        long workMax = (long) WORK_PER_OPERATION * needs.length;
        for (int i = 0; i < needs.length; i++) {
            if (needs[i] == NONE || dropped[i]) {
                continue;
            }
            int value = needs[i];
            if (!hasCandidate(i, after[i])) {
                throw noCandidate(i, after[i]);
            }
            if (!isWhole[value] && work > workMax && writers.countOf(value) > 1) {
                joinAll(value);
            }
            needs[i] = isWhole[value] ? writers.any(value) : join(i, after[i]);
        }
    }

    private int join(int observer, int after) {
        int value = needs[observer];
        int before = intervals.completion(observer);
        int source = NONE;
        int from = writers.certainFrom(value);
        for (int place = writers.certainTo(value, before) - 1;
                place >= from && writers.latestCompletion(place) > after;
                place--) {
            int writer = writers.certain(place);
            work++;
            if (intervals.completion(writer) > after) {
                if (source != NONE) {
                    sources.union(source, writer);
                }
                source = writer;
            }
        }
        int unknownFrom = writers.unknownFrom(value);
        int unknownCount = writers.unknownTo(value, before) - unknownFrom;
        if (unknownCount > 0) {
            int first = writers.unknown(unknownFrom);
            for (; unknownJoined[value] < unknownCount; unknownJoined[value]++) {
                sources.union(first, writers.unknown(unknownFrom + unknownJoined[value]));
            }
            if (source != NONE) {
                sources.union(source, first);
            }
            source = first;
        }
        return source;
    }

    private void joinAll(int value) {
        isWhole[value] = true;
        int first = writers.any(value);
        for (int place = writers.certainFrom(value); place < writers.certainTo(value, Intervals.NEVER); place++) {
            sources.union(first, writers.certain(place));
        }
        for (int place = writers.unknownFrom(value); place < writers.unknownTo(value, Intervals.NEVER); place++) {
            sources.union(first, writers.unknown(place));
        }
    }

    private Contradiction noCandidate(int observer, int after) {
        int value = needs[observer];
        int[] one = {observer};
        if (writers.countOf(value) == 0) {
            return new Contradiction(ZoneResult.Broken.NEVER_WRITTEN, one);
        }
        int before = intervals.completion(observer);
        int from = writers.certainFrom(value);
        int to = writers.certainTo(value, before);
        if (to == from) {
            return new Contradiction(ZoneResult.Broken.READ_BEFORE_WRITTEN, one, writers.any(value));
        }
        int writer = writers.certain(to - 1);
        for (int place = to - 1; place >= from; place--) {
            if (intervals.completion(writers.certain(place)) > intervals.completion(writer)) {
                writer = writers.certain(place);
            }
        }
        return new Contradiction(ZoneResult.Broken.OVERWRITTEN, one, writer, intervals.event(after));
    }

    private void rename() {
        for (int i = 0; i < needs.length; i++) {
            if (dropped[i]) {
                needs[i] = NONE;
                leaves[i] = NONE;
                continue;
            }
            if (needs[i] != NONE) {
                needs[i] = sources.find(needs[i]);
            }
            if (leaves[i] != NONE) {
                leaves[i] = sources.find(i);
                writersOf[leaves[i]]++;
            }
        }
    }

    /** Whether only one operation writes the source. */
    boolean isUnique(int source) {
        return writersOf[source] == 1;
    }

    /** Drops an operation of unknown outcome that affected no observer. */
    void drop(int operation) {
        dropped[operation] = true;
        writersOf[leaves[operation]]--;
        needs[operation] = NONE;
        leaves[operation] = NONE;
    }

    @Override
    public String toString() {
        return Arrays.toString(needs) + Arrays.toString(leaves);
    }
}
