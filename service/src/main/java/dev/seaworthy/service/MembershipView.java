package dev.seaworthy.service;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.members.MemberRecord;
import dev.seaworthy.node.NodeStatus;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.StatusRuntimeException;
import java.util.List;

/**
 * The membership as the leader sees it at one moment, and the rules for changing it. Invalid changes are refused with
 * etcd's errors, and certainly not executed. Immutable.
 *
 * @param replica the leader's consensus state
 * @param directory the members' records, read after {@code replica}
 * @param addresses describes members without a record
 */
record MembershipView(Status replica, MemberDirectory directory, MemberAddresses addresses) {
    /** The maximum number of learners, each of which receives the whole log. */
    static final int LEARNERS_MAX = 4;

    /**
     * The view of the given node.
     *
     * @throws Ended if the node does not lead, or another change is in progress
     */
    static MembershipView of(NodeStatus now, MemberDirectory directory, MemberAddresses addresses) {
        Status replica = now.replica();
        if (replica.role() != RoleName.LEADER) {
            throw Ended.refused(Reason.NOT_LEADER, replica.leaderId());
        }
        // The core refuses this too, but no change can be computed from a configuration that is about to change.
        if (replica.configuration().isJoint() || !replica.configurationCommitted()) {
            throw Ended.refused(Reason.CHANGE_PENDING, replica.leaderId());
        }
        return new MembershipView(replica, directory, addresses);
    }

    Configuration configuration() {
        return replica.configuration();
    }

    /** The highest node id in the configuration. */
    long highestNodeId() {
        return configuration().members().stream()
                .mapToLong(Member::nodeId)
                .max()
                .orElse(0);
    }

    /** Checks whether another learner with these URLs may be added. */
    void checkAdd(List<String> peerUrls) {
        checkUrls(peerUrls, 0);
        if (configuration().learners().size() >= LEARNERS_MAX) {
            throw Certainty.notExecuted(EtcdErrors.TOO_MANY_LEARNERS);
        }
    }

    /** Checks whether these URLs are valid and not used by another member. */
    void checkUrls(List<String> peerUrls, long nodeId) {
        List<HostPort> wanted = MemberUrls.parse(peerUrls);
        for (Member other : configuration().members()) {
            if (other.nodeId() == nodeId) {
                continue;
            }
            for (String url : addresses.describe(directory, other).peerUrls()) {
                if (wanted.contains(MemberUrls.first(List.of(url)))) {
                    throw Certainty.notExecuted(EtcdErrors.PEER_URL_EXISTS);
                }
            }
        }
    }

    /** The member with this node id, which is the id that clients use. */
    Member member(long nodeId) {
        return configuration().members().stream()
                .filter(it -> it.nodeId() == nodeId)
                .findFirst()
                .orElseThrow(() -> Certainty.notExecuted(EtcdErrors.MEMBER_NOT_FOUND));
    }

    /** The configuration in which this learner is a voter, replacing another voter if {@code replaces} is not 0. */
    Configuration promoting(long nodeId, long replaces) {
        Member member = member(nodeId);
        if (!configuration().learners().contains(member)) {
            throw Certainty.notExecuted(EtcdErrors.NOT_A_LEARNER);
        }
        boolean ready = replica.peers().stream()
                .filter(it -> it.member().equals(member))
                .anyMatch(PeerStatus::caughtUp);
        if (!ready) {
            throw Certainty.notExecuted(EtcdErrors.LEARNER_NOT_READY);
        }
        if (replaces == 0) {
            return configuration().withVoter(member);
        }
        Member old = member(replaces);
        return old.equals(member) || !configuration().voters().contains(old)
                ? refusal(EtcdErrors.MEMBER_NOT_FOUND)
                : configuration().replacing(old, member);
    }

    /**
     * The configuration in which this learner has another disk id. Allowed only if the learner has never run with the
     * current one; a data directory made for that one then belongs to no member.
     */
    Configuration rebinding(long nodeId, long diskId) {
        Member old = member(nodeId);
        MemberRecord record = directory.of(nodeId);
        boolean named = record == null || !record.name().isEmpty();
        boolean heardOf =
                replica.peers().stream().anyMatch(peer -> peer.member().equals(old) && peer.matchIndex() > 0);
        if (configuration().isVoter(old) || named || heardOf) {
            return refusal(EtcdErrors.HAS_RUN);
        }
        return configuration().without(old).withLearner(new Member(nodeId, diskId));
    }

    /**
     * The configuration without this member. The engine refuses it if the remaining voters could not elect a leader.
     */
    Configuration removing(long nodeId) {
        Member member = member(nodeId);
        Configuration left = configuration();
        return left.voters().equals(List.of(member)) ? refusal(EtcdErrors.NOT_ENOUGH_STARTED) : left.without(member);
    }

    /** The member's record completed from the configuration file, or null if that adds nothing to the record. */
    MemberRecord introduction(Member member) {
        MemberRecord shown = addresses.describe(directory, member);
        MemberRecord known = directory.of(member.nodeId());
        return known != null && known.filledBy(shown).equals(known) ? null : shown;
    }

    private static Configuration refusal(io.grpc.Status status) throws StatusRuntimeException {
        throw Certainty.notExecuted(status);
    }
}
