package dev.seaworthy.sim.network;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Message;

/**
 * Computes a message's identity: 64 bits that do not depend on its payload, and that key the network's draws about the
 * message. Not thread safe.
 */
public final class MessageIdentity {
    private long bits;

    /** The identity of the last message. */
    public long bits() {
        return bits;
    }

    private void is(int kind, long term, long index) {
        bits = Digest.mix(Digest.mix(term + kind) + index);
    }

    public void handle(Message next) {
        switch (next) {
            case Message.PreVote message -> is(1, message.term(), message.last().index());
            case Message.PreVoteReply message -> is(2, message.term(), message.granted() ? 1 : 0);
            case Message.RequestVote message ->
                is(3, message.term(), message.last().index());
            case Message.RequestVoteReply message -> is(4, message.term(), message.granted() ? 1 : 0);
            case Message.AppendEntries message ->
                is(
                        5,
                        message.term(),
                        message.prev().index() + ((long) message.entries().count() << 32));
            case Message.AppendEntriesReply message ->
                is(6, message.term(), message.success() ? message.index() : -message.index());
            case Message.InstallSnapshot message ->
                is(7, message.term(), message.snapshot().last().index() + (message.offset() << 32));
            case Message.InstallSnapshotReply message ->
                is(8, message.term(), message.last().index() + (message.offset() << 32));
            case Message.TimeoutNow message ->
                is(9, message.term(), message.last().index());
            case Message.ReadIndex message -> is(10, message.term(), message.sequence());
            case Message.ReadIndexReply message -> is(11, message.term(), message.sequence());
        }
    }
}
