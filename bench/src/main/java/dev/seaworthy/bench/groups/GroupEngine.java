package dev.seaworthy.bench.groups;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** One process of a system that runs groups with a replica on each of three hosts. Thread-safe. */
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

    /** Creates the groups 1 to {@code count}. Called once, on every host. */
    void createGroups(int count) throws Exception;

    /** Whether this host leads a group. */
    boolean leads(int group);

    /** Makes a command durable on a majority, applies it to {@link PutState}, and reports whether that succeeded. */
    void put(int group, byte[] command, Consumer<Boolean> done);
}
