package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the {@link ReplicaCondition}, and reports its changes. Progress is measured by its effect, so it covers every
 * cause: a link that works in one direction, a full disk, a hung database, a long snapshot. Not thread safe.
 */
final class ConditionTracker implements ReplicaExtension {
    /** For how long a clone is reported after it was last seen. */
    private static final long CLONE_NANOS = 60_000_000_000L;

    /** For how long a damaged snapshot is reported after it was found, so that monitoring sees it. */
    private static final long DAMAGE_NANOS = 3_600_000_000_000L;

    private final ReplicaObserver observer;
    private final StallTimeout timeout;
    private final TreeSet<Member> splitBrain = new TreeSet<>();
    private final TreeMap<Member, Long> cloneSeenNanos = new TreeMap<>();
    private ExtensionHost host;
    private long leaderTerm;
    private long leaderCommit;
    private long steps;

    /** Since when the replica has applied nothing of what it lacks; {@link Long#MAX_VALUE} if it lacks nothing. */
    private long waitingSinceNanos = Long.MAX_VALUE;

    private long damageReportedUntilNanos = Long.MIN_VALUE;
    private boolean stalled;
    private List<Divergence> divergences = List.of();

    ConditionTracker(ReplicaObserver observer, StallTimeout timeout) {
        this.observer = observer;
        this.timeout = timeout;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** To be called after the core has handled a message. The core's commitIndex stops at the end of its own log. */
    void onReceived(Message message) {
        splitBrain.remove(message.from());
        if (message instanceof Message.AppendEntries append
                && append.term() == host.core().term()) {
            // A forced recovery can undo what an earlier leader has committed.
            leaderCommit = Math.max(append.term() > leaderTerm ? 0 : leaderCommit, append.leaderCommit());
            leaderTerm = append.term();
        }
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) {
        if (type == ExtensionMessage.SPLIT_BRAIN_NOTICE) {
            splitBrain.add(from);
            splitBrain.retainAll(host.core().configuration().members());
        }
    }

    void onClone(Member member) {
        cloneSeenNanos.put(member, host.now());
        cloneSeenNanos.keySet().retainAll(host.core().configuration().members());
    }

    void onSnapshotDamaged(SnapshotMeta snapshot) {
        damageReportedUntilNanos = host.now() + DAMAGE_NANOS;
        observer.onSnapshotDamaged(snapshot);
    }

    boolean wasSnapshotDamaged() {
        return host != null && host.now() < damageReportedUntilNanos;
    }

    @Override
    public void afterRun() {
        long before = steps;
        steps = host.replica().parts().applier().steps();
        if (waitingSinceNanos == Long.MAX_VALUE) {
            timeout.onCaughtUp();
        }
        if (host.hasApplied(knownCommitIndex())) {
            waitingSinceNanos = Long.MAX_VALUE;
        } else if (steps != before || waitingSinceNanos == Long.MAX_VALUE) {
            waitingSinceNanos = host.now();
        }
        boolean isOverdue = host.now() >= deadlineNanos();
        if (isOverdue != stalled) {
            stalled = isOverdue;
            if (stalled) {
                host.probe(ReplicaProbe.APPLY_STALLED);
            }
            observer.onStalled(stalled);
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return stalled ? Long.MAX_VALUE : deadlineNanos();
    }

    private long deadlineNanos() {
        return waitingSinceNanos == Long.MAX_VALUE ? Long.MAX_VALUE : waitingSinceNanos + timeout.nanos();
    }

    long timeoutNanos() {
        return timeout.nanos();
    }

    long knownCommitIndex() {
        return Math.max(leaderCommit, host.core().commitIndex());
    }

    boolean isStalled() {
        return stalled;
    }

    List<Divergence> divergences() {
        return divergences;
    }

    void setDivergences(List<Divergence> current) {
        List<Divergence> before = divergences;
        divergences = current;
        current.stream().filter(it -> !before.contains(it)).forEach(observer::onDivergence);
    }

    ReplicaCondition condition(Status status, Applier applier) {
        List<Member> unresponsive = status.peers().stream()
                .filter(peer -> peer.contactNanos() < host.now() - timeout.usualNanos())
                .map(PeerStatus::member)
                .toList();
        List<Member> cloned = cloneSeenNanos.keySet().stream()
                .filter(it -> host.now() - cloneSeenNanos.get(it) < CLONE_NANOS)
                .toList();
        List<Member> halted =
                splitBrain.stream().filter(status.configuration()::contains).toList();
        boolean damaged = applier.isSnapshotDamaged() || applier.external().hasFailedVerification();
        return new ReplicaCondition(stalled, unresponsive, divergences, halted, cloned, damaged, wasSnapshotDamaged());
    }
}
