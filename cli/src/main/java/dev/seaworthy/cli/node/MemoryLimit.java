package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.Heap;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The memory of a node's container or machine, and the heap's part of it, in MiB.
 *
 * @param heapIsExplicit whether the user has set the size of the heap
 */
record MemoryLimit(long limit, long heap, boolean heapIsExplicit) {
    /** What the launcher leaves beside the heap, for code, threads, LevelDB and network buffers. */
    static final long RESERVE = 192;

    private static final long HEAP_MIN = 128;
    /** The JVM rounds the size of the heap up. */
    private static final long ROUNDING = 8;

    private static final String MAX_RAM = "-XX:MaxRAM=";

    static MemoryLimit ofThisProcess() {
        List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
        boolean explicit = options.stream().anyMatch(it -> it.startsWith("-Xmx") || it.startsWith("-XX:MaxHeapSize="));
        return new MemoryLimit(maxRam(options).orElseGet(MemoryLimit::totalBytes) >> 20, Heap.maxMegabytes(), explicit);
    }

    /** The last value of that option, in bytes. The JVM has checked its syntax. */
    static Optional<Long> maxRam(List<String> options) {
        return options.stream()
                .filter(it -> it.startsWith(MAX_RAM))
                .reduce((first, second) -> second)
                .map(it -> bytesOf(it.substring(MAX_RAM.length()).toLowerCase(Locale.ROOT)));
    }

    private static long bytesOf(String size) {
        int unit = 1 + "kmgt".indexOf(size.charAt(size.length() - 1));
        String digits = unit == 0 ? size : size.substring(0, size.length() - 1);
        long count = digits.startsWith("0x") ? Long.decode(digits) : Long.parseLong(digits);
        return count << (10 * unit);
    }

    /** That of the container, if there is one. Not every JVM has the interface that reports it. */
    private static long totalBytes() {
        try {
            return (long) Class.forName("com.sun.management.OperatingSystemMXBean")
                    .getMethod("getTotalMemorySize")
                    .invoke(ManagementFactory.getOperatingSystemMXBean());
        } catch (ReflectiveOperationException unknown) {
            return Long.MAX_VALUE;
        }
    }

    /**
     * Returns a warning if the process may outgrow the limit.
     *
     * @throws BadInputException if the limit is too small for a node, unless the user has sized the heap
     */
    Optional<String> check() {
        if (limit <= 0 || heap + RESERVE <= limit + ROUNDING) {
            return Optional.empty();
        }
        String problem = "the memory limit of " + limit + " MiB is too small for a heap of " + heap + " MiB and the "
                + RESERVE + " MiB that a node needs beside it";
        if (limit < HEAP_MIN + RESERVE && !heapIsExplicit) {
            throw new BadInputException(problem + "; raise the limit to at least " + (HEAP_MIN + RESERVE) + " MiB");
        }
        return Optional.of(problem + ", so the kernel may kill it; raise the limit, or set a lower -Xmx in"
                + " SEAWORTHY_JAVA_OPTS");
    }
}
