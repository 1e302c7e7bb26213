package dev.seaworthy.retry;

import java.util.TreeSet;

/** The client's side of a session: numbers commands, and knows which answers the cluster must keep. */
final class ClientSession {
    private final SessionId id;
    private final TreeSet<Long> unanswered = new TreeSet<>();
    private long next = 1;

    ClientSession(SessionId id) {
        this.id = id;
    }

    SessionId id() {
        return id;
    }

    boolean hasCapacity() {
        return unanswered.isEmpty() || next - unanswered.first() < ClientCore.SEQUENCES_MAX;
    }

    /** Returns the sequence for a new command. */
    long beginCommand() {
        unanswered.add(next);
        return next++;
    }

    MemberCall.Execute call(long sequence, byte[] command, int version) {
        return new MemberCall.Execute(id, sequence, unanswered.first(), command, version);
    }

    /** The answer for this sequence has arrived, or is no longer wanted. */
    void endCommand(long sequence) {
        unanswered.remove(sequence);
    }
}
