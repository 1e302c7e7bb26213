package dev.seaworthy.node;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.trace.Counters;
import dev.seaworthy.node.runtime.CallbackExecutor;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Reports the replica's events to the node's listener and log, counts them, and passes them on. Called by the loop. */
final class NodeObserver implements ReplicaObserver {
    private static final Logger LOG = LoggerFactory.getLogger(NodeObserver.class);

    private final long nodeId;
    private final ReplicaObserver next;
    private final NodeListener listener;
    private final CallbackExecutor callbacks;
    private final Links links;
    private final Counters counters = new Counters();
    private final ElectionDiagnostics elections;
    private final ConditionLog conditions;
    private RoleName role;
    private long term;
    private boolean wasMember;
    private DiskCondition disk = DiskCondition.OK;
    private volatile long leaderId;
    private volatile NodeHalt halt;

    /** Adapts the node's connections to its replica. Called on the loop's thread. */
    interface Links {
        /** A configuration has come into force. */
        void onConfiguration(Configuration members);

        /** The replica's role, term or leader has changed. */
        default void onRoleChanged(Effect.ChangeRole change) {}
    }

    NodeObserver(long nodeId, ReplicaObserver next, NodeListener listener, CallbackExecutor callbacks, Links links) {
        this.links = links;
        this.nodeId = nodeId;
        this.next = next;
        this.listener = listener;
        this.callbacks = callbacks;
        conditions = new ConditionLog("node " + nodeId);
        elections = new ElectionDiagnostics(System::nanoTime, text -> LOG.info("node {}: {}", nodeId, text));
    }

    /** Why the replica halted, or null if it has not. May be called from any thread. */
    NodeHalt halt() {
        return halt;
    }

    /** The leader as far as known, or 0. May be called from any thread. */
    long leaderId() {
        return leaderId;
    }

    /** A copy of the counters. Called by the loop. */
    Counters copyCounters() {
        return counters.copy();
    }

    /** Records why the node halts; only the first reason counts. */
    void recordHalt(NodeHalt why) {
        if (halt == null) {
            // The log comes last, because it may fail.
            callbacks.add(() -> listener.onHalt(why));
            halt = why;
            LOG.error("node {} halts, {}: {}", nodeId, why.code(), why.evidence());
        }
    }

    @Override
    public void onEffect(Effect effect) {
        if (effect instanceof Effect.ChangeRole change) {
            onRoleChanged(change);
        } else if (effect instanceof Effect.ActivateConfiguration active) {
            onConfiguration(active);
            callbacks.add(() -> listener.onConfiguration(active.configuration(), active.index()));
        } else if (effect instanceof Effect.InstallSnapshot install) {
            EntryId last = install.snapshot().last();
            LOG.info("node {}: a snapshot up to entry {} replaces the log", nodeId, last.index());
            callbacks.add(() -> listener.onSnapshotInstalled(last));
        } else if (effect instanceof Effect.Halt stop) {
            recordHalt(new NodeHalt(stop.code(), stop.evidence()));
        }
        counters.onEffect(effect);
        next.onEffect(effect);
    }

    private void onConfiguration(Effect.ActivateConfiguration active) {
        Configuration now = active.configuration();
        LOG.info("node {}: by entry {} {}", nodeId, active.index(), describe(now));
        boolean isIn = containsSelf(now.voters()) || containsSelf(now.outgoing()) || containsSelf(now.learners());
        if (wasMember && !isIn) {
            LOG.warn("node {} is no longer a member: stop it, the cluster does not need its data", nodeId);
        }
        wasMember = isIn;
        links.onConfiguration(now);
    }

    private boolean containsSelf(List<Member> members) {
        return members.stream().anyMatch(member -> member.nodeId() == nodeId);
    }

    private static String describe(Configuration configuration) {
        String describe = "the voters are " + names(configuration.voters());
        describe += configuration.isJoint()
                ? ", and until that is settled " + names(configuration.outgoing()) + " too"
                : "";
        return describe + (configuration.learners().isEmpty() ? "" : "; learners: " + names(configuration.learners()));
    }

    private static String names(List<Member> members) {
        return members.isEmpty()
                ? "nobody"
                : members.stream().map(member -> Long.toString(member.nodeId())).collect(Collectors.joining(", "));
    }

    private void onRoleChanged(Effect.ChangeRole change) {
        links.onRoleChanged(change);
        elections.onRoleChange(change);
        if (change.role() != role || change.term() != term) {
            role = change.role();
            term = change.term();
            LOG.info(
                    "node {} is {} in term {}: {}",
                    nodeId,
                    role,
                    term,
                    change.reason().sentence());
            callbacks.add(() -> listener.onRole(change.role(), change.term(), change.reason()));
        }
        if (change.leaderId() != leaderId) {
            leaderId = change.leaderId();
            callbacks.add(() -> listener.onLeader(change.leaderId(), change.term()));
        }
    }

    @Override
    public void onAppended(LogEntry entry) {
        counters.onAppended(entry);
        next.onAppended(entry);
    }

    @Override
    public void onSent(Message message) {
        elections.onSent(message);
        counters.onSent(message);
        next.onSent(message);
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        callbacks.add(() -> listener.onSnapshotCaptured(last));
        counters.onSnapshotCaptured(last);
        next.onSnapshotCaptured(last);
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        counters.onRestored(snapshot);
        next.onRestored(snapshot);
    }

    @Override
    public void onStamped(byte[] proposed, byte[] stamped) {
        next.onStamped(proposed, stamped);
    }

    @Override
    public void onRefused(Reason reason) {
        counters.onRefused(reason);
        next.onRefused(reason);
    }

    @Override
    public void onStalled(boolean stalled) {
        conditions.onStalled(stalled);
        callbacks.add(() -> listener.onStalled(stalled));
        next.onStalled(stalled);
    }

    @Override
    public void onDivergence(Divergence divergence) {
        conditions.onDivergence(divergence);
        callbacks.add(() -> listener.onDivergence(divergence));
        next.onDivergence(divergence);
    }

    @Override
    public void onSnapshotDamaged(SnapshotMeta snapshot) {
        conditions.onSnapshotDamaged(snapshot);
        next.onSnapshotDamaged(snapshot);
    }

    @Override
    public void onRollback(String evidence) {
        conditions.onRollback(evidence);
        next.onRollback(evidence);
    }

    @Override
    public void onProbe(Enum<?> probe) {
        next.onProbe(probe);
    }

    @Override
    public void onReceived(Message message) {
        elections.onReceived(message);
        counters.onReceived(message);
        next.onReceived(message);
    }

    @Override
    public void onDiskCondition(DiskCondition condition) {
        // A slow disk has no consequences, and a busy one is slow for moments, again and again.
        boolean matters = condition.compareTo(DiskCondition.SLOW) > 0 || disk.compareTo(DiskCondition.SLOW) > 0;
        LOG.atLevel(matters ? Level.INFO : Level.DEBUG).log("node {}: its disk is {}", nodeId, condition);
        disk = condition;
        callbacks.add(() -> listener.onDisk(condition));
        counters.onDiskCondition(condition);
        next.onDiskCondition(condition);
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        counters.onApplied(entry, result);
        next.onApplied(entry, result);
    }
}
