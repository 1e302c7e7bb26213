package dev.seaworthy.server.forward;

import dev.seaworthy.kv.Decoder;
import dev.seaworthy.kv.Encoder;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.forward.ForwardMessage.Batch;
import dev.seaworthy.server.leader.LeaderTask;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Encodes the body of a forwarding frame. Numbers are big-endian; bytes, texts and lists follow their length of 4
 * bytes.
 *
 * <pre>
 *  body     boot 8, floor 8, list of (kind 1, number 8, fields)
 *  1 Submit of a command        user, traits 4 (bits by ordinal), bytes
 *  2 Submit of a member change  user, change
 *  3 Poll                       offset 4
 *  4 Missing
 *  5 Chunk                      revision 8, index 8, size of the result 4, offset 4, bytes
 *  6 Rejected                   name of the cause, node id 8
 *  7 Unknown                    name of the cause
 *  user     name (empty if anonymous), since 8
 *  change   1 Add: urls, staysLearner 1 | 2 Remove: id 8 | 3 Promote: id 8, replaces 8
 *           | 4 Update: id 8, name, peer urls, client urls | 5 Rebind: id 8, disk id 8
 * </pre>
 */
final class ForwardCodec {
    private static final int COMMAND = 1;
    private static final int MEMBER_CHANGE = 2;
    private static final int POLL = 3;
    private static final int MISSING = 4;
    private static final int CHUNK = 5;
    private static final int REJECTED = 6;
    private static final int UNKNOWN = 7;

    private static final int ADD = 1;
    private static final int REMOVE = 2;
    private static final int PROMOTE = 3;
    private static final int UPDATE = 4;
    private static final int REBIND = 5;

    /** Enough for the fields of a usual message besides its bytes. */
    private static final int FIELD_BYTES = 48;

    private static final List<LeaderTask.Trait> TRAITS = List.of(LeaderTask.Trait.values());

    private ForwardCodec() {}

    static ByteBuffer encode(Batch batch) {
        long bytes = FIELD_BYTES;
        for (ForwardMessage message : batch.messages()) {
            bytes += FIELD_BYTES + message.bytes();
        }
        Encoder out = new Encoder(Math.toIntExact(bytes));
        out.writeLong(batch.boot())
                .writeLong(batch.floor())
                .writeList(batch.messages(), message -> write(message, out));
        return out.buffer();
    }

    /** @throws IllegalArgumentException if the body is malformed */
    static Batch decode(ByteBuffer body) {
        Decoder in = new Decoder(body);
        Batch batch = new Batch(in.readLong(), in.readLong(), in.readList(() -> message(in)));
        in.requireEnd();
        return batch;
    }

    private static void write(ForwardMessage message, Encoder out) {
        long number = message.number();
        if (message instanceof ForwardMessage.Submit submit) {
            write(number, submit.task(), out);
        } else if (message instanceof ForwardMessage.Poll poll) {
            out.writeByte(POLL).writeLong(number).writeInt(poll.offset());
        } else if (message instanceof ForwardMessage.Chunk chunk) {
            out.writeByte(CHUNK).writeLong(number).writeLong(chunk.revision()).writeLong(chunk.index());
            out.writeInt(chunk.resultBytes()).writeInt(chunk.offset()).writeSizedBytes(chunk.content());
        } else if (!(message instanceof ForwardMessage.Failure failure)) {
            out.writeByte(MISSING).writeLong(number);
        } else if (failure.outcome() instanceof Outcome.Rejected<byte[]> rejected) {
            out.writeByte(REJECTED)
                    .writeLong(number)
                    .writeText(rejected.cause().name())
                    .writeLong(rejected.nodeId());
        } else {
            out.writeByte(UNKNOWN)
                    .writeLong(number)
                    .writeText(failure.outcome().cause().name());
        }
    }

