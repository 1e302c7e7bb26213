package dev.seaworthy.service.net;

import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.lang.reflect.Method;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps clients' connections from using all file descriptors that the process may open. Some are reserved for the log,
 * without which a member halts, for snapshots, and for the connections between members. Thread-safe.
 */
public final class FileDescriptors {
    /** Extends the portable interface where processes have file descriptors. */
    private static final String UNIX = "com.sun.management.UnixOperatingSystemMXBean";

    private static final Logger LOG = LoggerFactory.getLogger(FileDescriptors.class);

    private static final long RESERVED_MAX = 256;
    /** Of a process that may open few files, this part is reserved. */
    private static final long RESERVED_PART = 3;

    /** How long a count is relied on. Counting takes milliseconds if thousands are open. */
    private static final long COUNTED_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The same while there are none left for connections. */
    private static final long SCARCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Those of this process. They are the same for all servers in it. */
    public static final FileDescriptors OF_PROCESS = ofProcess();

    private final long most;
    private final LongSupplier open;
    private long left;
    private long countedNanos;

    /**
     * @param most how many the process may have open
     * @param open counts those that are
     */
    public FileDescriptors(long most, LongSupplier open) {
        this.most = most;
        this.open = open;
        count();
    }

    private static FileDescriptors ofProcess() {
        try {
            Method most = Class.forName(UNIX).getMethod("getMaxFileDescriptorCount");
            Method open = Class.forName(UNIX).getMethod("getOpenFileDescriptorCount");
            OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
            long limit = (long) most.invoke(system);
            return new FileDescriptors(limit < 0 ? Integer.MAX_VALUE : limit, () -> {
                try {
                    return (long) open.invoke(system);
                } catch (ReflectiveOperationException e) {
                    // Counting needs a file descriptor, too.
                    return Long.MAX_VALUE / 2;
                }
            });
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            return new FileDescriptors(Integer.MAX_VALUE, () -> 0);
        }
    }

    private void count() {
        long reserved = Math.min(RESERVED_MAX, most / RESERVED_PART);
        left = Math.max(0, most - open.getAsLong() - reserved);
        countedNanos = System.nanoTime();
    }

    /** Whether there is one for another connection. */
    synchronized boolean hasSome() {
        if (System.nanoTime() - countedNanos > (left > 0 ? COUNTED_NANOS : SCARCE_NANOS)) {
            count();
        }
        return left > 0;
    }

    /** Called when a connection has been opened. */
    synchronized void onOpened() {
        left--;
    }

    /** Called when such a connection has been closed. */
    synchronized void onClosed() {
        left++;
    }

    /** How many the process may have open. */
    long most() {
        return most;
    }

    /** Logs a warning if fewer connections are possible than wanted. */
    synchronized void warnIfFewerThan(int connections) {
        count();
        if (left < connections) {
            LOG.warn(
                    "this process may open only {} files, which is enough for {} clients instead of {}: raise the"
                            + " limit (ulimit -n, or LimitNOFILE of a service), for example to 65536",
                    most,
                    Math.max(0, left),
                    connections);
        }
    }
}
