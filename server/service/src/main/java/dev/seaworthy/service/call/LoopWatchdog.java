package dev.seaworthy.service.call;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Notices that the replica's thread is blocked, for example in a user's state machine. The core then cannot report a
 * stall. It counts its own ticks instead of time, so a pause of the whole process is no block. Used by one thread.
 */
public final class LoopWatchdog {
    /**
     * With a tick per longest election timeout, about as long as the core takes to end the streams of a stalled member.
     */
    static final int TICKS_MAX = 5;

    private final Executor loop;
    private final Consumer<Boolean> listener;
    private final AtomicBoolean answered = new AtomicBoolean(true);
    private int missedTicks;

    /** @param listener gets at every tick whether the loop is blocked */
    public LoopWatchdog(Executor loop, Consumer<Boolean> listener) {
        this.loop = loop;
        this.listener = listener;
    }

    /** To be called with a fixed delay. */
    public void tick() {
        if (answered.getAndSet(false)) {
            missedTicks = 0;
            loop.execute(() -> answered.set(true));
        } else {
            missedTicks = Math.min(missedTicks + 1, TICKS_MAX);
        }
        listener.accept(missedTicks == TICKS_MAX);
    }
}
