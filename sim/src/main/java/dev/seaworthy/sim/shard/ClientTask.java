package dev.seaworthy.sim.shard;

import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.world.World;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Blocking code within a run. It has a thread of its own, which runs only while the simulator's thread waits for it.
 */
@OutsideTheWorld
final class ClientTask {
    /** A thread that is seen waiting so often in a row, once a second, waits for something outside the simulation. */
    private static final int WAITING_SECONDS_MAX = 10;

    private static final ThreadLocal<ClientTask> CURRENT = new ThreadLocal<>();

    interface Body {
        void run() throws Exception;
    }

    /** An error, so that the handlers of the code let it pass. */
    private static final class AbortedError extends Error {
        private static final long serialVersionUID = 1;

        AbortedError() {
            super(null, null, false, false);
        }
    }

    private final World world;
    private final Consumer<Throwable> onEnd;
    private final Semaphore mayRun = new Semaphore(0);
    private final Semaphore hasYielded = new Semaphore(0);
    private final Thread thread;

    // Guarded by the semaphores.
    private boolean isAborted;
    private boolean hasEnded;
    private Throwable failure;

    /** @param onEnd runs on the simulator's thread, with what the body has thrown, or null. An abort gives null */
    ClientTask(World world, Body body, Consumer<Throwable> onEnd) {
        this.world = world;
        this.onEnd = onEnd;
        thread = Thread.ofVirtual().name("simulated-client").start(() -> {
            CURRENT.set(this);
            mayRun.acquireUninterruptibly();
            try {
                requireNotAborted();
                body.run();
            } catch (Throwable e) {
                failure = e;
            } finally {
                hasEnded = true;
                hasYielded.release();
            }
        });
        world.after(0, this::resume);
    }

    /** @throws IllegalStateException on the simulator's thread, which runs listeners and the callbacks of futures */
    static ClientTask current() {
        ClientTask task = CURRENT.get();
        if (task == null) {
            throw new IllegalStateException("only a script or a handler can wait, but no listener or callback");
        }
        return task;
    }

    /** Waits for so much simulated time. */
    void sleep(long nanos) {
        await(wake -> world.after(nanos, wake));
    }

    /** Waits until the simulator's thread runs what the argument has got. */
    void await(Consumer<Runnable> arrange) {
        requireNotAborted();
        arrange.accept(this::resume);
        hasYielded.release();
        mayRun.acquireUninterruptibly();
        requireNotAborted();
    }

    private void requireNotAborted() {
        if (isAborted) {
            throw new AbortedError();
        }
    }

    /** Ends it with an error where it waits. */
    void abort() {
        isAborted = true;
        resume();
    }

    private void resume() {
        if (hasEnded) {
            return;
        }
        mayRun.release();
        try {
            for (int waiting = 0; !hasYielded.tryAcquire(1, TimeUnit.SECONDS); ) {
                waiting = thread.getState() == Thread.State.RUNNABLE ? 0 : waiting + 1;
                if (waiting == WAITING_SECONDS_MAX) {
                    throw blocked();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a client was running", e);
        }
        if (hasEnded) {
            onEnd.accept(isAborted ? null : failure);
        }
    }

    private IllegalStateException blocked() {
        hasEnded = true;
        IllegalStateException e = new IllegalStateException("a client waits for something that is not simulated: it"
                + " may only call the service, join the future of one call, or use turn.sleep");
        e.setStackTrace(thread.getStackTrace());
        return e;
    }
}
