package dev.seaworthy.engine.core;

/**
 * Requests votes in its term (§5.2).
 *
 * @param tally the answers; the candidate's own vote is added only once it is durable
 * @param voteIo the {@code ioSeq} of the write that makes the candidate's own vote durable
 * @param isTransfer whether the previous leader has asked for this election
 */
record Candidate(VoteTally tally, long voteIo, boolean isTransfer) implements Role {
    @Override
    public RoleName roleName() {
        return RoleName.CANDIDATE;
    }

    @Override
    public void encode(StateWriter out) {
        out.writeLong(roleName().code());
        tally.encode(out);
        out.writeLong(voteIo).writeBoolean(isTransfer);
    }
}