    private static ForwardMessage message(Decoder in) {
        int kind = in.readByte();
        long number = in.readLong();
        return switch (kind) {
            case COMMAND -> {
                Identity user = user(in);
                Set<LeaderTask.Trait> traits = traits(in.readInt());
                yield new ForwardMessage.Submit(number, new LeaderTask.Command(in.readSizedBytes(), user, traits));
            }
            case MEMBER_CHANGE -> {
                Identity user = user(in);
                yield new ForwardMessage.Submit(number, new LeaderTask.MemberChange(change(in), user));
            }
            case POLL -> new ForwardMessage.Poll(number, in.readInt("offset", Integer.MAX_VALUE));
            case MISSING -> new ForwardMessage.Missing(number);
            case CHUNK ->
                new ForwardMessage.Chunk(
                        number,
                        in.readLong(),
                        in.readLong(),
                        in.readInt("result size", Integer.MAX_VALUE),
                        in.readInt("offset", Integer.MAX_VALUE),
                        in.readSizedBytes());
            case REJECTED -> new ForwardMessage.Failure(number, new Outcome.Rejected<>(cause(in), in.readLong()));
            case UNKNOWN -> new ForwardMessage.Failure(number, new Outcome.Unknown<>(cause(in)));
            default -> throw new IllegalArgumentException("no message is of kind " + kind);
        };
    }

    private static void write(long number, LeaderTask task, Encoder out) {
        Identity user = task.user();
        out.writeByte(task instanceof LeaderTask.Command ? COMMAND : MEMBER_CHANGE)
                .writeLong(number);
        out.writeText(user == null ? "" : user.user()).writeLong(user == null ? 0 : user.since());
        if (task instanceof LeaderTask.Command command) {
            int bits = 0;
            for (LeaderTask.Trait trait : command.traits()) {
                bits |= 1 << TRAITS.indexOf(trait);
            }
            out.writeInt(bits).writeSizedBytes(command.bytes());
        } else {
            write(((LeaderTask.MemberChange) task).change(), out);
        }
    }

    /** A later release may have further causes. */
    private static Cause cause(Decoder in) {
        String name = in.readText();
        return Arrays.stream(Cause.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElse(Cause.INTERNAL_ERROR);
    }

    private static Identity user(Decoder in) {
        String name = in.readText();
        long since = in.readLong();
        return name.isEmpty() ? null : new Identity(name, since);
    }

    private static Set<LeaderTask.Trait> traits(int bits) {
        if (bits >>> TRAITS.size() != 0) {
            throw new IllegalArgumentException("unknown traits in " + Integer.toBinaryString(bits));
        }
        Set<LeaderTask.Trait> traits = EnumSet.noneOf(LeaderTask.Trait.class);
        for (int left = bits; left != 0; left &= left - 1) {
            traits.add(TRAITS.get(Integer.numberOfTrailingZeros(left)));
        }
        return traits;
    }

    private static void write(MemberRequest.Change change, Encoder out) {
        switch (change) {
            case MemberRequest.Add add ->
                out.writeByte(ADD).writeTexts(add.peerUrls()).writeBoolean(add.staysLearner());
            case MemberRequest.Remove remove -> out.writeByte(REMOVE).writeLong(remove.nodeId());
            case MemberRequest.Promote promote ->
                out.writeByte(PROMOTE).writeLong(promote.nodeId()).writeLong(promote.replaces());
            case MemberRequest.Update update -> {
                out.writeByte(UPDATE).writeLong(update.nodeId()).writeText(update.name());
                out.writeTexts(update.peerUrls()).writeTexts(update.clientUrls());
            }
            case MemberRequest.Rebind rebind ->
                out.writeByte(REBIND).writeLong(rebind.nodeId()).writeLong(rebind.diskId());
        }
    }

    private static MemberRequest.Change change(Decoder in) {
        int kind = in.readByte();
        return switch (kind) {
            case ADD -> new MemberRequest.Add(in.readTexts(), in.readBoolean());
            case REMOVE -> new MemberRequest.Remove(in.readLong());
            case PROMOTE -> new MemberRequest.Promote(in.readLong(), in.readLong());
            case UPDATE -> new MemberRequest.Update(in.readLong(), in.readText(), in.readTexts(), in.readTexts());
            case REBIND -> new MemberRequest.Rebind(in.readLong(), in.readLong());
            default -> throw new IllegalArgumentException("no member change is of kind " + kind);
        };
    }
}
