package dev.seaworthy.server.membership;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.server.state.ServerContext;

/**
 * Finds out that this node has been removed from its cluster, and reports that once.
 *
 * <p>A node id is added by one committed entry, and never used again. So if this node's log has it as a member at some
 * committed index, and the committed configuration at that index or a later one lacks it, it will never be a member
 * again. Earlier configurations, which a joining node replays and a lagging member still has, prove nothing.
 *
 * <p>The evidence comes from the node's own log or, if it has missed the commit, from a notice of another member. The
 * log may not have the node at all: it has not caught up, or a snapshot has replaced those entries. The records fill
 * that gap. Only a committed member gets a name, the leader names a member before it removes it, and the record stays.
 */
public final class RemovalDetector {
    /** The index in the notice to a node that is known to be removed. It is later than any that the node knows. */
    private static final long FOREVER = Long.MAX_VALUE;

    private final ServerContext server;
    private Configuration seen = Configuration.NONE;
    private long seenIndex;
    private boolean isMember;
    /** The lowest index at which this node is known to have been a member. */
    private long memberSince = Long.MAX_VALUE;

    private boolean reported;

    /** Creates a detector that has seen no configuration. */
    public RemovalDetector(ServerContext server) {
        this.server = server;
    }

    /** Called after the replica has run. */
    public void afterRun() {
        // One run may append both the addition and the removal of this node.
        if (!seen.equals(server.raft().configuration())
                || seenIndex != server.raft().configurationIndex()) {
            seenIndex = server.raft().configurationIndex();
            seen = server.raft().configuration();
            isMember = has(seen, server.nodeId());
            searchLog();
        }
        if (isMember && !isNewestUncertain()) {
            memberSince = Math.min(memberSince, Math.max(1, server.raft().commitIndex()));
        }
        if (!isMember && isAbsent(server.nodeId())) {
            onAbsentAt(absenceIndex(server.nodeId()));
        }
    }

    /** Whether this member knows the configuration at its commit index, and that and the latest one lack a node. */
    public boolean isAbsent(long nodeId) {
        RaftCore raft = server.raft();
        Configuration committed = raft.configurationAt(raft.commitIndex());
        return !committed.equals(Configuration.NONE) && !has(committed, nodeId) && !has(raft.configuration(), nodeId);
    }

    /** An index at which the configuration lacks a node that {@link #isAbsent}. */
    public long absenceIndex(long nodeId) {
        return hasBeenMember(server.store().directory(), nodeId)
                ? FOREVER
                : server.raft().commitIndex();
    }

    static boolean hasBeenMember(MemberDirectory records, long nodeId) {
        MemberRecord record = records.of(nodeId);
        return record != null && !record.name().isEmpty();
    }

    /** The configuration at this committed index lacks this node. */
    public void onAbsentAt(long index) {
        if (index >= memberSince && !reported) {
            reported = true;
            server.observer().onRemoved();
        }
    }

    private void searchLog() {
        RaftCore raft = server.raft();
        long first = raft.snapshot() == null
                ? raft.baseEntry().index()
                : raft.snapshot().last().index();
        long index = isNewestUncertain()
                ? raft.configurationIndex() - 1
                : raft.lastEntry().index();
        while (index >= first) {
            long since = Math.max(first, raft.configurationIndexAt(index));
            if (has(raft.configurationAt(index), server.nodeId())) {
                memberSince = Math.min(memberSince, since);
            }
            index = Math.min(index, since) - 1;
        }
    }

    /** Only the newest configuration of a log can be undone. The first one is the same in every log. */
    private boolean isNewestUncertain() {
        return server.raft().configurationIndex() > Math.max(1, server.raft().commitIndex());
    }

    /** The disk does not count: a learner that has not run may lose its place to another disk, and get it back. */
    private static boolean has(Configuration configuration, long nodeId) {
        return configuration.members().stream().anyMatch(member -> member.nodeId() == nodeId);
    }
}
