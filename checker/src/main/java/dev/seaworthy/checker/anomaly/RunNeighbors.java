package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.anomaly.Inference.Run;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the runs of each key sorted while their transactions move in an order, and finds neighbors that overlap. It
 * looks only at the runs of transactions that have moved. Not thread-safe.
 */
final class RunNeighbors {
    /** Two runs of a key, in the order of their first commits. */
    record Overlap(Run before, Run after) {}

    private static final class Slot {
        final Run run;

        /** Those of its key. */
        final List<Slot> all;

        int index;

        Slot(Run run, List<Slot> all) {
            this.run = run;
            this.all = all;
        }
    }

    private final LevelGraph level;
    private final DynamicOrder order;
    private final List<List<Slot>> keys = new ArrayList<>();
    private final Map<Integer, List<Slot>> byOperation = new LinkedHashMap<>();
    private final Set<Slot> unchecked = new LinkedHashSet<>();
    private int size;

    RunNeighbors(List<List<Run>> runsByKey, LevelGraph level, DynamicOrder order) {
        this.level = level;
        this.order = order;
        for (List<Run> runs : runsByKey) {
            List<Slot> all = new ArrayList<>();
            keys.add(all);
            for (Run run : runs) {
                Slot slot = new Slot(run, all);
                all.add(slot);
                size++;
                Stream.concat(Stream.of(run.first(), run.last()).distinct(), run.readers().stream())
                        .filter(it -> it >= 0)
                        .forEach(it -> byOperation
                                .computeIfAbsent(it, none -> new ArrayList<>(2))
                                .add(slot));
            }
        }
    }

    /** The number of all runs. */
    int size() {
        return size;
    }

    /** Looks at all runs, and returns whether any overlap. */
    boolean findOverlaps() {
        for (List<Slot> all : keys) {
            all.sort(Comparator.comparingInt(this::placeOf));
            for (int i = 0; i < all.size(); i++) {
                all.get(i).index = i;
                if (i > 0 && !precedes(all.get(i - 1).run, all.get(i).run)) {
                    unchecked.add(all.get(i));
                }
            }
        }
        return !unchecked.isEmpty();
    }

    /** Null if no further one is known. */
    Overlap nextOverlap() {
        order.drainMoved(vertex -> unchecked.addAll(byOperation.getOrDefault(level.operationOf(vertex), List.of())));
        while (!unchecked.isEmpty()) {
            Slot slot = unchecked.iterator().next();
            moveToItsPlace(slot);
            for (int i = Math.max(1, slot.index); i < Math.min(slot.all.size(), slot.index + 2); i++) {
                if (!precedes(slot.all.get(i - 1).run, slot.all.get(i).run)) {
                    return new Overlap(slot.all.get(i - 1).run, slot.all.get(i).run);
                }
            }
            unchecked.remove(slot);
        }
        return null;
    }

    private void moveToItsPlace(Slot slot) {
        while (slot.index > 0 && placeOf(slot.all.get(slot.index - 1)) > placeOf(slot)) {
            swap(slot, slot.all.get(slot.index - 1));
        }
        while (slot.index + 1 < slot.all.size() && placeOf(slot.all.get(slot.index + 1)) < placeOf(slot)) {
            swap(slot, slot.all.get(slot.index + 1));
        }
    }

    private void swap(Slot slot, Slot neighbor) {
        int index = slot.index;
        slot.index = neighbor.index;
        neighbor.index = index;
        Collections.swap(slot.all, slot.index, neighbor.index);
        unchecked.add(neighbor);
    }

    private int placeOf(Slot slot) {
        return slot.run.first() < 0 ? -1 : order.placeOf(level.commitOf(slot.run.first()));
    }

    private boolean precedes(Run before, Run after) {
        int commit = order.placeOf(level.commitOf(after.first()));
        return (before.last() < 0 || order.placeOf(level.commitOf(before.last())) < order.placeOf(after.first()))
                && before.readers().stream().allMatch(it -> order.placeOf(it) < commit);
    }
}
