package dev.seaworthy.sweep.fs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The inodes of one machine, and which changes of names are durable.
 *
 * <p>A change of names is atomic, and durable after a sync of a directory that it touches. Until then, a power failure
 * keeps any subset of the changes, except that those of one name stay in order. Syncing a file does not sync its name.
 */
final class Disk {
    static final int ROOT = 0;

    /** An entry of a directory, which may not exist. */
    record Name(int directory, String name) {}

    /** Gives an inode a name, takes one away, or both. A missing name is null. */
    private record Change(Name removed, Name added, int inode) {
        List<Name> names() {
            return Stream.of(removed, added).filter(Objects::nonNull).toList();
        }
    }

    final Set<Integer> readOnlyDevices = new TreeSet<>();
    private final List<Inode> inodes = new ArrayList<>(List.of(new Inode(Inode.Type.DIRECTORY, 0)));
    private final List<Change> unsynced = new ArrayList<>();

    /** Whether the sync that is being called has any effect. */
    Predicate<Faults> honorsSync = faults -> true;

    Disk copy() {
        Disk copy = new Disk();
        copy.inodes.clear();
        inodes.forEach(it -> copy.inodes.add(it.copy()));
        copy.unsynced.addAll(unsynced);
        copy.readOnlyDevices.addAll(readOnlyDevices);
        copy.honorsSync = honorsSync;
        return copy;
    }

    Inode inode(int number) {
        return inodes.get(number);
    }

    /** Null if there is no such entry. */
    Integer find(Name name) {
        return name.name().isEmpty()
                ? Integer.valueOf(ROOT)
                : inode(name.directory()).names.get(name.name());
    }

    int deviceOf(Name name) {
        return inode(name.directory()).device;
    }

    /** @param isMountPoint whether it is on a new device */
    int create(Name name, Inode.Type type, boolean isMountPoint) {
        int number = inodes.size();
        inodes.add(new Inode(type, isMountPoint ? number : deviceOf(name)));
        change(null, name, number);
        return number;
    }

    void change(Name removed, Name added, int inode) {
        unsynced.add(new Change(removed, added, inode));
        apply(new Change(removed, added, inode), it -> it.names);
    }

    private void apply(Change change, Function<Inode, Map<String, Integer>> names) {
        if (change.removed() != null) {
            names.apply(inode(change.removed().directory()))
                    .remove(change.removed().name());
        }
        if (change.added() != null) {
            names.apply(inode(change.added().directory())).put(change.added().name(), change.inode());
        }
    }

    void sync(int number) {
        inode(number).sync();
        if (inode(number).type == Inode.Type.DIRECTORY) {
            persist(change -> change.names().stream().anyMatch(it -> it.directory() == number));
        }
    }

    private void persist(Predicate<Change> chosen) {
        Set<Name> needed = new HashSet<>();
        ArrayDeque<Change> durable = new ArrayDeque<>();
        for (int i = unsynced.size() - 1; i >= 0; i--) {
            if (chosen.test(unsynced.get(i))
                    || !Collections.disjoint(needed, unsynced.get(i).names())) {
                needed.addAll(unsynced.get(i).names());
                durable.addFirst(unsynced.remove(i));
            }
        }
        durable.forEach(change -> apply(change, it -> it.durableNames));
    }

    void failPower(BooleanSupplier nameSurvives, BooleanSupplier dataSurvives) {
        persist(change -> nameSurvives.getAsBoolean());
        unsynced.clear();
        for (Inode inode : inodes) {
            inode.names.clear();
            inode.names.putAll(inode.durableNames);
            inode.failPower(dataSurvives);
        }
    }
}
