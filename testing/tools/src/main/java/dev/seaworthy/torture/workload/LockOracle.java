package dev.seaworthy.torture.workload;

import java.util.Map;
import java.util.TreeMap;

/** Checks that the holders of one lock exclude each other, and that fencing tokens increase. Thread-safe. */
final class LockOracle {
    private final ViolationCollector findings;
    /** By fencing token. */
    private final TreeMap<Long, Hold> holds = new TreeMap<>();

    /**
     * One acquisition.
     *
     * @param token the create revision of the holder's key
     * @param writeRevision the revision of a write that was conditional on that key
     * @param headToken the lowest create revision in the lock's queue at that write
     * @param fromNanos when the response to Lock arrived
     * @param untilNanos the start of Unlock, or the earliest end of the lease if that comes first; may be before
     *     {@code fromNanos}
     */
    record Hold(long token, long writeRevision, long headToken, long fromNanos, long untilNanos) {}

    LockOracle(ViolationCollector findings) {
        this.findings = findings;
    }

    /** Holds may be reported in any order. */
    synchronized void held(Hold hold) {
        findings.count(WorkloadKind.LOCKS, 1);
        if (hold.headToken() != hold.token()) {
            findings.violation("the lock was granted to token " + hold.token() + ", although token " + hold.headToken()
                    + " is ahead of it in the queue");
        }
        if (holds.put(hold.token(), hold) != null) {
            findings.violation("two holders of the lock have the fencing token " + hold.token());
        }
        Map.Entry<Long, Hold> earlier = holds.lowerEntry(hold.token());
        if (earlier != null) {
            checkOrder(earlier.getValue(), hold);
        }
        Map.Entry<Long, Hold> later = holds.higherEntry(hold.token());
        if (later != null) {
            checkOrder(hold, later.getValue());
        }
    }

    private void checkOrder(Hold earlier, Hold later) {
        if (later.fromNanos() - earlier.untilNanos() < 0) {
            findings.violation("the lock was granted to token " + later.token() + " before token " + earlier.token()
                    + " released it or could have expired");
        }
        if (later.writeRevision() < earlier.writeRevision()) {
            findings.violation("fencing token " + earlier.token() + " wrote at revision " + earlier.writeRevision()
                    + ", after the higher token " + later.token());
        }
    }
}
