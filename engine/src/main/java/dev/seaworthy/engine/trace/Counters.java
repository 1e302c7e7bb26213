package dev.seaworthy.engine.trace;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReplicaObserver;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts the events of a replica by cause since it started: the numbers to look at before reading a trace. Called on
 * the replica's thread. Counting allocates nothing.
 */
public final class Counters implements ReplicaObserver {
    /** Every counter below, in the order of their declarations. */
    private final List<Counter> all = new ArrayList<>();

    private final Counter electionsStarted = register("electionsStarted", null);
    private final Counter electionsWon = register("electionsWon", null);
    private final Counter messagesSent = register("messagesSent", null);
    private final Counter messagesReceived = register("messagesReceived", null);
    private final Counter entriesAppended = register("entriesAppended", null);
    private final Counter entriesApplied = register("entriesApplied", null);
    private final Counter truncations = register("truncations", null);
    private final Counter readsConfirmed = register("readsConfirmed", null);
    private final Counter snapshotsTaken = register("snapshotsTaken", null);
    private final Counter snapshotsInstalled = register("snapshotsInstalled", null);
    private final Map<DiskCondition, Counter> diskConditions = registerEach("diskConditions", DiskCondition.class);
    private final Map<Reason, Counter> roleChanges = registerEach("roleChanges", Reason.class);
    private final Map<Reason, Counter> ignored = registerEach("ignored", Reason.class);
    private final Map<Reason, Counter> refused = registerEach("refused", Reason.class);
    private final Map<Reason, Counter> readsFailed = registerEach("readsFailed", Reason.class);
    private final Map<Reason, Counter> transfersEnded = registerEach("transfersEnded", Reason.class);

    /** Creates counters at 0. */
    public Counters() {}

    /** Returns a copy, for use by another thread. */
    public Counters copy() {
        Counters copy = new Counters();
        for (int i = 0; i < all.size(); i++) {
            copy.all.get(i).value = all.get(i).value;
        }
        return copy;
    }

    @Override
    public void onEffect(Effect effect) {
        if (effect instanceof Effect.ChangeRole change) {
            roleChanges.get(change.reason()).value++;
            electionsStarted.value += change.role() == RoleName.CANDIDATE ? 1 : 0;
            electionsWon.value += change.role() == RoleName.LEADER ? 1 : 0;
        } else if (effect instanceof Effect.Ignore ignore) {
            ignored.get(ignore.reason()).value++;
        } else if (effect instanceof Effect.ReadFailed failed) {
            readsFailed.get(failed.reason()).value++;
        } else if (effect instanceof Effect.EndTransfer ended) {
            transfersEnded.get(ended.reason()).value++;
        } else if (effect instanceof Effect.ReadReady) {
            readsConfirmed.value++;
        } else if (effect instanceof Effect.TruncateLog) {
            truncations.value++;
        } else if (effect instanceof Effect.InstallSnapshot) {
            snapshotsInstalled.value++;
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        entriesAppended.value++;
    }

    @Override
    public void onSent(Message message) {
        messagesSent.value++;
    }

    @Override
    public void onReceived(Message message) {
        messagesReceived.value++;
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        entriesApplied.value++;
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        snapshotsTaken.value++;
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        // An installed snapshot is counted in onEffect; restoring one at startup is not counted.
    }

    @Override
    public void onRefused(Reason reason) {
        refused.get(reason).value++;
    }

    @Override
    public void onDiskCondition(DiskCondition condition) {
        diskConditions.get(condition).value++;
    }

    /** Number of times the disk entered this condition. */
    public long diskConditions(DiskCondition condition) {
        return diskConditions.get(condition).value;
    }

    /** Number of role changes for this reason. */
    public long roleChanges(Reason reason) {
        return roleChanges.get(reason).value;
    }

    /** Number of messages ignored for this reason. */
    public long ignored(Reason reason) {
        return ignored.get(reason).value;
    }

    /** Number of client and operator requests refused for this reason. */
    public long refused(Reason reason) {
        return refused.get(reason).value;
    }

    /** Number of linearizable reads that failed for this reason; reads that arrived together count as one. */
    public long readsFailed(Reason reason) {
        return readsFailed.get(reason).value;
    }

    /** Number of leadership transfers that ended for this reason. */
    public long transfersEnded(Reason reason) {
        return transfersEnded.get(reason).value;
    }

    /** Number of elections that this replica started. */
    public long electionsStarted() {
        return electionsStarted.value;
    }

    /** Number of elections that this replica won. */
    public long electionsWon() {
        return electionsWon.value;
    }

    /** Number of messages sent to other replicas. */
    public long messagesSent() {
        return messagesSent.value;
    }

    /** Number of messages received from other replicas. */
    public long messagesReceived() {
        return messagesReceived.value;
    }

    /** Number of entries appended to the log in memory. */
    public long entriesAppended() {
        return entriesAppended.value;
    }

    /** Number of entries applied, including those that are not commands. */
    public long entriesApplied() {
        return entriesApplied.value;
    }

    /** Number of times that entries in conflict with a leader's were removed. */
    public long truncations() {
        return truncations.value;
    }

    /** Number of linearizable reads confirmed; reads that arrived together count as one. */
    public long readsConfirmed() {
        return readsConfirmed.value;
    }

    /** Number of times the state machine was captured for a snapshot. */
    public long snapshotsTaken() {
        return snapshotsTaken.value;
    }

    /** Number of times a leader's snapshot replaced the log. */
    public long snapshotsInstalled() {
        return snapshotsInstalled.value;
    }

    /** The numbers that are not 0. */
    @Override
    public String toString() {
        return all.stream()
                .filter(it -> it.value > 0)
                .map(Counter::toString)
                .collect(Collectors.joining(", ", "Counters[", "]"));
    }

    private Counter register(String name, Enum<?> cause) {
        Counter counter = new Counter(name, cause);
        all.add(counter);
        return counter;
    }

    /** One counter for each cause. */
    private <E extends Enum<E>> Map<E, Counter> registerEach(String name, Class<E> causes) {
        Map<E, Counter> counters = new EnumMap<>(causes);
        EnumSet.allOf(causes).forEach(cause -> counters.put(cause, register(name, cause)));
        return counters;
    }

    /** A named number. Its cause is null if it counts events of all causes. */
    private static final class Counter {
        private final String name;
        private final Enum<?> cause;
        private long value;

        Counter(String name, Enum<?> cause) {
            this.name = name;
            this.cause = cause;
        }

        @Override
        public String toString() {
            return name + (cause == null ? "" : " " + cause) + "=" + value;
        }
    }
}
