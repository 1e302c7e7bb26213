package dev.seaworthy.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The resident memory, threads and file descriptors that some processes hold at one moment, as counted by Linux. */
public record Footprint(long residentBytes, long threads, long descriptors) {
    /**
     * Reads the sum over all these processes.
     *
     * @throws IOException if one of them has ended
     */
    public static Footprint of(List<Long> processes) throws IOException {
        long residentKib = 0;
        long threads = 0;
        long descriptors = 0;
        for (long id : processes) {
            Path process = Path.of("/proc", Long.toString(id));
            residentKib += MachineLimits.numberIn(process.resolve("status"), "VmRSS:");
            threads += MachineLimits.numberIn(process.resolve("status"), "Threads:");
            try (Stream<Path> open = Files.list(process.resolve("fd"))) {
                descriptors += open.count();
            }
        }
        return new Footprint(residentKib << 10, threads, descriptors);
    }
}
