package dev.seaworthy.bench.embedded;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * One process of a system that runs the groups of its {@link GroupSettings}, each with a replica on each of three
 * hosts. Thread-safe.
 */
public interface GroupEngine {
    /**
     * The arguments of a process.
     *
     * @param index which of the hosts it is, from 0
     * @param ports the ports of all hosts on the loopback interface
     */
    record Place(int index, Path directory, List<Integer> ports) {
        /** Parses the index, the directory and the ports. */
        public static Place of(String[] arguments) {
            List<String> all = List.of(arguments);
            return new Place(
                    Integer.parseInt(all.get(0)),
                    Path.of(all.get(1)),
                    all.stream().skip(2).map(Integer::valueOf).toList());
        }
    }

    /** Whether this host leads the group. */
    boolean leads(int group);

    /** Makes a command durable on a majority, applies it, and reports whether that succeeded. */
    void put(int group, byte[] command, Consumer<Boolean> done);

    /** Makes a linearizable query, and reports whether that succeeded. */
    default void query(int group, Consumer<Boolean> done) {
        throw new UnsupportedOperationException("this system has no queries");
    }
}
