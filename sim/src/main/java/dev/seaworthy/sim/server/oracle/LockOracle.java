package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks locks and elections against their queues in the committed log. Every call that joins a queue has a value of
 * its own, by which its entry is recognized. Not thread safe.
 */
final class LockOracle {
    static final String LOCK_QUEUE = "LockQueue";

    /** The names of all locks begin with this. */
    static final String PREFIX = "lock/";

    static final KeyRange QUEUES = KeyRange.prefix(PREFIX.getBytes(US_ASCII));

    /** The interval of the task that removes abandoned entries, in pauses. */
    private static final int REMOVAL_PAUSES = 4;

    private final ClusterFacts cluster;
    private final CommittedLog log;

    /** By their value, the calls that have ended without the lock. */
    private final TreeMap<ByteBuffer, Abandoned> abandoned = new TreeMap<>();

    /** By their value, the calls that have arrived and are not known to have learned of their entry. */
    private final TreeMap<ByteBuffer, CallRecord<?>> joining = new TreeMap<>();

    /** By their value, when the entries were first seen in a queue. */
    private final TreeMap<ByteBuffer, Long> writtenNanos = new TreeMap<>();

    private record Abandoned(CallRecord<?> call, byte[] name, long sinceNanos) {}

    LockOracle(ClusterFacts cluster, CommittedLog log) {
        this.cluster = cluster;
        this.log = log;
    }

    /** Whether a command is one with which the server joins, changes or leaves a queue. */
    static boolean isQueueing(KvCommand command) {
        return command instanceof Transaction transaction
                && !transaction.conditions().isEmpty()
                && QUEUES.contains(transaction.conditions().get(0).keys().first())
                && transaction.then().stream().noneMatch(it -> it instanceof Put put && !QUEUES.contains(put.key()));
    }

    /** Whether it is the one with which the server removes the entry of a failed call. */
    static boolean isDeletion(KvCommand command) {
        return isQueueing(command)
                && ((Transaction) command).conditions().get(0).target() == Compare.Target.MOD_REVISION;
    }

    void arrived(CallRecord<?> call) {
        if (call.request() instanceof LockRequest.Acquire acquire) {
            joining.put(ByteBuffer.wrap(acquire.value()), call);
        }
    }

    void ended(CallRecord<?> call) {
        Object value = call.done() == null ? null : call.done().value();
        if (call.request() instanceof LockRequest.Acquire acquire) {
            if (value instanceof LockRequest.QueueEntry entry) {
                checkHead(
                        call,
                        call.committedIndex,
                        entry.name(),
                        head -> head != null
                                && Arrays.equals(head.key(), entry.key())
                                && head.createRevision() == entry.createRevision());
            } else {
                abandoned.put(ByteBuffer.wrap(acquire.value()), new Abandoned(call, acquire.name(), cluster.now()));
                checkQueues();
            }
        } else if (call.request() instanceof LockRequest.GetLeader get
                && (value != null || call.rejection() == Cause.NO_ELECTED_LEADER)) {
            checkHead(call, call.committedIndex, get.name(), head -> Objects.equals(head, value));
        } else if (call.request() instanceof LockRequest.AwaitLeader await && value instanceof KeyValue leader) {
            checkHead(
                    call,
                    call.committedIndex,
                    await.name(),
                    head -> leader.equals(head) && leader.modRevision() != await.seenRevision());
        }
    }

    private void checkHead(CallRecord<?> call, long sinceIndex, byte[] name, Predicate<KeyValue> isReported) {
        if (log.since(sinceIndex).stream().noneMatch(state -> isReported.test(head(state, name)))) {
            call.report(
                    LOCK_QUEUE,
                    "NOT_THE_HEAD",
                    "was answered with a head that its queue has not had from ",
                    index(sinceIndex),
                    " on");
        }
    }

