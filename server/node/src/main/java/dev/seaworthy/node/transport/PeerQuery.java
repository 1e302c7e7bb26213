package dev.seaworthy.node.transport;

import dev.seaworthy.node.transport.Handshake.Answer;
import io.netty.buffer.ByteBuf;
import java.util.Optional;

/**
 * The encoding of one request of a node that is no member yet, and of its reply.
 *
 * @param <R> the reply
 */
interface PeerQuery<R> {
    ByteBuf request();

    /** The reply that an answer and the bytes after it stand for; empty if more bytes are needed. */
    Optional<R> reply(Answer answer, ByteBuf rest);

    /** The reply that stands for no valid answer. */
    R failure(String reason);

    boolean isFailure(R reply);
}
