package dev.seaworthy.engine.catalog;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Where the catalog has placed a group. Immutable.
 *
 * @param version the catalog's version when the group was last placed
 * @param founders the group's initial voters; empty if it was restored from a backup
 * @param replicas all replicas that may exist, including those that a move in progress will retire
 * @param moving whether the group's configuration has yet to be confirmed as {@link #target}
 */
public record GroupPlacement(
        long groupId, long version, List<Member> founders, List<Assignment> replicas, boolean moving) {
    /** The maximum number of hosts on which a group can be placed. */
    public static final int HOSTS_MAX = 15;

    /**
     * One replica.
     *
     * @param host its host, with that host's disk id
     * @param replicaId distinguishes it from earlier and later replicas of the group on the same node
     * @param wanted false if the move in progress will retire it
     */
    public record Assignment(Member host, long replicaId, boolean wanted) {
        /** Its identity in the group's configuration, with the replica id in place of a disk id. */
        public Member member() {
            return new Member(host.nodeId(), replicaId);
        }
    }

    public GroupPlacement {
        founders = List.copyOf(founders);
        replicas = List.copyOf(replicas);
    }

    /** The voters that the group is to have, in ascending order. */
    public List<Member> target() {
        return replicas.stream()
                .filter(Assignment::wanted)
                .map(Assignment::member)
                .sorted()
                .toList();
    }

    /** The node ids of the {@link #target}. */
    public List<Long> hosts() {
        return target().stream().map(Member::nodeId).toList();
    }

    /**
     * The node ids of the {@link #hosts} whose replicas are lost, because their disks are no longer in the cluster. The
     * group has that many replicas less until it is moved.
     */
    public List<Long> lostHosts(Configuration cluster) {
        return replicas.stream()
                .filter(it -> it.wanted() && !cluster.contains(it.host()))
                .map(it -> it.host().nodeId())
                .sorted()
                .toList();
    }

    /** The replica on a host; null if there is none. */
    public Assignment replicaOn(Member host) {
        return replicas.stream().filter(it -> it.host().equals(host)).findAny().orElse(null);
    }

    /** The configuration with which a replica's log is created. */
    public Configuration initialConfiguration(Member replica) {
        return founders.contains(replica) ? Configuration.ofVoters(founders) : Configuration.NONE;
    }

    /** The replica that starts from a backup, until the others have joined it; null if no restore is in progress. */
    public Assignment restoringReplica() {
        return moving && founders.isEmpty() && replicas.get(0).replicaId() == version ? replicas.get(0) : null;
    }

    /** All replicas are new, so no earlier one can reach them. */
    static GroupPlacement restored(long groupId, long version, List<Member> hosts) {
        return new GroupPlacement(groupId, 0, List.of(), List.of(), false).movedTo(hosts, version);
    }

    static GroupPlacement created(long groupId, long version, List<Member> hosts) {
        GroupPlacement placed = new GroupPlacement(groupId, 0, List.of(), List.of(), false).movedTo(hosts, version);
        return new GroupPlacement(groupId, version, placed.target(), placed.replicas, false);
    }

    GroupPlacement movedTo(List<Member> hosts, long newVersion) {
        List<Assignment> all = new ArrayList<>();
        for (Assignment old : replicas) {
            all.add(new Assignment(old.host(), old.replicaId(), hosts.contains(old.host())));
        }
        for (Member host : hosts) {
            if (replicaOn(host) == null) {
                all.add(new Assignment(host, newVersion, true));
            }
        }
        return new GroupPlacement(groupId, newVersion, founders, all, true);
    }

    GroupPlacement finished() {
        return new GroupPlacement(
                groupId,
                version,
                founders,
                replicas.stream().filter(Assignment::wanted).toList(),
                false);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(groupId);
        out.writeLong(version);
        MemberCodec.write(out, founders);
        out.writeInt(replicas.size());
        for (Assignment replica : replicas) {
            MemberCodec.write(out, replica.host());
            out.writeLong(replica.replicaId());
            out.writeBoolean(replica.wanted());
        }
        out.writeBoolean(moving);
    }

    static GroupPlacement read(DataInputStream in) throws IOException {
        long groupId = in.readLong();
        long version = in.readLong();
        List<Member> founders = MemberCodec.readList(in);
        List<Assignment> replicas = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            replicas.add(new Assignment(MemberCodec.read(in), in.readLong(), in.readBoolean()));
        }
        return new GroupPlacement(groupId, version, founders, replicas, in.readBoolean());
    }
}
