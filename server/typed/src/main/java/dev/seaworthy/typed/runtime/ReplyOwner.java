package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.Principal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Records whose command a reply answers. Sessions retain replies, and any client can guess the number of a session. The
 * reply to a restricted sender therefore has 64 bits of the SHA-256 of its name before its closing bracket. They are
 * written as spaces and tabs, which every reader of JSON skips. Stateless.
 */
final class ReplyOwner {
    private static final byte[] NONE = {};

    private ReplyOwner() {}

    /** Returns the reply with the mark of this sender. */
    static byte[] mark(byte[] reply, Principal sender) {
        byte[] mark = markOf(sender);
        return mark.length == 0
                ? reply
                : ByteBuffer.allocate(reply.length + mark.length)
                        .put(reply, 0, reply.length - 1)
                        .put(mark)
                        .put((byte) ']')
                        .array();
    }

    /** Empty if it is another sender's. All senders that are not restricted count as the same one. */
    static Optional<byte[]> unmark(byte[] reply, Principal sender) {
        int end = endOfContent(reply);
        byte[] plain = Arrays.copyOf(reply, end + 1);
        plain[end] = ']';
        return Arrays.equals(markOf(sender), Arrays.copyOfRange(reply, end, reply.length - 1))
                ? Optional.of(plain)
                : Optional.empty();
    }

    /** Where the mark begins, or else the closing bracket. */
    static int endOfContent(byte[] reply) {
        int bracket = reply.length - 1;
        return reply[bracket - 1] == ' ' || reply[bracket - 1] == '\t' ? Math.max(0, bracket - Long.SIZE) : bracket;
    }

    private static byte[] markOf(Principal sender) {
        if (!sender.isRestricted()) {
            return NONE;
        }
        long bits = RandomBits.sha256(sender.name().getBytes(StandardCharsets.UTF_8))
                .getLong();
        byte[] mark = new byte[Long.SIZE];
        for (int i = 0; i < mark.length; i++) {
            mark[i] = (byte) (bits << i < 0 ? '\t' : ' ');
        }
        return mark;
    }
}
