package dev.seaworthy.server.group;

import static dev.seaworthy.server.group.GroupReply.refused;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.host.TransferOutcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves an operator's calls to this host's replica of a group, which may be the catalog. See {@link GroupServerCore}
 * for the thread rule.
 */
public final class ReplicaCalls {
    private final GroupHost host;
    private final CatalogReads catalog;

    ReplicaCalls(GroupHost host, CatalogReads catalog) {
        this.host = host;
        this.catalog = catalog;
    }

    /** Yields the status of the host. */
    public void hostStatus(Consumer<GroupReply<HostHealth>> done) {
        done.accept(new GroupReply.Done<>(host.health()));
    }

    /** Yields what this host knows about a group that exists. */
    public void status(long groupId, Consumer<GroupReply<GroupStatus>> done) {
        catalog.whenFound(groupId, done, () -> done.accept(new GroupReply.Done<>(host.status(groupId))));
    }

    /** The same, if this host leads the group. */
    public void leaderStatus(long groupId, Consumer<GroupReply<GroupStatus>> done) {
        atLeader(groupId, done, status -> done.accept(new GroupReply.Done<>(status)));
    }

    /**
     * Transfers the leadership, and yields the node that was asked to take over.
     *
     * @param nodeId 0 for the best placed voter
     */
    public void transfer(long groupId, long nodeId, Consumer<GroupReply<Long>> done) {
        if (!isPlacedElsewhere(groupId, nodeId)) {
            transferAtLeader(groupId, nodeId, done);
            return;
        }
        // Any host can refuse this, so the answer does not depend on the client reaching the leader.
        catalog.whenCurrent(done, () -> {
            if (isPlacedElsewhere(groupId, nodeId)) {
                done.accept(refused("node " + nodeId + " has no replica of group " + groupId + ": choose one of "
                        + host.status(groupId).placement().hosts() + ", or move the group to it first"));
            } else {
                transferAtLeader(groupId, nodeId, done);
            }
        });
    }

    /** Whether this host's copy of the catalog has the group, and no replica of it on the node. */
    private boolean isPlacedElsewhere(long groupId, long nodeId) {
        GroupPlacement placement = host.status(groupId).placement();
        return nodeId != 0
                && placement != null
                && placement.replicas().stream().noneMatch(it -> it.host().nodeId() == nodeId);
    }

    private void transferAtLeader(long groupId, long nodeId, Consumer<GroupReply<Long>> done) {
        atLeader(groupId, done, status -> {
            List<Long> voters = status.replica().configuration().voters().stream()
                    .map(Member::nodeId)
                    .toList();
            if (nodeId == status.replica().self().nodeId()) {
                done.accept(new GroupReply.Done<>(nodeId));
            } else if (nodeId != 0 && !voters.contains(nodeId)) {
                done.accept(refused(
                        "node " + nodeId + " is not a voter of group " + groupId + ": choose one of " + voters));
            } else if (voters.size() == 1) {
                done.accept(refused("group " + groupId + " has only one voter: add a host to it first"));
            } else {
                transferIfReady(groupId, status.replica(), nodeId, done);
            }
        });
    }

    /** A transfer blocks the group's commands. Clients retry, so none is begun that is bound to time out. */
    private void transferIfReady(long groupId, Status leader, long nodeId, Consumer<GroupReply<Long>> done) {
        List<Long> reachable = host.status().reachable();
        Optional<Long> target = leader.peers().stream()
                .filter(peer ->
                        peer.caughtUp() && leader.configuration().voters().contains(peer.member()))
                .sorted(Comparator.comparingLong(PeerStatus::matchIndex).reversed())
                .map(peer -> peer.member().nodeId())
                .filter(it -> reachable.contains(it) && (nodeId == 0 || it == nodeId))
                .findFirst();
        if (target.isEmpty()) {
            String who = nodeId == 0 ? "every other voter" : "node " + nodeId;
            done.accept(new GroupReply.Failed<>(
                    GroupReply.Failure.UNAVAILABLE, "group " + groupId + ": " + who + " is unreachable or behind"));
            return;
        }
        TransferOutcome.Listener listener = outcome -> done.accept(
                outcome instanceof TransferOutcome.Failed failed
                        ? GroupReply.refusal(groupId, failed.reason(), failed.leaderId())
                        : new GroupReply.Done<>(target.get()));
        host.requests().transferLeadership(groupId, target.get(), listener);
    }

    private <T> void atLeader(long groupId, Consumer<GroupReply<T>> done, Consumer<GroupStatus> call) {
        catalog.whenFound(groupId, done, () -> {
            GroupStatus status = host.status(groupId);
            Status replica = status.replica();
            if (replica != null && replica.role() == RoleName.LEADER) {
                call.accept(status);
            } else {
                done.accept(GroupReply.refusal(groupId, Reason.NOT_LEADER, replica == null ? 0 : replica.leaderId()));
            }
        });
    }

    /** Takes a snapshot, and yields its last index; 0 if this host has no replica. */
    public void takeSnapshot(long groupId, Consumer<GroupReply<Long>> done) {
        catalog.whenFound(groupId, done, () -> {
            if (host.status(groupId).state() == GroupStatus.State.NOT_HOSTED) {
                done.accept(new GroupReply.Done<>(0L));
            } else {
                host.requests()
                        .takeSnapshot(
                                groupId,
                                index -> done.accept(
                                        index.isPresent()
                                                ? new GroupReply.Done<>(index.getAsLong())
                                                : GroupReply.refusal(groupId, Reason.HALTED, 0)));
            }
        });
    }
}
