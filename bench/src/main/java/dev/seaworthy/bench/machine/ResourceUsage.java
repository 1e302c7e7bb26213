package dev.seaworthy.bench.machine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The resources used by some processes as counted by Linux, or the difference between two readings.
 *
 * @param cpuSeconds the CPU time, in user and kernel mode
 * @param compilingSeconds the part of it used by JIT compilers
 * @param writtenBytes the bytes written to disks
 */
public record ResourceUsage(double cpuSeconds, double compilingSeconds, long writtenBytes) {
    /** The position of user time in {@code stat}, counted after the process name; system time follows. */
    private static final int USER_TIME = 11;

    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler");
    private static final String WRITTEN = "write_bytes: ";

    /**
     * Reads the sum over all these processes.
     *
     * @throws IOException if one of them has ended
     */
    public static ResourceUsage of(List<Long> processes) throws IOException {
        ResourceUsage all = new ResourceUsage(0, 0, 0);
        for (long process : processes) {
            ResourceUsage one = of(Path.of("/proc", Long.toString(process)));
            all = new ResourceUsage(
                    all.cpuSeconds + one.cpuSeconds,
                    all.compilingSeconds + one.compilingSeconds,
                    all.writtenBytes + one.writtenBytes);
        }
        return all;
    }

    private static ResourceUsage of(Path process) throws IOException {
        return new ResourceUsage(cpuSecondsOf(process), compilingSecondsOf(process), writtenBytesOf(process));
    }

    /** Negative if the system does not provide the number. */
    private static long writtenBytesOf(Path process) throws IOException {
        Path counters = process.resolve("io");
        if (Files.isReadable(counters)) {
            for (String line : Files.readAllLines(counters)) {
                if (line.startsWith(WRITTEN)) {
                    return Long.parseLong(line.substring(WRITTEN.length()));
                }
            }
        }
        return -1;
    }

    /** Works for a process or a thread. */
    private static double cpuSecondsOf(Path process) throws IOException {
        String stat = Files.readString(process.resolve("stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return (Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[USER_TIME + 1]))
                / MachineCpuTime.TICKS_PER_SECOND;
    }

    private static double compilingSecondsOf(Path process) throws IOException {
        double seconds = 0;
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(process.resolve("task"))) {
            for (Path thread : threads) {
                try {
                    if (COMPILER.matcher(Files.readString(thread.resolve("comm")))
                            .lookingAt()) {
                        seconds += cpuSecondsOf(thread);
                    }
                } catch (NoSuchFileException ended) {
                    // The thread has ended.
                }
            }
        }
        return seconds;
    }

    /** The difference from an earlier reading. */
    public ResourceUsage since(ResourceUsage earlier) {
        return new ResourceUsage(
                cpuSeconds - earlier.cpuSeconds,
                compilingSeconds - earlier.compilingSeconds,
                writtenBytes - earlier.writtenBytes);
    }
}
