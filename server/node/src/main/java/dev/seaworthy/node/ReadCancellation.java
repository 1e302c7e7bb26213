package dev.seaworthy.node;

import dev.seaworthy.engine.host.ReadOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Ends a read that waits without a timeout, when its caller has completed or cancelled the future. */
final class ReadCancellation {
    /** Used only on the loop. */
    private Runnable cancel = () -> {};

    private volatile boolean answered;

    /** Starts the read, on the loop. {@code read} returns what cancels it there. */
    void start(Function<ReadOutcome.Listener, Runnable> read, ReadOutcome.Listener listener) {
        cancel = read.apply(outcome -> {
            answered = true;
            listener.onOutcome(outcome);
        });
    }

    /** Returns the future. {@code loop} must run its task after {@link #start}, unless the read was refused. */
    CompletableFuture<ReadOutcome> watch(CompletableFuture<ReadOutcome> future, Executor loop) {
        if (!future.isDone()) {
            CompletableFuture<ReadOutcome> _ = future.whenComplete((outcome, failure) -> {
                if (!answered) {
                    loop.execute(() -> cancel.run());
                }
            });
        }
        return future;
    }
}
