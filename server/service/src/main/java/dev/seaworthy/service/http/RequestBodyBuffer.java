package dev.seaworthy.service.http;

import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

/**
 * The part of a request's body that has arrived and has not been parsed. A body that is too large, or exceeds the free
 * memory budget, is read to its end and discarded, so that the client can read why it is refused. Not thread-safe.
 */
final class RequestBodyBuffer {

    private static final Status TOO_LARGE = Status.INVALID_ARGUMENT.withDescription("etcdserver: request is too large");
    static final Status TOO_MANY = Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests");

    private final RequestMemory.Account memory;
    private final long bytesMax;
    private ByteBuf content = Unpooled.EMPTY_BUFFER;
    private int taken;
    private Status refusal;
    private boolean ended;

    private final MessageBoundaries boundaries = new MessageBoundaries();
    /** How many bytes of the content have been scanned for the ends of messages. */
    private int scannedBytes;
    /** How many bytes of the content belong to messages that are known to be complete. */
    private int completeBytes;

    RequestBodyBuffer(RequestMemory.Account memory, long bytesMax) {
        this.bytesMax = bytesMax;
        this.memory = memory;
    }

    boolean accepts(long bytes) {
        return bytes <= bytesMax;
    }

    /** Keeps the next part. */
    void add(ByteBuf part) {
        int size = content.readableBytes() + part.readableBytes();
        if (refusal != null || !part.isReadable()) {
            return;
        }
        if (!accepts(size)) {
            refuse(TOO_LARGE);
        } else if (!memory.tryTake(size - taken)) {
            refuse(TOO_MANY);
        } else {
            taken = size;
            content = content.isReadable() ? content : Unpooled.buffer(size);
            content.writeBytes(part);
        }
    }

    /** Nothing of it will be kept, because its announced size is too large. */
    void refuse() {
        refuse(TOO_LARGE);
    }

    private void refuse(Status why) {
        release();
        refusal = why;
    }

    /** Why it was not kept; null if it was. */
    Status refusal() {
        return refusal;
    }

    ByteBuf content() {
        return content;
    }

    /** Notes that nothing more will arrive. */
    void markComplete() {
        ended = true;
    }

    boolean isEnded() {
        return ended;
    }

    /** Looks for the ends of messages in what has been added. Returns whether there was one. */
    boolean scan() {
        int before = completeBytes;
        while (scannedBytes < content.readableBytes()) {
            if (boundaries.isBoundaryAfter(content.getByte(scannedBytes++))) {
                completeBytes = scannedBytes;
            }
        }
        return completeBytes > before;
    }

    boolean hasPartialMessage() {
        return completeBytes < content.readableBytes();
    }

    /** Removes and returns the complete messages that {@link #scan} has found; everything if the body has ended. */
    ByteBuf removeMessages() {
        int bytes = ended ? content.readableBytes() : completeBytes;
        if (bytes == 0) {
            return Unpooled.EMPTY_BUFFER;
        }
        ByteBuf messages = content.slice(0, bytes);
        content = Unpooled.buffer(0).writeBytes(content, bytes, content.readableBytes() - bytes);
        scannedBytes = content.readableBytes();
        completeBytes = 0;
        memory.release(bytes);
        taken -= bytes;
        return messages;
    }

    /** Forgets the content and the refusal. */
    void release() {
        memory.release(taken);
        taken = 0;
        content = Unpooled.EMPTY_BUFFER;
        scannedBytes = 0;
        completeBytes = 0;
        refusal = null;
    }
}
