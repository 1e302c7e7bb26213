package dev.seaworthy.bench.scan;

import dev.seaworthy.bench.machine.MachineCpuTime;
import dev.seaworthy.bench.machine.Spread;
import dev.seaworthy.bench.machine.Turns;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.ServiceClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code scan}: times descending scans of a table on LevelDB against ascending ones. */
@Command(
        name = "scan",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Descending against ascending scans of a typed service's table on LevelDB, in turns.")
public final class ScanBench implements Callable<Integer> {
    private static final int ROWS_PER_COMMAND = 2_000;
    private static final int WARM_UP_TURNS = 2;

    /** A query reads many pages, so that the time of the call itself does not count. */
    private record Case(String name, int pages, int pageRows) {}

    private static final List<Case> CASES = List.of(
            new Case("10 rows", 1_000, 10), new Case("100 rows", 400, 100), new Case("whole table", 1, Readings.ROWS));

    @Option(names = "--dir", paramLabel = "DIR", description = "Where to write; default: the current directory.")
    private Path directory = Path.of("");

    @Option(names = "--runs", paramLabel = "N", description = "Turns of each direction; default: 7.")
    private int runs = 7;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path root = Files.createTempDirectory(directory.toAbsolutePath(), "scan-bench");
        try (EmbeddedCluster cluster = EmbeddedCluster.start(
                root, 1, (id, server) -> server.durableStateMachine(Readings.Rules.SERVICE.onDisk()))) {
            Readings readings =
                    ServiceClient.of(Readings.class, cluster.server(1)).blocking();
            for (long number = 0; number < Readings.ROWS; number += ROWS_PER_COMMAND) {
                readings.fill(number, ROWS_PER_COMMAND);
            }
            for (Case scans : CASES) {
                measure(readings, scans, WARM_UP_TURNS);
            }
            print(readings);
            return 0;
        } finally {
            Directories.delete(root);
        }
    }

    private void print(Readings readings) throws IOException, InterruptedException {
        System.out.printf(Locale.ROOT, "%,d rows of 100 bytes, in microseconds per row:%n", Readings.ROWS);
        MachineCpuTime machine = MachineCpuTime.now();
        for (Case scans : CASES) {
            List<List<Double>> micros = measure(readings, scans, runs);
            System.out.printf(
                    Locale.ROOT,
                    "  %-11s  ascending %5.2f, descending %5.2f, ratio %s%n",
                    scans.name(),
                    Spread.of(micros.get(0), it -> it).median(),
                    Spread.of(micros.get(1), it -> it).median(),
                    Spread.ofRatios(micros.get(1), micros.get(0), it -> it));
        }
        System.out.printf(
                Locale.ROOT,
                "the host kept %.0f %% of the time%n",
                100 * MachineCpuTime.now().since(machine).stolenShare());
    }

    /** Returns the microseconds per row of the ascending turns, and those of the descending ones. */
    private static List<List<Double>> measure(Readings readings, Case scans, int turns)
            throws IOException, InterruptedException {
        return Turns.take(turns, List.of(false, true), descending -> {
            long begun = System.nanoTime();
            long rows = readings.read(scans.pages(), scans.pageRows(), descending);
            double micros = (System.nanoTime() - begun) / 1e3;
            if (rows != (long) scans.pages() * scans.pageRows()) {
                throw new IOException(scans + " has read " + rows + " rows");
            }
            return micros / rows;
        });
    }
}
