package dev.seaworthy.node;

import dev.seaworthy.engine.host.Replica;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Inputs that other threads leave for the loop. The producers bound its memory: the number of pending requests is
 * limited, the disk only answers what it was asked, and {@link #addFrame} reports when enough frames are waiting.
 */
final class Inbox {
    private final long frameBytesMax;
    private final Executor announcer;
    private final Object lock = new Object();
    private Runnable arrived = () -> {};
    private List<Consumer<Replica>> inputs = new ArrayList<>();
    private long frameBytes;
    private boolean frozen;
    /** Whether the loop has been notified and has not taken the inputs yet. */
    private boolean told;

    private boolean closed;

    /**
     * @param frameBytesMax how many bytes of frames may wait before the network should stop reading
     * @param announcer runs the notifications of the loop about requests
     */
    Inbox(long frameBytesMax, Executor announcer) {
        this.frameBytesMax = frameBytesMax;
        this.announcer = announcer;
    }

    /**
     * Sets the listener, which is called whenever an input arrives in an empty inbox, and at once if inputs are
     * waiting.
     */
    void onArrival(Runnable listener) {
        synchronized (lock) {
            arrived = listener;
            told = false;
            if (inputs.isEmpty()) {
                return;
            }
            told = true;
        }
        listener.run();
    }

    /** @return false if the loop has ended and the input was not accepted */
    boolean add(Consumer<Replica> input) {
        Runnable tell;
        synchronized (lock) {
            if (closed) {
                return false;
            }
            inputs.add(input);
            tell = listenerToTell();
        }
        tell(tell);
        return true;
    }

    /**
     * Adds a user's request. The announcer notifies the loop, which may find the request earlier by itself.
     *
     * @return false if the loop has ended and the request was not accepted
     */
    boolean addRequest(Consumer<Replica> request) {
        synchronized (lock) {
            if (closed) {
                return false;
            }
            inputs.add(request);
            if (told) {
                return true;
            }
        }
        // Each request is announced separately: another thread's announcement may be waiting behind its current work.
        try {
            announcer.execute(this::announce);
        } catch (RejectedExecutionException e) {
            announce();
        }
        return true;
    }

    private void announce() {
        Runnable tell;
        synchronized (lock) {
            tell = inputs.isEmpty() ? null : listenerToTell();
        }
        tell(tell);
    }

    /** @return false if enough frames are waiting; the caller is notified when they have been taken */
    boolean addFrame(ByteBuffer frame, Consumer<ByteBuffer> receiver) {
        Runnable tell;
        boolean room;
        synchronized (lock) {
            if (closed) {
                return true;
            }
            inputs.add(replica -> receiver.accept(frame));
            frameBytes += frame.remaining();
            frozen |= frameBytes > frameBytesMax;
            room = !frozen;
            tell = listenerToTell();
        }
        tell(tell);
        return room;
    }

    /**
     * Returns the listener to call after releasing the lock, or null if the loop has been notified already. Requires
     * the lock.
     */
    private Runnable listenerToTell() {
        if (told) {
            return null;
        }
        told = true;
        return arrived;
    }

    private static void tell(Runnable listener) {
        if (listener != null) {
            listener.run();
        }
    }

    /**
     * Takes all inputs.
     *
     * @param empty an empty list, which collects the inputs from now on
     * @param thawed called if {@link #addFrame} has reported too many frames since the last call
     * @return the inputs, in order of arrival
     */
    List<Consumer<Replica>> take(List<Consumer<Replica>> empty, Runnable thawed) {
        boolean thaws;
        List<Consumer<Replica>> all;
        synchronized (lock) {
            all = inputs;
            inputs = empty;
            told = false;
            frameBytes = 0;
            thaws = frozen;
            frozen = false;
        }
        if (thaws) {
            thawed.run();
        }
        return all;
    }

    /** Called when the loop has ended: discards the remaining inputs and accepts no more. */
    void close() {
        synchronized (lock) {
            closed = true;
            inputs = new ArrayList<>();
        }
    }
}
