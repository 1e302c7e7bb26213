package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Checks that every request to a running replica has exactly one outcome, and that a linearizable read has it within
 * {@value #READ_WITHIN_TIMEOUTS} of the longest election timeouts, whether or not there is a leader: a client that asks
 * elsewhere after a while would hide that it never gets one. A replica doubles its read timeout after a read that was
 * too slow for it, so the bound grows with the longest read that the process has ended. When the other requests must
 * have theirs is up to the {@link LivenessOracle}, which asks what a node {@link #oldestPendingRequest}.
 *
 * <p>Machines are numbered from 1. Times are virtual nanoseconds. Not thread safe.
 */
public final class OutcomeOracle {
    static final String OUTCOME = "Outcome";

    /** The time within which a linearizable read must have its outcome, in longest election timeouts. */
    static final int READ_WITHIN_TIMEOUTS = 4;

    private static final String READ = "a linearizable read";

    private final ViolationSink sink;
    private final long readWithinNanos;
    private final ArrayDeque<Request>[] reads;
    private final ArrayDeque<Request>[] others;
    /** The transfers that each replica has not yet taken from its inbox. */
    private final ArrayDeque<Transfer>[] transfers;
    /** Since when each process has been running without a pause. */
    private final long[] runsSince;

    /** By node: when the oldest read arrived that has ended in this turn, and the longest time that any read took. */
    private final long[] endedReadSince;

    private final long[] longestRead;

    /** By node and sequence, when the unanswered requests for a confirmation were first sent. */
    private final TreeMap<Integer, TreeMap<Long, Long>> askedNanos = new TreeMap<>();

    private record Transfer(Request request, LongSupplier allowanceNanos) {}

    /** A request whose outcome is to be reported to it. */
    public final class Request {
        private final int node;
        private final String what;
        private long sinceNanos;
        private LongSupplier rollCallAllowanceNanos = () -> 0;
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
            if (what.equals(READ)) {
                endedReadSince[node] = Math.min(endedReadSince[node], Math.max(sinceNanos, runsSince[node]));
            }
        }
    }

    /** Creates the oracle of one run. */
    @SuppressWarnings({"unchecked", "rawtypes"})
    public OutcomeOracle(int nodes, long electionTimeoutMaxNanos, ViolationSink sink) {
        this.sink = sink;
        readWithinNanos = READ_WITHIN_TIMEOUTS * electionTimeoutMaxNanos;
        reads = new ArrayDeque[nodes + 1];
        others = new ArrayDeque[nodes + 1];
        transfers = new ArrayDeque[nodes + 1];
        runsSince = new long[nodes + 1];
        longestRead = new long[nodes + 1];
        endedReadSince = new long[nodes + 1];
        Arrays.fill(endedReadSince, Long.MAX_VALUE);
        for (int node = 1; node <= nodes; node++) {
            reads[node] = new ArrayDeque<>();
            others[node] = new ArrayDeque<>();
            transfers[node] = new ArrayDeque<>();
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

    /**
     * A request for a leadership transfer reaches the node's replica.
     *
     * @param allowanceNanos the extra time that the protocol grants a transfer after a slow commit. It is read now and
     *     after the replica's next turn, in which the transfer begins and that commit may complete.
     */
    public Request transfer(int node, long now, LongSupplier allowanceNanos) {
        Request request = asked(node, "a leadership transfer", now + allowanceNanos.getAsLong());
        transfers[node].add(new Transfer(request, allowanceNanos));
        return request;
    }

    /**
     * A request for a membership change reaches the node's replica.
     *
     * @param allowanceNanos the extra time that the protocol grants a roll call after a slow commit. Unlike that of a
     *     transfer, it changes with each commit.
     */
    public Request change(int node, long now, LongSupplier allowanceNanos) {
        Request request = asked(node, "a membership change", now);
        request.rollCallAllowanceNanos = allowanceNanos;
        return request;
    }

    /** The node's process has ended, and with it whatever was asked of it. */
    public void ended(int node) {
        reads[node].clear();
        others[node].clear();
        transfers[node].clear();
        askedNanos.remove(node);
        longestRead[node] = 0;
        endedReadSince[node] = Long.MAX_VALUE;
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

    /**
     * A leader has not confirmed its followers' reads for so long. That, too, doubles the timeout of its next reads.
     */
    public void followersWaited(int node, long nanos) {
        if (oldest(reads[node]) == null) {
            longestRead[node] = Math.max(longestRead[node], nanos);
        }
    }

    /** A follower asks its leader to confirm a read, which may be one of its server that this oracle does not see. */
    public void confirmationAsked(int node, long sequence, long now) {
        askedNanos.computeIfAbsent(node, first -> new TreeMap<>()).putIfAbsent(sequence, now);
    }

    /** The confirmation arrives. If it is late, that doubles the timeout of the next reads. */
    public void confirmationArrived(int node, long sequence, long now) {
        TreeMap<Long, Long> asked = askedNanos.getOrDefault(node, new TreeMap<>());
        longestRead[node] = Math.max(longestRead[node], now - asked.getOrDefault(sequence, now));
        asked.headMap(sequence, true).clear();
    }

    /** The node's process, which is not paused, has handled an event. */
    public void ran(int node, long now) {
        grantAllowances(node, now);
        longestRead[node] = Math.max(longestRead[node], now - Math.min(now, endedReadSince[node]));
        endedReadSince[node] = Long.MAX_VALUE;
        long backoffNanos = 2 * Math.max(0, longestRead[node] - readWithinNanos / READ_WITHIN_TIMEOUTS);
        Request oldest = oldest(reads[node]);
        if (oldest != null && now - Math.max(oldest.sinceNanos, runsSince[node]) > readWithinNanos + backoffNanos) {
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
     * When the node got its oldest request without an outcome, linearizable reads aside, plus the allowance of a
     * transfer or a roll call; {@link Long#MAX_VALUE} if there is none.
     */
    public long owesSince(int node) {
        Request oldest = oldest(others[node]);
        return oldest == null ? Long.MAX_VALUE : oldest.sinceNanos + oldest.rollCallAllowanceNanos.getAsLong();
    }

    private void grantAllowances(int node, long now) {
        for (Transfer transfer = transfers[node].poll(); transfer != null; transfer = transfers[node].poll()) {
            Request request = transfer.request();
            request.sinceNanos =
                    Math.max(request.sinceNanos, now + transfer.allowanceNanos().getAsLong());
        }
    }

    private static Request oldest(ArrayDeque<Request> requests) {
        while (!requests.isEmpty() && requests.peek().answered) {
            requests.remove();
        }
        return requests.peek();
    }
}
