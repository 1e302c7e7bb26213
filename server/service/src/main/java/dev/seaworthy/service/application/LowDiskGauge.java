package dev.seaworthy.service.application;

import dev.seaworthy.storage.thread.SpaceBudget;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Whether a disk will soon be {@code FULL}, after which its log would refuse deletions, too. It is measured on another
 * thread, because a disk can hang. Thread-safe.
 */
final class LowDiskGauge {
    private static final long MARGIN_BYTES = 128L << 20;
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Executor executor;
    private final AtomicBoolean isMeasuring = new AtomicBoolean();
    private volatile SpaceBudget space = SpaceBudget.unlimited();
    private volatile long measuredNanos = System.nanoTime();
    private volatile boolean isLow;

    LowDiskGauge(Executor executor) {
        this.executor = executor;
    }

    /** Measures on the calling thread. */
    void use(SpaceBudget ofLog) {
        space = ofLog;
        measure();
    }

    /** The result of the last measurement. Begins another if that is old. */
    boolean isLow() {
        if (System.nanoTime() - measuredNanos > PERIOD_NANOS && isMeasuring.compareAndSet(false, true)) {
            executor.execute(this::measure);
        }
        return isLow;
    }

    private void measure() {
        try {
            isLow = space.usableBytes() < space.transferFloorBytes() + MARGIN_BYTES;
        } finally {
            measuredNanos = System.nanoTime();
            isMeasuring.set(false);
        }
    }
}
