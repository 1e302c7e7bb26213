package dev.seaworthy.service.remote;

import dev.seaworthy.client.Rpc;
import dev.seaworthy.client.StoreAttempt;
import dev.seaworthy.retry.StoreReply;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Hands the messages of a streamed response to the thread that reads it, one at a time. For the core, the first message
 * is the answer: a stream that has begun is not retried.
 */
final class ResponseStream<R> implements Rpc.Receiver<R> {
    /** An empty element is the end. */
    private final BlockingQueue<Optional<R>> messages = new LinkedBlockingQueue<>();
    /** Null until the first message. */
    private volatile StoreAttempt source;

    private volatile Status end;

    @Override
    public void onMessage(R message, StoreAttempt attempt) {
        messages.add(Optional.of(message));
        if (source == null) {
            source = attempt;
            attempt.reply(new StoreReply.Response(0, message));
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (source != null) {
            end = status;
            messages.add(Optional.empty());
        }
    }

    /** The position of the member that has answered. */
    int member() {
        return source.member();
    }

    /** Passes on all messages, and returns the status with which the stream has ended. Call it after the answer. */
    Status drainTo(Consumer<R> reader) {
        Context context = Context.current();
        Context.CancellationListener onCancel = ended -> source.cancel();
        context.addListener(onCancel, Runnable::run);
        try {
            for (Optional<R> next = messages.take(); next.isPresent(); next = messages.take()) {
                source.requestNext();
                reader.accept(next.get());
            }
            return end;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Status.CANCELLED;
        } finally {
            context.removeListener(onCancel);
            source.cancel();
        }
    }
}
