package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.host.AbandonableListener;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.TransferOutcome;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Passes requests to the replica of their group, within that group's share of the memory. The methods are those of
 * {@link Replica}; a listener may be called before they return.
 *
 * <p>A host without a running replica of an existing group refuses as {@link Reason#NOT_LEADER}. In place of the
 * leader, it names a host of the group. Not thread safe, and not part of the supported API.
 */
@ApiStatus.Internal
public final class GroupRequests {
    private final HostContext host;
    private final GroupCatalog catalog;
    private final Reconciler reconciler;
    private int redirects;

    GroupRequests(HostContext host, GroupCatalog catalog, Reconciler reconciler) {
        this.host = host;
        this.catalog = catalog;
        this.reconciler = reconciler;
    }

    /** See {@link Replica#propose}. */
    public void propose(long groupId, byte[] command, ProposalOutcome.Listener listener) {
        Group group = userGroup(groupId);
        Reason refusal = admit(groupId, group, command);
        if (refusal != null) {
            listener.onOutcome(new ProposalOutcome.Refused(refusal, hint(groupId, refusal)));
            return;
        }
        group.input().propose(command, new AbandonableListener(listener::isAbandoned, outcome -> {
            account(group, -weight(command));
            if (outcome instanceof ProposalOutcome.Committed) {
                group.commands.record(host.now);
            }
            listener.onOutcome(outcome);
        }));
    }

    /** See {@link Replica#read}. */
    public void read(long groupId, byte[] query, ReadOutcome.Listener listener) {
        Group group = userGroup(groupId);
        if (admitRead(groupId, group, query, listener)) {
            group.input().read(query, releasing(group, query, listener));
        }
    }

    /** See {@link Replica#readAt}. Returns what cancels the read, on the host's thread. */
    public Runnable readAt(long groupId, byte[] query, long minIndex, ReadOutcome.Listener listener) {
        Group group = userGroup(groupId);
        if (!admitRead(groupId, group, query, listener)) {
            return () -> {};
        }
        ReadOutcome.Listener admitted = releasing(group, query, listener);
        group.input().readAt(query, minIndex, admitted);
        return () -> {
            if (group.isRunning()) {
                group.input().cancelReadAt(minIndex, admitted);
            }
        };
    }

    /** How a read of a group fails for lack of a running replica; empty if this host has one. */
    public Optional<ReadOutcome.Failed> refusalOfReads(long groupId) {
        return Optional.ofNullable(whyNotRunning(groupId, userGroup(groupId)))
                .map(refusal -> new ReadOutcome.Failed(refusal, hint(groupId, refusal)));
    }

    /** Answers when this host's copy of the catalog has every change that was committed before this call. */
    public void readCatalog(ReadOutcome.Listener listener) {
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        if (group.isRunning()) {
            group.control().readBarrier(listener);
        } else {
            listener.onOutcome(new ReadOutcome.Failed(Reason.STOPPED, 0));
        }
    }

    /** Changes the hosts of the cluster, which are the members of the catalog. See {@link Replica#changeMembership}. */
    public void changeHosts(MembershipChange change, ProposalOutcome.Listener listener) {
        Group group = host.groups.get(GroupCatalog.GROUP_ID);
        if (group.isRunning()) {
            group.input().changeMembership(change, listener);
        } else {
            listener.onOutcome(new ProposalOutcome.Refused(Reason.NOT_LEADER, 0));
        }
    }

    /** See {@link Replica#transferLeadership}. The group may be the catalog. */
    public void transferLeadership(long groupId, long nodeId, TransferOutcome.Listener listener) {
        Group group = host.groups.get(groupId);
        Reason refusal = whyNotRunning(groupId, group);
        if (refusal == null) {
            group.input().transferLeadership(nodeId, listener);
        } else {
            listener.onOutcome(new TransferOutcome.Failed(refusal, hint(groupId, refusal)));
        }
    }

    /** See {@link Replica#takeSnapshot}. The group may be the catalog. Yields nothing if it is not running here. */
    public void takeSnapshot(long groupId, Consumer<OptionalLong> listener) {
        Group group = host.groups.get(groupId);
        if (whyNotRunning(groupId, group) == null) {
            group.input().takeSnapshot(listener);
        } else {
            listener.accept(OptionalLong.empty());
        }
    }

    /** The load of this host's replica of a group; empty unless that runs. Does not wake it. */
    public Optional<GroupLoad> load(long groupId) {
        return Optional.ofNullable(userGroup(groupId)).filter(Group::isRunning).map(Group::load);
    }

    private Group userGroup(long groupId) {
        return groupId == GroupCatalog.GROUP_ID ? null : host.groups.get(groupId);
    }

    private boolean admitRead(long groupId, Group group, byte[] query, ReadOutcome.Listener listener) {
        Reason refusal = admit(groupId, group, query);
        if (refusal != null) {
            listener.onOutcome(new ReadOutcome.Failed(refusal, hint(groupId, refusal)));
        }
        return refusal == null;
    }

    private ReadOutcome.Listener releasing(Group group, byte[] query, ReadOutcome.Listener listener) {
        return outcome -> {
            account(group, -weight(query));
            if (outcome instanceof ReadOutcome.Answered) {
                group.queries.record(host.now);
            }
            listener.onOutcome(outcome);
        };
    }

    /** Takes the memory for a request. Returns why it is refused instead; null if it is not. */
    private Reason admit(long groupId, Group group, byte[] payload) {
        Reason refusal = whyNotRunning(groupId, group);
        if (refusal != null) {
            return refusal;
        }
        if (!host.requestMemory.admits(group.requestBytes)) {
            host.probe(HostProbe.REQUEST_OVER_FAIR_SHARE);
            return Reason.OVERLOADED;
        }
        account(group, weight(payload));
        return null;
    }

    private void account(Group group, long bytes) {
        group.requestBytes += bytes;
        host.requestMemory.take(bytes);
    }

    private static long weight(byte[] payload) {
        return FairShare.REQUEST_OVERHEAD_BYTES + (long) payload.length;
    }

    private Reason whyNotRunning(long groupId, Group group) {
        if (group != null) {
            return group.isRunning() ? null : group.isHalted() ? Reason.HALTED : Reason.NOT_LEADER;
        }
        if (reconciler.isDurablyDeleted(groupId)) {
            return Reason.GROUP_DELETED;
        }
        boolean known = catalog.placement(groupId) != null || catalog.isDeleted(groupId);
        return known ? Reason.NOT_LEADER : Reason.UNKNOWN_GROUP;
    }

    /** Another host of the group that is up, a different one each time; 0 if there is none. */
    private long hint(long groupId, Reason refusal) {
        GroupPlacement placement = refusal == Reason.OVERLOADED ? null : catalog.placement(groupId);
        int count = placement == null ? 0 : placement.replicas().size();
        for (int i = 0; i < count; i++) {
            GroupPlacement.Assignment replica = placement.replicas().get(Math.floorMod(redirects++, count));
            if (host.peers.isUp(replica.host())) {
                return replica.host().nodeId();
            }
        }
        return 0;
    }

    /** The memory that pending requests hold, in bytes. */
    public long heldBytes() {
        return host.options.memoryPartBytes() - host.requestMemory.freeBytes();
    }
}
