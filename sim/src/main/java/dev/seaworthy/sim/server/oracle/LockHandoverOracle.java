package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;

import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.Range;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks that a lock changes hands when it should, and only then: the server never deletes the entry of a holder that
 * has not resigned, and while a majority serves it wakes the call whose turn has come. Not thread safe.
 */
final class LockHandoverOracle {

    private final ClusterFacts cluster;
    private final CommittedLog log;
    /** The entries that were reported to their clients as the head, and that still exist. */
    private final List<QueueEntry> held = new ArrayList<>();
    /** The create revisions of the entries that clients have asked to resign. */
    private final TreeSet<Long> resigned = new TreeSet<>();
    /** The calls that wait for a queue to change. */
    private final List<CallRecord<?>> waiting = new ArrayList<>();

    LockHandoverOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    void arrived(CallRecord<?> call) {
        if (call.request() instanceof LockRequest.Resign resign) {
            resigned.add(resign.entry().createRevision());
        } else if (call.request() instanceof LockRequest.Acquire || call.request() instanceof LockRequest.AwaitLeader) {
            waiting.add(call);
        }
    }

    void ended(CallRecord<?> call) {
        waiting.remove(call);
        if (call.done() != null && call.done().value() instanceof QueueEntry entry) {
            if (find(log.latest(), entry) != null) {
                held.add(entry);
            }
        } else if (call.request() instanceof LockRequest.Acquire acquire && call.rejection() == Cause.SESSION_EXPIRED) {
            checkNotEvicted(call, acquire);
        } else if (call.request() instanceof LockRequest.Proclaim proclaim && !isAsReported(call, proclaim)) {
            call.report(LockOracle.LOCK_QUEUE, "WRONG_PROCLAMATION", "was wrongly ", CallFormatter.of(call.outcome));
        }
    }

    /** An entry belongs to the call that has written it last, so no other call may delete it when it gives up. */
    private void checkNotEvicted(CallRecord<?> call, LockRequest.Acquire acquire) {
        KeyValue own = null;
        for (State state : log.after(call.committedIndex)) {
            if (own != null
                    && LockOracle.isQueueing(state.command())
                    && !resigned.contains(own.createRevision())
                    && !state.store()
                            .pairs(Range.of(KeyRange.single(own.key())))
                            .hasNext()) {
                call.report(LockOracle.LOCK_QUEUE, "EVICTED", "lost its place by ", entry(state.index()));
            }
            own = LockOracle.pairs(state, LockOracle.QUEUES).stream()
                    .filter(pair -> Arrays.equals(pair.value(), acquire.value()))
                    .findFirst()
                    .orElse(null);
        }
    }

    private boolean isAsReported(CallRecord<?> call, LockRequest.Proclaim proclaim) {
        if (call.done() == null) {
            return call.rejection() != Cause.NOT_ELECTED || find(log.latest(), proclaim.entry()) == null;
        }
        return log.after(call.committedIndex).stream()
                .map(state -> find(state, proclaim.entry()))
                .anyMatch(pair -> pair != null && Arrays.equals(pair.value(), proclaim.value()));
    }

    void executed(State state) {
        for (Iterator<QueueEntry> entries = held.iterator(); entries.hasNext(); ) {
            QueueEntry entry = entries.next();
            if (find(state, entry) == null) {
                entries.remove();
                if (LockOracle.isQueueing(state.command()) && !resigned.contains(entry.createRevision())) {
                    cluster.report(
                            LockOracle.LOCK_QUEUE,
                            "RELEASED_BY_SERVER",
                            entry(state.index()),
                            " releases the lock of lease " + entry.lease() + ", whose holder has not asked for that");
                }
            }
        }
    }

    private static KeyValue find(State state, QueueEntry entry) {
        Iterator<KeyValue> pairs = state.store().pairs(Range.of(KeyRange.single(entry.key())));
        KeyValue pair = pairs.hasNext() ? pairs.next() : null;
        return pair != null && pair.createRevision() == entry.createRevision() ? pair : null;
    }

    /** Called periodically. */
    void checkWakeUps() {
        for (CallRecord<?> call : waiting) {
            // A read from before the member served may have to time out first.
            long sinceNanos = Math.max(call.arrivedNanos, cluster.now() - TimeBound.REACTION.nanos(cluster.scenario()));
            String excuse = cluster.service().excuse(call.node, sinceNanos);
            if (!call.cancelled && isDue(call)) {
                cluster.service()
                        .pending(
                                Obligation.LOCK,
                                call,
                                excuse,
                                cluster.service().leaderDelayNanos(),
                                call.describe(),
                                " at ",
                                Sentence.node(call.node),
                                " is not woken in its turn");
            } else {
                cluster.judges(Check.LOCK_HANDED_OVER, excuse);
            }
        }
    }

    private boolean isDue(CallRecord<?> call) {
        if (call.request() instanceof LockRequest.Acquire acquire) {
            KeyValue head = LockOracle.head(log.latest(), acquire.name());
            return head != null && Arrays.equals(head.value(), acquire.value());
        }
        LockRequest.AwaitLeader await = (LockRequest.AwaitLeader) call.request();
        KeyValue head = LockOracle.head(log.latest(), await.name());
        return head != null && head.modRevision() != await.seenRevision();
    }

    void processEnded(int node) {
        waiting.removeIf(call -> call.node == node);
    }
}
