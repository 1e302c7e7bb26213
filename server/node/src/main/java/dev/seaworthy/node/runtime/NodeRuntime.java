package dev.seaworthy.node.runtime;

import dev.seaworthy.engine.host.ShutdownSequence;
import dev.seaworthy.engine.host.ShutdownSequence.Phase;
import dev.seaworthy.node.transport.PeerNetwork;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Starts and stops the loop of a node or a host, and owns its inbox and its callbacks. Thread-safe once {@link #start}
 * has returned.
 *
 * @param <T> what the loop runs: one replica, or a host of many
 */
public final class NodeRuntime<T> {
    /**
     * The settings of a runtime.
     *
     * @param kind "node" or "host", for the log
     * @param callbacks completes futures and calls listeners; null for a thread of this runtime
     * @param closeTimeout how long {@link #close} waits: half for pending requests, half for leadership transfers
     */
    public record Options(Logger log, String kind, long nodeId, Executor callbacks, Duration closeTimeout) {}

    /**
     * The steps of a stop that depend on the target, in the order of their calls. The first two are called only by
     * {@link #close}. The others are called however the loop has ended, on a thread of their own, and again after an
     * {@link OutOfMemoryError}.
     */
    public interface Shutdown<T> {
        /** Accepts no more proposals, and waits until none is pending or the time is over. */
        void awaitRequests(long nanos) throws InterruptedException;

        /** Gives up every leadership that can be transferred, and then calls back. Called on the loop's thread. */
        void transferLeadership(T target, Runnable done);

        /** Closes the inbox, and gives every pending request its outcome. */
        void endRequests();

        /** Called when all callbacks have begun and the network is closed. */
        void closeStorage();
    }

    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Options options;
    private final Inbox<T> inbox;
    private final CallbackExecutor callbacks;
    private final AtomicBoolean closing = new AtomicBoolean();
    private final AtomicBoolean stopping = new AtomicBoolean();

    /** Null if the user has given an executor. Has no thread before its first task. */
    private final ExecutorService ownCallbacks;

    // Set by start.
    private volatile MainLoop<T> loop;
    private volatile Shutdown<T> shutdown;

    /** Creates a runtime that holds no thread yet. */
    public NodeRuntime(Options options, Inbox<T> inbox) {
        this.options = options;
        this.inbox = inbox;
        ownCallbacks = options.callbacks() == null
                ? Executors.newSingleThreadExecutor(DaemonThreads.factory("seaworthy-callbacks-" + options.nodeId()))
                : null;
        callbacks = new CallbackExecutor(ownCallbacks == null ? options.callbacks() : ownCallbacks);
    }

    /** Runs users' code. */
    public CallbackExecutor callbacks() {
        return callbacks;
    }

    /** Starts the loop on the transport's thread. Unless this throws, the runtime closes the transport at its end. */
    public void start(PeerNetwork transport, MainLoop.Driver<T> driver, Shutdown<T> steps) {
        shutdown = steps;
        loop = new MainLoop<>(
                new MainLoop.Parts<>("seaworthy-end-" + options.nodeId(), transport.thread(), driver, inbox, callbacks),
                transport::resume,
                () -> onLoopEnded(transport));
        loop.start();
    }

    /** Whether it has begun to stop. */
    public boolean isClosing() {
        return closing.get();
    }

    /**
     * Stops in an orderly way, or at once if the calling thread is interrupted meanwhile. Returns when it has stopped.
     *
     * @throws IllegalStateException if it is called on the loop's thread
     */
    public void close(ServerDrain server) {
        stop(server, options.closeTimeout().toNanos());
    }

    /** Like {@link #close}, but waits for no request and transfers no leadership. */
    public void stopNow() {
        stop(ServerDrain.NONE, 0);
    }

    private void stop(ServerDrain server, long timeoutNanos) {
        if (loop.isCurrentThread()) {
            throw new IllegalStateException("the replica's own thread cannot wait for its end");
        }
        // An interrupt from before does not concern the orderly part.
        boolean interrupted = Thread.interrupted();
        boolean first = stopping.compareAndSet(false, true);
        try {
            if (first) {
                interrupted |= drain(server, timeoutNanos);
            }
        } finally {
            if (first || timeoutNanos == 0) {
                closing.set(true);
                loop.stop();
            }
        }
        loop.join();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether it was interrupted. That ends the server's waits if it comes during these, and otherwise all. */
    private boolean drain(ServerDrain server, long timeoutNanos) {
        ShutdownSequence sequence = new ShutdownSequence(System.nanoTime(), CALL_NANOS, timeoutNanos);
        boolean interrupted = false;
        // If it is closing already, the loop has ended by itself, or another thread has stopped it.
        while (sequence.phase() != Phase.STOP
                && (sequence.phase() != Phase.PROPOSALS || closing.compareAndSet(false, true))) {
            long nanos = sequence.deadlineNanos() - System.nanoTime();
            try {
                switch (sequence.phase()) {
                    case CALLS -> server.awaitCalls(nanos);
                    case FORWARDED_WRITES -> server.awaitForwardedWrites(interrupted ? 0 : nanos);
                    case PROPOSALS -> shutdown.awaitRequests(nanos);
                    default -> transferLeadership(nanos);
                }
            } catch (InterruptedException e) {
                interrupted = true;
                if (closing.get()) {
                    break;
                }
            }
            sequence.advance(sequence.phase(), System.nanoTime());
        }
        return interrupted;
    }

    private void transferLeadership(long timeoutNanos) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        boolean accepted = inbox.add(target -> shutdown.transferLeadership(target, done::countDown));
        if (accepted && !done.await(timeoutNanos, TimeUnit.NANOSECONDS)) {
            options.log()
                    .warn("{} {} stops as leader: the leadership transfer timed out", options.kind(), options.nodeId());
        }
    }

    private void onLoopEnded(PeerNetwork transport) {
        closing.set(true);
        shutdown.endRequests();
        callbacks.finish();
        runShutdownStep("close the network", transport::close);
        runShutdownStep("close the disk", shutdown::closeStorage);
        if (ownCallbacks != null) {
            ownCallbacks.shutdown();
        }
        runShutdownStep("log that", () -> options.log().info("{} {} has stopped", options.kind(), options.nodeId()));
    }

    /**
     * Runs a step whose failure must not prevent the following ones, and logs that failure if logging still works.
     *
     * @param what completes "could not"
     */
    public void runShutdownStep(String what, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error e) {
            try {
                options.log().error("{} {} stops and could not {}", options.kind(), options.nodeId(), what, e);
            } catch (RuntimeException | Error logFailed) {
                // There is no other place to report it.
            }
        }
    }
}
