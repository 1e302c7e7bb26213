package dev.seaworthy.node.runtime;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Inputs that other threads leave for the loop. The producers bound its memory: the number of pending requests is
 * limited, the disk only answers what it was asked, and {@link #addFrame} reports when enough frames are waiting.
 *
 * @param <T> what the loop passes to the inputs
 */
public final class Inbox<T> {
    private final long frameBytesMax;
    private final Executor announcer;
    private final Object lock = new Object();
    private Runnable arrived = () -> {};
    private List<Consumer<T>> inputs = new ArrayList<>();
    private long frameBytes;
    private boolean frozen;
    /** Whether the loop has been notified and has not taken the inputs yet. */
    private boolean notified;

    private boolean closed;

    /**
     * Creates an empty inbox.
     *
     * @param frameBytesMax how many bytes of frames may wait before the network should stop reading
     * @param announcer runs the notifications of the loop about requests
     */
    public Inbox(long frameBytesMax, Executor announcer) {
        this.frameBytesMax = frameBytesMax;
        this.announcer = announcer;
    }

    /**
     * Sets the listener, which is called whenever an input arrives in an empty inbox, and at once if inputs are
     * waiting.
     */
    public void onArrival(Runnable listener) {
        synchronized (lock) {
            arrived = listener;
            notified = false;
            if (inputs.isEmpty()) {
                return;
            }
            notified = true;
        }
        listener.run();
    }

    /** Adds an input. Returns false instead if the loop has ended. */
    public boolean add(Consumer<T> input) {
        Runnable notification;
        synchronized (lock) {
            if (closed) {
                return false;
            }
            inputs.add(input);
            notification = listenerToNotify();
        }
        notifyListener(notification);
        return true;
    }

    /**
     * Adds a user's request. The announcer notifies the loop, which may find the request earlier by itself.
     *
     * @return false if the loop has ended and the request was not accepted
     */
    public boolean addRequest(Consumer<T> request) {
        synchronized (lock) {
            if (closed) {
                return false;
            }
            inputs.add(request);
            if (notified) {
                return true;
            }
        }
        // Each request is announced separately: another thread's announcement may be waiting behind its current work.
        try {
            announcer.execute(this::notifyIfNonEmpty);
        } catch (RejectedExecutionException e) {
            notifyIfNonEmpty();
        }
        return true;
    }

    private void notifyIfNonEmpty() {
        Runnable notification;
        synchronized (lock) {
            notification = inputs.isEmpty() ? null : listenerToNotify();
        }
        notifyListener(notification);
    }

    /** Adds a frame. Returns false if enough are waiting; the caller is notified when they have been taken. */
    public boolean addFrame(ByteBuffer frame, Consumer<ByteBuffer> receiver) {
        Runnable notification;
        boolean hasCapacity;
        synchronized (lock) {
            if (closed) {
                return true;
            }
            inputs.add(target -> receiver.accept(frame));
            frameBytes += frame.remaining();
            frozen |= frameBytes > frameBytesMax;
            hasCapacity = !frozen;
            notification = listenerToNotify();
        }
        notifyListener(notification);
        return hasCapacity;
    }

    /**
     * Returns the listener to call after releasing the lock, or null if the loop has been notified already. Requires
     * the lock.
     */
    private Runnable listenerToNotify() {
        if (notified) {
            return null;
        }
        notified = true;
        return arrived;
    }

    private static void notifyListener(Runnable listener) {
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
    public List<Consumer<T>> drain(List<Consumer<T>> empty, Runnable thawed) {
        boolean thaws;
        List<Consumer<T>> all;
        synchronized (lock) {
            all = inputs;
            inputs = empty;
            notified = false;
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
    public void close() {
        synchronized (lock) {
            closed = true;
            inputs = new ArrayList<>();
        }
    }
}
