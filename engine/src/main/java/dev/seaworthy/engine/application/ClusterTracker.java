package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.machine.ClusterListener;
import java.util.List;

/** Calls a {@link ClusterListener} on the replica's thread. */
public final class ClusterTracker implements ReplicaExtension {
    private final ClusterListener listener;
    private ExtensionHost host;

    // What the listener knows.
    private long leaderId;
    private long term;
    private long configurationIndex = -1;

    /** @param listener must neither block nor throw */
    public ClusterTracker(ClusterListener listener) {
        this.listener = listener;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void afterRun() {
        RaftCore core = host.core();
        changeTo(core.leaderId(), core.term());
        Configuration members = core.configuration();
        if (core.configurationIndex() > configurationIndex
                && core.configurationIndex() <= host.replica().appliedIndex()
                && !members.isJoint()
                && !members.voters().isEmpty()) {
            configurationIndex = core.configurationIndex();
            listener.onMembersChanged(nodeIds(members.voters()), nodeIds(members.learners()));
        }
    }

    private static List<Long> nodeIds(List<Member> members) {
        return members.stream().map(Member::nodeId).sorted().toList();
    }

    @Override
    public void stop() {
        changeTo(0, term);
    }

    private void changeTo(long newLeaderId, long newTerm) {
        if (newLeaderId != leaderId || newLeaderId != 0 && newTerm != term) {
            leaderId = newLeaderId;
            term = newTerm;
            listener.onLeaderChanged(leaderId, term);
        }
    }
}
