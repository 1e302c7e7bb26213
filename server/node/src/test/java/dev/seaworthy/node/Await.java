package dev.seaworthy.node;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for the effects of other threads; the test's timeout ends the wait. */
public final class Await {
    /** A condition that is checked until it holds. */
    public interface Condition {
        boolean holds() throws Exception;
    }

    private Await() {}

    public static void until(Condition condition) throws Exception {
        while (!condition.holds()) {
            pause();
        }
    }

    static void pause() throws InterruptedException {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        if (Thread.interrupted()) {
            throw new InterruptedException("it did not come about in time");
        }
    }
}
