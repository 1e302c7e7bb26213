package dev.seaworthy.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** Detects that a benchmark is about to use up something that the other processes of the machine need too. */
public final class MachineLimits {
    private static final double THREADS_SHARE_MAX = 0.85;
    private static final double AVAILABLE_MEMORY_SHARE_MIN = 0.1;
    private static final long FREE_DISK_BYTES_MIN = 1L << 30;

    private MachineLimits() {}

    /** Describes the resource that is nearly used up, if any: threads, memory, or the space on this disk. */
    public static Optional<String> shortage(Path directory) throws IOException {
        long threads = Long.parseLong(firstLine("/proc/loadavg").split("[ /]", -1)[4]);
        long threadsMax = Math.min(
                Long.parseLong(firstLine("/proc/sys/kernel/pid_max")),
                Long.parseLong(firstLine("/proc/sys/kernel/threads-max")));
        if (threads > THREADS_SHARE_MAX * threadsMax) {
            return Optional.of(
                    String.format(Locale.ROOT, "the machine runs %,d of at most %,d threads", threads, threadsMax));
        }
        Path memory = Path.of("/proc/meminfo");
        long availableKib = numberIn(memory, "MemAvailable:");
        if (availableKib < AVAILABLE_MEMORY_SHARE_MIN * numberIn(memory, "MemTotal:")) {
            return Optional.of("the machine has only " + (availableKib >> 10) + " MiB of memory left");
        }
        long freeBytes = Files.getFileStore(directory).getUsableSpace();
        return freeBytes < FREE_DISK_BYTES_MIN
                ? Optional.of("the disk has only " + (freeBytes >> 20) + " MiB left")
                : Optional.empty();
    }

    private static String firstLine(String file) throws IOException {
        return Files.readAllLines(Path.of(file)).get(0);
    }

    /** The number after a label in a file such as {@code /proc/meminfo}. */
    static long numberIn(Path file, String label) throws IOException {
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(label)) {
                return Long.parseLong(line.split("\\s+", -1)[1]);
            }
        }
        throw new IOException(file + " has no line " + label);
    }
}
