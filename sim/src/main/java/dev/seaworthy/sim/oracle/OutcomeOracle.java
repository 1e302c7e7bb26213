package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.ArrayDeque;
import java.util.stream.Stream;

/**
 * Checks that every request to a running replica has exactly one outcome, and that a linearizable read has it within
 * {@link TimeBound#DETECTION}, whether or not there is a leader: a client that asks elsewhere after a while would hide
 * that it never gets one. A replica doubles its read timeout after a read that was too slow for it, so that bound grows
 * with each fault that can delay messages. When the other requests must have theirs is up to the
 * {@link LivenessOracle}, which asks what a node {@link #oldestPendingRequest}.
 *
 * <p>Machines are numbered from 1. Times are virtual nanoseconds. Not thread safe.
 */
public final class OutcomeOracle {
    static final String OUTCOME = "Outcome";

    private static final String READ = "a linearizable read";

    /** What a membership change is called. */
    public static final String CHANGE = "a membership change";

    private final ViolationSink sink;
    private long readWithinNanos;
    private final ArrayDeque<Request>[] reads;
    private final ArrayDeque<Request>[] others;
    /** Since when each process has been running without a pause. */
    private final long[] runsSince;

    /** A request whose outcome is to be reported to it. */
    public final class Request {
        private final int node;
        private final String what;
        private final long sinceNanos;
        private boolean answered;

        /** For a read, the end of the committed entries that it may wait for; 0 until it has waited for one. */
        private long backlogEndIndex;

        private Request(int node, String what, long sinceNanos) {
            this.node = node;
            this.what = what;
            this.sinceNanos = sinceNanos;
        }

        /** The replica reports the outcome. */
        public void answered() {
            if (answered) {
                sink.report(OUTCOME, "TWO_OUTCOMES", node(node), " reported two outcomes of ", what);
            }
            answered = true;
        }
    }

    /** Creates the oracle of one run. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public OutcomeOracle(int nodes, long electionTimeoutMaxNanos, ViolationSink sink) {
        this.sink = sink;
        readWithinNanos = TimeBound.DETECTION.units() * electionTimeoutMaxNanos;
        reads = new ArrayDeque[nodes + 1];
        others = new ArrayDeque[nodes + 1];
        runsSince = new long[nodes + 1];
        for (int node = 1; node <= nodes; node++) {
            reads[node] = new ArrayDeque<>();
            others[node] = new ArrayDeque<>();
        }
    }

    /** A linearizable read reaches the node's replica. */
    public Request read(int node, long now) {
        Request request = new Request(node, READ, now);
        reads[node].add(request);
        return request;
    }

    /** Another request reaches the node's replica; {@code what} names its kind. */
    public Request asked(int node, String what, long now) {
        Request request = new Request(node, what, now);
        others[node].add(request);
        return request;
    }

    /** The node's process has ended, and with it whatever was asked of it. */
    public void ended(int node) {
        reads[node].clear();
        others[node].clear();
    }

    /** The node's process resumes after a pause, during which no progress is expected of it. */
    public void resumed(int node, long now) {
        runsSince[node] = Math.max(runsSince[node], now);
    }

    /**
     * The node's database has applied an entry. A read may wait while it works through the entries that were committed
     * before, however many they are, but not for later ones.
     */
    public void appliedOnDisk(int node, long index, long committedIndex, long now) {
        Request oldest = oldest(reads[node]);
        if (oldest != null) {
            oldest.backlogEndIndex = oldest.backlogEndIndex == 0 ? committedIndex : oldest.backlogEndIndex;
            if (index <= oldest.backlogEndIndex) {
                resumed(node, now);
            }
        }
    }

    /** The node's process, which is not paused, has handled an event. */
    public void ran(int node, long now) {
        Request oldest = oldest(reads[node]);
        if (oldest != null && now - Math.max(oldest.sinceNanos, runsSince[node]) > readWithinNanos) {
            sink.report(
                    OUTCOME,
                    "NO_OUTCOME",
                    node(node),
                    " has had ",
                    oldest.what,
                    " for ",
                    (now - oldest.sinceNanos) / 1_000_000,
                    " ms without an outcome");
        }
    }

    /** What the node has been asked longest ago without an outcome yet; null if nothing. */
    public String oldestPendingRequest(int node) {
        Request read = oldest(reads[node]);
        Request other = oldest(others[node]);
        if (read == null && other == null) {
            return null;
        }
        return read != null ? read.what : other.what;
    }

    /** How many requests to the node have no outcome yet. */
    public int pendingRequests(int node) {
        return (int) Stream.concat(reads[node].stream(), others[node].stream())
                .filter(it -> !it.answered)
                .count();
    }

    /**
     * When the node got its oldest request without an outcome, linearizable reads aside; {@link Long#MAX_VALUE} if
     * there is none.
     */
    public long owesSince(int node) {
        Request oldest = oldest(others[node]);
        return oldest == null ? Long.MAX_VALUE : oldest.sinceNanos;
    }

    /** Whether that request is a membership change. */
    public boolean owesChange(int node) {
        Request oldest = oldest(others[node]);
        return oldest != null && oldest.what.equals(CHANGE);
    }

    /** A fault may delay messages for so long, after which a read timeout may be twice that. */
    public void onDelays(long nanos) {
        readWithinNanos += 2 * nanos;
    }

    private static Request oldest(ArrayDeque<Request> requests) {
        while (!requests.isEmpty() && requests.peek().answered) {
            requests.remove();
        }
        return requests.peek();
    }
}
