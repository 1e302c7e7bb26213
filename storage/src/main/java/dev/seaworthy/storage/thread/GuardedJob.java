package dev.seaworthy.storage.thread;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** A job for {@link StorageWorkers} that carries its result, or what it has thrown, to its completion. */
final class GuardedJob {
    private final Supplier<Runnable> work;
    private final Consumer<Throwable> onFailure;
    private Runnable completion;

    /** @param work returns the completion */
    GuardedJob(Supplier<Runnable> work, Consumer<Throwable> onFailure) {
        this.work = work;
        this.onFailure = onFailure;
    }

    void run() {
        try {
            completion = work.get();
        } catch (Exception | Error e) {
            completion = () -> onFailure.accept(e);
        }
    }

    void complete() {
        completion.run();
    }
}
