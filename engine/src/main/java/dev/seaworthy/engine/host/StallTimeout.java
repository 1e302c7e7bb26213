package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import java.io.DataInputStream;
import java.io.IOException;

/**
 * Decides for how long a replica may apply nothing before it counts as stalled. That is a few election timeouts, or
 * several commit latencies if disks or links are so slow that a healthy replica may have to wait longer.
 *
 * <p>The leader reports that latency, because only it measures the quorum: a replica's own slow disk or link must not
 * hide its stall. A replica keeps a reported latency until it has caught up and the report has expired. Any report may
 * be lost, and earlier releases send none. Not thread safe.
 */
final class StallTimeout implements ReplicaExtension {
    /** A stall lasts at least so many of the longest election timeouts, so that an election is none. */
    private static final int TIMEOUTS = 3;

    /** An entry may have to be sent again, and then wait for several syncs before it can be read. */
    private static final int COMMIT_LATENCIES = 8;

    private static final long LATENCY_NANOS_MAX = 60_000_000_000L;

    private ExtensionHost host;
    private long latencyNanos;
    private long expiryNanos = Long.MIN_VALUE;

    // A leader reports only shortly after a commit, so that an idle group can go quiet.
    private long commitIndex;
    private long reportsEndNanos = Long.MIN_VALUE;
    private long nextReportNanos = Long.MIN_VALUE;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    long nanos() {
        return Math.max(usualNanos(), COMMIT_LATENCIES * latencyNanos);
    }

    /** The timeout while commits are fast. */
    long usualNanos() {
        return TIMEOUTS * host.limits().electionTimeoutMaxNanos();
    }

    /** The replica has lacked nothing until now. */
    void onCaughtUp() {
        if (host.now() >= expiryNanos) {
            latencyNanos = 0;
        }
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.COMMIT_LATENCY) {
            adopt(body.readLong());
        }
    }

    private void adopt(long reportedNanos) {
        latencyNanos = Math.clamp(reportedNanos, 0, LATENCY_NANOS_MAX);
        expiryNanos = host.now() + nanos();
    }

    @Override
    public void afterRun() {
        RaftCore core = host.core();
        long measuredNanos = host.replica().leadership().lastingCommitLatencyNanos();
        boolean hasCommitted = core.commitIndex() > commitIndex;
        commitIndex = core.commitIndex();
        if (measuredNanos <= usualNanos() / COMMIT_LATENCIES) {
            return;
        }
        reportsEndNanos = hasCommitted ? host.now() + usualNanos() : reportsEndNanos;
        if (host.now() < reportsEndNanos && host.now() >= nextReportNanos) {
            nextReportNanos = host.now() + host.limits().electionTimeoutMinNanos();
            adopt(measuredNanos);
            for (Member member : core.configuration().members()) {
                if (!member.equals(core.self()) && host.core().hasHeardFrom(member)) {
                    host.send(member, ExtensionMessage.COMMIT_LATENCY, out -> out.writeLong(measuredNanos));
                }
            }
        }
    }
}
