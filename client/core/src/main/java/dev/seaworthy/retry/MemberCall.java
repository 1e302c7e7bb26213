package dev.seaworthy.retry;

/** A client's request to a member. The arrays must not be modified. */
public sealed interface MemberCall permits MemberCall.Open, MemberCall.Execute, MemberCall.Query, StoreCall {
    /** Opens a session. */
    record Open() implements MemberCall {}

    /**
     * Executes a command within a session, at most once.
     *
     * @param sequence the client's number for the command, at least 1; the same in each attempt
     * @param firstUnanswered the smallest sequence whose answer the client still wants; smaller ones that were not
     *     executed never will be
     * @param version the version of the command's format
     */
    record Execute(SessionId session, long sequence, long firstUnanswered, byte[] command, int version)
            implements MemberCall {
        /** A command of version 1. */
        public Execute(SessionId session, long sequence, long firstUnanswered, byte[] command) {
            this(session, sequence, firstUnanswered, command, 1);
        }
    }

    /**
     * Reads the state.
     *
     * @param stale whether the member that is asked may answer from its own state as it is
     */
    record Query(byte[] query, boolean stale) implements MemberCall {}
}