    static KeyValue head(State state, byte[] name) {
        KeyRange queue = KeyRange.prefix((new String(name, US_ASCII) + "/").getBytes(US_ASCII));
        return pairs(state, queue).stream()
                .min(Comparator.comparingLong(KeyValue::createRevision))
                .orElse(null);
    }

    static List<KeyValue> pairs(State state, KeyRange keys) {
        List<KeyValue> pairs = new ArrayList<>();
        state.store().pairs(Range.of(keys)).forEachRemaining(pairs::add);
        return pairs;
    }

    /** Checks that no queue has an entry of a call that has ended without the lock. */
    void checkQueues() {
        if (abandoned.isEmpty() && joining.isEmpty()) {
            return;
        }
        for (KeyValue pair : pairs(log.latest(), QUEUES)) {
            ByteBuffer value = ByteBuffer.wrap(pair.value());
            CallRecord<?> joiner = joining.get(value);
            if (joiner != null && wasCancelledBeforeItsGrant(joiner)) {
                joiner.report(LOCK_QUEUE, "JOINED_WHEN_CANCELLED", "has joined its queue after it was cancelled");
            }
            joining.computeIfPresent(value, (same, call) -> hasJoined(call) ? null : call);
            writtenNanos.putIfAbsent(value, cluster.now());
            Abandoned owner = abandoned.get(value);
            if (owner != null && isOverdue(owner, pair) && !mayStay(owner, pair)) {
                owner.call()
                        .report(
                                LOCK_QUEUE,
                                "ENTRY_OUTLIVES_CALL",
                                "has ended (" + CallFormatter.of(owner.call().outcome)
                                        + "), but its entry is still there at ",
                                index(log.latest().index()));
            }
        }
    }

    /**
     * Whether the member has certainly learned the outcome of the write that joins the queue, as it does while a
     * majority serves. Otherwise it finds the write in its log, unless a snapshot takes its place.
     */
    private boolean hasJoined(CallRecord<?> call) {
        long timeoutNanos = cluster.spec().limits().calls().timeoutNanos();
        long joinNanos = TimeBound.REACTION.nanos(cluster.scenario());
        return call.atCurrentMember
                && cluster.service().servingSinceNanos(call.node) <= call.arrivedNanos
                && timeoutNanos > 2 * joinNanos
                && cluster.now() > call.arrivedNanos + joinNanos;
    }

    private static boolean wasCancelledBeforeItsGrant(CallRecord<?> call) {
        return call.cancelled
                && call.cancelledIndex == call.committedIndex
                && ((LockRequest.Acquire) call.request()).lease() == 0;
    }

    private boolean isOverdue(Abandoned owner, KeyValue pair) {
        ByteBuffer value = ByteBuffer.wrap(pair.value());
        long removalNanos = TimeBound.REACTION.nanos(cluster.scenario())
                + REMOVAL_PAUSES * cluster.spec().limits().calls().pauseNanos();
        if (cluster.service().servingSinceNanos(owner.call().node) > owner.sinceNanos()) {
            // An attempt from before its member served may have to time out first.
            removalNanos += cluster.spec().limits().calls().timeoutNanos();
        }
        int node = owner.call().node;
        return owner.call().rejection() != null
                || cluster.now() - removalNanos
                                > Math.max(owner.sinceNanos(), cluster.service().servingSinceNanos(node))
                        && (!joining.containsKey(value)
                                || cluster.restoredNanos(node) < owner.call().arrivedNanos
                                        && cluster.now() - removalNanos > writtenNanos.get(value))
                        && cluster.isMember(node)
                        && cluster.appliedIndex(node) >= cluster.committedIndex();
    }

    /** An entry that calls with one lease share stays while it is the head, since another of them may hold the lock. */
    private boolean mayStay(Abandoned owner, KeyValue pair) {
        return pair.version() > 1 && pair.equals(head(log.latest(), owner.name()));
    }

    /** A process has ended, and cannot remove the entries of its calls any more. */
    void processEnded(int node) {
        abandoned.values().removeIf(it -> it.call().node == node && it.call().rejection() == null);
    }
}
