package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.List;

/** Leads its term: tracks the other members' progress, pending reads and a leadership transfer. Not thread-safe. */
final class Leader implements Role {
    private final Member self;
    private final long firstIndex;
    private final List<Progress> peers;
    private final Reads reads;
    private Transfer transfer;
    /** Whether leases are void for the rest of the term. */
    private boolean leaseVoid;

    /** From the append of an entry to its commit. */
    final LatencySampler commitLatency = new LatencySampler();

    /** See {@link LeadershipPolicy#leaveSlowDisk}. */
    long diskLagNanos;

    long heartbeatDeadlineNanos;
    /** When members must be notified of the newest commit; {@link Long#MAX_VALUE} if heartbeats do that. */
    long commitDeadlineNanos = Long.MAX_VALUE;

    /**
     * @param firstIndex the index of the first entry of its term
     * @param peers the progress of every other member
     */
    Leader(Member self, long firstIndex, List<Progress> peers, Reads reads) {
        this.self = self;
        this.firstIndex = firstIndex;
        this.peers = peers;
        this.reads = reads;
    }

    @Override
    public RoleName roleName() {
        return RoleName.LEADER;
    }

    @Override
    public Member leader() {
        return self;
    }

    /** The index of the first entry of its term. Once that is committed, so is everything before it (§5.4.2, §8). */
    long firstIndex() {
        return firstIndex;
    }

    /**
     * Whether it has committed an entry of its own term. Until then it may not know of everything that earlier leaders
     * committed (§8, thesis §6.4).
     */
    boolean hasCommittedInTerm(long commitIndex) {
        return commitIndex >= firstIndex;
    }

    /** The other members, including removed ones until they have been sent the commit of their removal. */
    List<Progress> peers() {
        return peers;
    }

    Reads reads() {
        return reads;
    }

    /** The leadership transfer in progress; null if there is none. */
    Transfer transfer() {
        return transfer;
    }

    void transfer(Transfer next) {
        transfer = next;
    }

    boolean isLeaseVoid() {
        return leaseVoid;
    }

    /** Voids all leases for the rest of the term, because another member can now win an election at any time. */
    void voidLease() {
        leaseVoid = true;
    }

    /** The progress of another member; null for a non-member and for this leader itself. */
    Progress progressOf(Member member) {
        for (int i = 0; i < peers.size(); i++) {
            if (peers.get(i).member().equals(member)) {
                return peers.get(i);
            }
        }
        return null;
    }

    @Override
    public void encode(StateWriter out) {
        out.writeLong(roleName().code()).writeMember(self).writeLong(firstIndex).writeLong(peers.size());
        for (Progress peer : peers) {
            peer.encode(out);
        }
        reads.encode(out);
        commitLatency.encode(out);
        out.writeLong(diskLagNanos)
                .writeLong(heartbeatDeadlineNanos)
                .writeLong(commitDeadlineNanos)
                .writeBoolean(leaseVoid)
                .writeBoolean(transfer != null);
        if (transfer != null) {
            transfer.encode(out);
        }
    }

    static Leader decode(StateReader in) {
        Member self = in.readMember();
        long firstIndex = in.readLong();
        int count = in.count();
        List<Progress> peers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            peers.add(Progress.decode(in));
        }
        Leader leader = new Leader(self, firstIndex, peers, Reads.decode(in));
        leader.commitLatency.decode(in);
        leader.diskLagNanos = in.readLong();
        leader.heartbeatDeadlineNanos = in.readLong();
        leader.commitDeadlineNanos = in.readLong();
        leader.leaseVoid = in.readBoolean();
        leader.transfer = in.readBoolean() ? Transfer.decode(in) : null;
        return leader;
    }
}
