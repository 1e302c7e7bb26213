package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.Principal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Records whose command a reply answers. Sessions retain replies, and any client can guess the number of a session. The
 * reply to a restricted sender therefore ends with 64 bits of the SHA-256 of its name. They are written as spaces and
 * tabs, which every reader of JSON skips. Stateless.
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
                        .put(reply)
                        .put(mark)
                        .array();
    }

    /** All senders that are not restricted count as the same one. */
    static boolean is(Principal sender, byte[] reply) {
        return Arrays.equals(markOf(sender), Arrays.copyOfRange(reply, lengthWithoutMark(reply), reply.length));
    }

    static int lengthWithoutMark(byte[] reply) {
        return reply[reply.length - 1] == ']' ? reply.length : reply.length - Long.SIZE;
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
