package dev.seaworthy.engine.core;

/** The role of a replica, with the state that exists only in that role. */
sealed interface Role permits Follower, PreCandidate, Candidate, Leader {
    RoleName roleName();

    /** The leader of the current term; null if unknown. */
    default Member leader() {
        return null;
    }

    /** The node that leads the current term; {@link HardState#NOBODY} if unknown. */
    default long leaderId() {
        return leader() == null ? HardState.NOBODY : leader().nodeId();
    }

    void encode(StateWriter out);

    static Role decode(StateReader in) {
        long code = in.readLong();
        if (code == RoleName.FOLLOWER.code()) {
            return new Follower(in.readMember());
        }
        if (code == RoleName.PRE_CANDIDATE.code()) {
            return new PreCandidate(VoteTally.decode(in));
        }
        if (code == RoleName.CANDIDATE.code()) {
            return new Candidate(VoteTally.decode(in), in.readLong(), in.readBoolean());
        }
        if (code == RoleName.LEADER.code()) {
            return Leader.decode(in);
        }
        throw new IllegalArgumentException("no role has code " + code);
    }
}
