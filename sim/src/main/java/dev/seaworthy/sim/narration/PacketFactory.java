package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.LastEntry;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.nio.ByteBuffer;

/** Describes messages for events. For one message. */
public final class PacketFactory {
    private Packet packet;

    private PacketFactory() {}

    /** The content of a message. */
    public static Packet of(Message message) {
        PacketFactory packets = new PacketFactory();
        packets.handle(message);
        return packets.packet;
    }

    /** The content of an undamaged frame. */
    public static Packet of(ByteBuffer frame) {
        try {
            if (!ServiceFrame.is(frame)) {
                return of(FrameCodec.decode(frame.duplicate()).message());
            }
            ServiceFrame decoded = ServiceFrame.decode(frame);
            return ofService(decoded.from(), decoded.to(), frame);
        } catch (FrameException e) {
            throw new IllegalArgumentException("a replica has sent a damaged frame", e);
        }
    }

    /** The type of an undamaged message between extensions, in words. */
    public static String extensionType(ByteBuffer frame) {
        try {
            return Sentence.spaced(
                    ExtensionMessage.read(ServiceFrame.decode(frame).body()));
        } catch (FrameException e) {
            throw new IllegalArgumentException("a replica has sent a damaged frame", e);
        }
    }

    /** A frame between two servers, which forwards writes or answers them. */
    private static Packet ofService(Member from, Member to, ByteBuffer frame) {
        MessageType type = ServiceFrame.isForExtension(frame) ? MessageType.EXTENSION : MessageType.FORWARDING;
        String rest = type == MessageType.EXTENSION ? extensionType(frame) : frame.remaining() + " bytes";
        return new Packet(type, MemberName.in(from), MemberName.in(to), 0, false, 0, 0, 0, rest);
    }

    private void handle(Message next) {
        switch (next) {
            case Message.PreVote m ->
                request(MessageType.PRE_VOTE, m, m.last().index(), 0, "last " + LastEntry.describe(m.last()));
            case Message.PreVoteReply m ->
                reply(MessageType.PRE_VOTE_REPLY, m, m.granted(), 0, m.granted() ? "granted" : "refused");
            case Message.RequestVote m -> onRequestVote(m);
            case Message.RequestVoteReply m ->
                reply(MessageType.REQUEST_VOTE_REPLY, m, m.granted(), 0, m.granted() ? "granted" : "refused");
            case Message.AppendEntries m -> onAppendEntries(m);
            case Message.AppendEntriesReply m -> onAppendEntriesReply(m);
            case Message.InstallSnapshot m -> onInstallSnapshot(m);
            case Message.InstallSnapshotReply m -> onInstallSnapshotReply(m);
            case Message.TimeoutNow m ->
                request(MessageType.TIMEOUT_NOW, m, m.last().index(), 0, "last " + LastEntry.describe(m.last()));
            case Message.ReadIndex m -> request(MessageType.READ_INDEX, m, 0, m.sequence(), "read " + m.sequence());
            case Message.ReadIndexReply m -> onReadIndexReply(m);
        }
    }

    private void onRequestVote(Message.RequestVote m) {
        request(
                MessageType.REQUEST_VOTE,
                m,
                m.last().index(),
                0,
                "last " + LastEntry.describe(m.last()) + (m.transfer() ? " on transfer" : ""));
    }

    private void onAppendEntries(Message.AppendEntries m) {
        int count = m.entries().count();
        long first = m.prev().index() + 1;
        String carried = count == 0
                ? "heartbeat"
                : count == 1 ? "entry " + first : "entries " + first + ".." + (first + count - 1);
        String rest = carried + " after " + LastEntry.describe(m.prev()) + " commit " + m.leaderCommit()
                + (m.readSequence() == 0 ? "" : " read " + m.readSequence())
                + (m.recovered() < 0 ? "" : " recovered " + m.recovered());
        make(MessageType.APPEND_ENTRIES, m, false, count == 0 ? 0 : first, count, m.readSequence(), rest);
    }

    private void onAppendEntriesReply(Message.AppendEntriesReply m) {
        String lacks = "lacks " + m.index() + ", has " + LastEntry.describe(m.hint())
                + (m.incarnation() == 0 ? "" : " incarnation " + m.incarnation());
        String refused = m.index() == 0 ? "refused" : lacks;
        make(
                MessageType.APPEND_ENTRIES_REPLY,
                m,
                m.success(),
                m.index(),
                0,
                m.readSequence(),
                m.success() ? "matches to " + m.index() : refused);
    }

    private void onInstallSnapshot(Message.InstallSnapshot m) {
        EntryId last = m.snapshot().last();
        long end = m.offset() + m.chunk().bytes();
        String bytes =
                ", bytes " + m.offset() + ".." + end + " of " + m.snapshot().bytes();
        request(MessageType.INSTALL_SNAPSHOT, m, last.index(), 0, "of entry " + LastEntry.describe(last) + bytes);
    }

    private void onInstallSnapshotReply(Message.InstallSnapshotReply m) {
        String progress = m.installed() ? " installed" : " has " + m.offset() + " bytes";
        reply(
                MessageType.INSTALL_SNAPSHOT_REPLY,
                m,
                m.installed(),
                m.last().index(),
                "of entry " + LastEntry.describe(m.last()) + progress);
    }

    private void onReadIndexReply(Message.ReadIndexReply m) {
        make(
                MessageType.READ_INDEX_REPLY,
                m,
                true,
                m.readIndex(),
                0,
                m.sequence(),
                "read " + m.sequence() + " at index " + m.readIndex());
    }

    private void request(MessageType type, Message m, long index, long read, String rest) {
        make(type, m, false, index, 0, read, rest);
    }

    private void reply(MessageType type, Message m, boolean agrees, long index, String rest) {
        make(type, m, agrees, index, 0, 0, rest);
    }

    private void make(MessageType type, Message m, boolean agrees, long index, int entries, long read, String rest) {
        packet = new Packet(
                type, MemberName.in(m.from()), MemberName.in(m.to()), m.term(), agrees, index, entries, read, rest);
    }
}
