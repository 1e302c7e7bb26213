package dev.seaworthy.node.transport;

import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Creates the threads that look up host names. A lookup can block for long, so none waits behind another. */
final class LookupThreads {
    private static final long IDLE_SECONDS = 10;

    private LookupThreads() {}

    /** Returns an executor that rejects a lookup while {@code lookupsMax} others are running. */
    static ExecutorService create(long nodeId, int lookupsMax) {
        return new ThreadPoolExecutor(
                0,
                lookupsMax,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new SynchronousQueue<>(),
                DaemonThreads.factory("seaworthy-names-" + nodeId));
    }
}
