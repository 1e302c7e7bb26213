package dev.seaworthy.sweep;

import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.directory.LogFolder;
import dev.seaworthy.sweep.fs.Faults;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** The disks of a stopped cluster of one or three hosts. Host 1 has a replica of every group. */
record HostHistory(boolean isDurable, List<SimFileSystem> machines, Groups groups) {
    /**
     * @param written how many values each group has
     * @param replicas how many replicas each group has
     */
    record Groups(Map<Long, Integer> written, Map<Long, Integer> replicas) {
        /** The groups that have no majority without their replica on host 1. */
        Set<Long> dependOnFirstHost() {
            return replicas.keySet().stream().filter(it -> replicas.get(it) < 3).collect(Collectors.toSet());
        }
    }

    static HostHistory build(Random random) throws IOException {
        List<SimFileSystem> machines = new ArrayList<>();
        for (int count = random.nextBoolean() ? 1 : 3; machines.size() < count; ) {
            machines.add(Layouts.newMachine());
        }
        boolean isDurable = random.nextBoolean();
        return new HostHistory(
                isDurable,
                machines,
                write(machines.stream().map(Layouts::dataOf).toList(), isDurable, random));
    }

    /** Works on any file system. */
    static Groups write(List<Path> directories, boolean isDurable, Random random) {
        SweptCluster cluster = new SweptCluster(isDurable, new Faults());
        for (int node = 1; node <= directories.size(); node++) {
            format(directories.get(node - 1), node, directories.size(), random);
            cluster.start(node, directories.get(node - 1));
        }
        Map<Long, Integer> written = new TreeMap<>();
        Map<Long, Integer> replicas = new TreeMap<>();
        for (long newest = 1; newest <= 3; newest++) {
            replicas.put(newest, 1 + random.nextInt(directories.size()));
            cluster.create(
                    newest,
                    LongStream.rangeClosed(1, replicas.get(newest)).boxed().toList());
            written.put(newest, cluster.write(newest));
            for (int left = random.nextInt(25); left > 0; left--) {
                long groupId = 1L + random.nextInt(written.size());
                written.put(groupId, cluster.write(groupId));
            }
            if (random.nextInt(3) == 0) {
                // This moves the log into a table.
                cluster.host(1).stop();
                cluster.start(1, directories.get(0));
            }
            cluster.settle();
        }
        cluster.stop();
        return new Groups(written, replicas);
    }

    /** Segments, or the single database of earlier releases, for a quarter of the hosts each. */
    private static void format(Path data, int node, int hosts, Random random) {
        int format = random.nextInt(4);
        SweptCluster.format(data, node, hosts, format < 2 ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB);
        if (format == 0) {
            LogMigration.migrate(new LogFolder(data, LogStoreKind.LEVELDB).withFormat(4));
        }
    }

    /** The disks of the other hosts, for one trial. */
    Map<Long, SimFileSystem> others(List<Long> lost) {
        Map<Long, SimFileSystem> others = new TreeMap<>();
        LongStream.rangeClosed(2, machines.size())
                .filter(id -> !lost.contains(id))
                .forEach(id -> others.put(id, machines.get((int) id - 1)));
        return others;
    }

    /** Starts new processes of the other hosts. */
    SweptCluster startOthers(Map<Long, SimFileSystem> others, SimFileSystem first) {
        SweptCluster cluster = new SweptCluster(isDurable, first.faults());
        others.replaceAll((id, files) -> files.restart());
        others.forEach((id, files) -> cluster.start(id, Layouts.dataOf(files)));
        return cluster;
    }

    @Override
    public String toString() {
        return machines.size() + " hosts" + (isDurable ? ", durable" : "");
    }
}
