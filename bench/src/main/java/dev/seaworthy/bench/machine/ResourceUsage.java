package dev.seaworthy.bench.machine;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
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
        double compilingSeconds = 0;
        for (long process : processes) {
            compilingSeconds += compilingSecondsOf(Path.of("/proc", Long.toString(process)));
        }
        ResourceUsage totals = totalsOf(processes);
        return new ResourceUsage(totals.cpuSeconds, compilingSeconds, totals.writtenBytes);
    }

    /** The same without the compilers' time, which takes seconds to find among thousands of busy threads. */
    public static ResourceUsage totalsOf(List<Long> processes) throws IOException {
        double cpuSeconds = 0;
        long writtenBytes = 0;
        for (long id : processes) {
            Path process = Path.of("/proc", Long.toString(id));
            cpuSeconds += cpuSecondsOf(process);
            writtenBytes += writtenBytesOf(process);
        }
        return new ResourceUsage(cpuSeconds, 0, writtenBytes);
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
                } catch (IOException ended) {
                    // The thread has ended, before or after its file was opened.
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
