package dev.seaworthy.torture.workload;

import java.util.concurrent.TimeUnit;

/**
 * Checks that one lease, which is never revoked, lasts for its time to live from the start of every acknowledged grant
 * or renewal. That also rules out a renewal that succeeds after the lease was seen to have ended. For one thread.
 */
final class LeaseOracle {
    private final long leaseId;
    private final ViolationCollector findings;
    private long promisedUntilNanos;
    private long endedNanos;
    private boolean ended;

    /** @param sentNanos when the acknowledged grant was sent */
    LeaseOracle(long leaseId, long sentNanos, long ttlSeconds, ViolationCollector findings) {
        this.leaseId = leaseId;
        this.findings = findings;
        promisedUntilNanos = sentNanos + TimeUnit.SECONDS.toNanos(ttlSeconds);
    }

    /** @param sentNanos when the acknowledged renewal was sent; later than the one before */
    void renewed(long sentNanos, long ttlSeconds) {
        promisedUntilNanos = sentNanos + TimeUnit.SECONDS.toNanos(ttlSeconds);
        findings.count(WorkloadKind.LEASES, 1);
        check();
    }

    /** @param receivedNanos when a response arrived that shows the lease or its key to be gone */
    void ended(long receivedNanos) {
        if (!ended) {
            ended = true;
            endedNanos = receivedNanos;
            check();
        }
    }

    boolean hasEnded() {
        return ended;
    }

    private void check() {
        long earlyNanos = promisedUntilNanos - endedNanos;
        if (ended && earlyNanos > 0) {
            findings.violation("lease " + Long.toHexString(leaseId) + " ended at least "
                    + TimeUnit.NANOSECONDS.toMillis(earlyNanos) + " ms before the time that was acknowledged");
        }
    }
}
