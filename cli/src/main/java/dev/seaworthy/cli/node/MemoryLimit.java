package dev.seaworthy.cli.node;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.Heap;
import java.lang.management.ManagementFactory;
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

    static MemoryLimit ofThisProcess() {
        long bytes = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Long.MAX_VALUE;
        boolean explicit = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(it -> it.startsWith("-Xmx") || it.startsWith("-XX:MaxHeapSize="));
        return new MemoryLimit(maxRam().orElse(bytes) >> 20, Heap.maxMegabytes(), explicit);
    }

    private static Optional<Long> maxRam() {
        try {
            return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                    .map(jvm -> jvm.getVMOption("MaxRAM"))
                    .filter(it -> it.getOrigin() == VMOption.Origin.VM_CREATION)
                    .map(it -> Long.valueOf(it.getValue()));
        } catch (IllegalArgumentException noSuchOption) {
            return Optional.empty();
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
