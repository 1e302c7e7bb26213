package dev.seaworthy.torture.workload;

import dev.seaworthy.service.remote.KvClientException;
import java.util.function.BooleanSupplier;

/** One client of a workload. Used by one thread at a time. */
public interface Workload {
    /**
     * Runs one scenario, which takes a few seconds at most.
     *
     * @param stopping whether to end it early
     * @throws KvClientException if a fault has interrupted it
     */
    void runOnce(BooleanSupplier stopping);

    /**
     * Makes the final checks, after all faults and all clients have ended. Repeated until it succeeds or time is up.
     *
     * @return null if done; otherwise what is still missing
     * @throws KvClientException if it should be repeated
     */
    default String finish() {
        return null;
    }
}
