package dev.seaworthy.typed.runtime;

import java.util.function.Supplier;

/**
 * Confines a transaction to its call and thread, and remembers its first failure. Rules that caught a failed read of
 * one disk would otherwise make that replica differ.
 */
final class CallGuard {
    final CallControl control;

    /** Null after the call. */
    private Thread owner = Thread.currentThread();

    private volatile Throwable failure;

    CallGuard(CallControl control) {
        this.control = control;
    }

    <T> T run(Supplier<T> operation) {
        try {
            control.requireWanted();
            if (!Thread.currentThread().equals(owner)) {
                throw new IllegalStateException("a transaction is valid only during its call, on its thread:"
                        + " do not keep it, and use no parallel stream");
            }
            return operation.get();
        } catch (RuntimeException | Error e) {
            failure = failure == null ? e : failure;
            throw e;
        }
    }

    /** Ends the call, and throws the first failure again. */
    void close() {
        owner = null;
        if (failure instanceof Error error) {
            throw error;
        } else if (failure != null) {
            throw (RuntimeException) failure;
        }
    }
}
