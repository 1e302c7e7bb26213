package dev.seaworthy.bench.typed;

import dev.seaworthy.bench.embedded.GroupSystem;
import dev.seaworthy.bench.embedded.HostProcesses;
import dev.seaworthy.bench.embedded.PutRun;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/**
 * Compares {@link Accounts} on three processes of this build with three other processes: of another release, or of
 * SOFAJRaft with {@link ByteAccounts}. The leader's process calls.
 */
final class ProcessComparison {
    /** The loads that can be measured. */
    enum Row {
        MEMORY("commands in memory"),
        QUERIES("queries in memory"),
        DISK("commands on disk");

        private final String title;

        Row(String title) {
            this.title = title;
        }
    }

    /** The system to compare with. */
    private static final class Other {
        @Option(
                names = "--against",
                paramLabel = "DIR",
                description = "The jars of another release, 0.5.0 or later, in this folder and its subfolder lib.")
        private Path release;

        @Option(names = "--jraft", description = "The service in bytes on SOFAJRaft; only commands in memory.")
        private boolean jraft;
    }

    @ArgGroup(multiplicity = "1")
    private Other baseline;

    @Option(
            names = "--rows",
            split = ",",
            paramLabel = "NAME",
            description = "With --against: memory, queries (linearizable, in memory), disk. Default: all.")
    private List<Row> rows = List.of(Row.values());

    @Option(
            names = "--in-flight",
            split = ",",
            paramLabel = "N",
            description = "With either: calls in flight; default: 1,256.")
    private List<Integer> inFlight = List.of(1, 256);

    @Option(
            names = "--jvm",
            split = " ",
            paramLabel = "OPTIONS",
            description = "With either: of the processes; default: -Xmx1g.")
    private List<String> jvmOptions = List.of("-Xmx1g");

    void run(Path directory, int warmUpSeconds, int runs, int seconds) throws IOException, InterruptedException {
        List<Row> possible = baseline.jraft ? List.of(Row.MEMORY) : rows;
        for (boolean onDisk : List.of(false, true)) {
            List<Row> selected = Stream.of(Row.values())
                    .filter(it -> possible.contains(it) && (it == Row.DISK) == onDisk)
                    .toList();
            if (selected.isEmpty()) {
                continue;
            }
            List<String> ownMain = member(System.getProperty("java.class.path"), onDisk);
            List<String> otherMain =
                    baseline.jraft ? GroupSystem.peer("JRaftAccounts") : member(releasedClassPath(), onDisk);
            try (HostProcesses current = new HostProcesses(ownMain, directory, jvmOptions);
                    HostProcesses other = new HostProcesses(otherMain, directory, jvmOptions)) {
                current.awaitLeaders();
                other.awaitLeaders();
                List<HostProcesses> clusters = List.of(current, other);
                // Also before queries, which need rows to read.
                warmUp(clusters, warmUpSeconds);
                for (Row row : selected) {
                    if (row == Row.QUERIES) {
                        current.ask("queries 1");
                        other.ask("queries 1");
                        warmUp(clusters, warmUpSeconds / 3);
                    }
                    for (int calls : inFlight) {
                        print(row, calls, Turns.take(runs, clusters, it -> PutRun.measure(it, calls, seconds)));
                    }
                }
            }
        }
    }

    /** Has this benchmark's classes instead of its jar, whose manifest would add the libraries of this build. */
    private String releasedClassPath() throws IOException {
        Path release = baseline.release;
        List<String> entries = new ArrayList<>();
        for (Path folder : List.of(release, release.resolve("lib"))) {
            if (Files.isDirectory(folder)) {
                try (Stream<Path> files = Files.list(folder)) {
                    files.map(Path::toString)
                            .filter(it -> it.endsWith(".jar"))
                            .sorted()
                            .forEach(entries::add);
                }
            }
        }
        if (entries.stream().noneMatch(it -> it.contains(File.separator + "seaworthy-typed-"))) {
            throw new IOException("neither " + release + " nor its subfolder lib has a jar of seaworthy-typed");
        }
        entries.add(Path.of(System.getProperty("seaworthy.home", "."), "bench", "target", "classes")
                .toString());
        return String.join(File.pathSeparator, entries);
    }

    private static List<String> member(String classPath, boolean onDisk) {
        return List.of("-D" + TypedMember.ON_DISK + "=" + onDisk, "-cp", classPath, TypedMember.class.getName());
    }

    private void warmUp(List<HostProcesses> clusters, int seconds) throws IOException, InterruptedException {
        for (int calls : inFlight) {
            Turns.take(1, clusters, it -> PutRun.measure(it, calls, seconds / inFlight.size()));
        }
    }

    private void print(Row row, int calls, List<List<PutRun>> taken) {
        List<PutRun> all = taken.stream().flatMap(List::stream).toList();
        System.out.printf(
                Locale.ROOT,
                "%-18s x %3d: this build %,7.0f, %s %,7.0f per second; ratio %s;"
                        + " processor time per call %s; %,d failed;"
                        + " CPU steal up to %.0f %%%n",
                row.title,
                calls,
                Spread.of(taken.get(0), PutRun::perSecond).median(),
                baseline.jraft ? "SOFAJRaft" : "the release",
                Spread.of(taken.get(1), PutRun::perSecond).median(),
                Spread.ofRatios(taken.get(0), taken.get(1), PutRun::perSecond),
                Spread.ofRatios(taken.get(0), taken.get(1), PutRun::cpuMicrosPerPut),
                all.stream().mapToLong(PutRun::failures).sum(),
                100 * Spread.of(all, PutRun::stolenShare).max());
    }
}
