package dev.seaworthy.service;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.Watchers;
import io.grpc.Context;
import io.grpc.Status;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Follows this member's store for everyone who watches it, on a thread of its own: neither the replica nor other
 * requests ever wait for a watcher that is slow or far behind. What is said to be for that thread must only be called
 * by work passed to {@link #execute}; the rest is thread-safe.
 */
final class Watching {
    private static final int CONVERTED_MAX = 16;

    private final int fragmentBytes;
    private final Executor thread;
    private final AtomicBoolean called = new AtomicBoolean();
    /** The last states before compactions and changes of permissions, which watchers have to see. */
    private final Queue<StoreView> turned = new ConcurrentLinkedQueue<>();

    /** The latest state. Set after the queue, so that whoever has seen it finds the states before its compactions. */
    private volatile StoreView store;

    private volatile boolean watched;
    /** Null if there are none, so that no old state is kept in memory. */
    private Watchers watchers;

    /** Who waits for the next event. */
    private final Map<Watcher, Waiter> waiting = new LinkedHashMap<>();

    private record Waiter(CompletableFuture<Void> happened, Context call) {}

    private boolean stopped;

    /** Events that were sent lately, by revision: with many watches of one key, the same ones are sent next. */
    private final Converted[] converted = new Converted[CONVERTED_MAX];

    private record Converted(Event event, boolean previous, dev.seaworthy.etcd.mvccpb.Event message) {}

    /**
     * @param store the state before the first call of {@link #moved}
     * @param thread runs work one after another
     */
    Watching(StoreView store, Executor thread, int fragmentBytes) {
        this.fragmentBytes = fragmentBytes;
        this.store = store;
        this.thread = thread;
    }

    /** Called by the replica's thread after each command. */
    void moved(StoreView before, StoreView now) {
        boolean turns = before.eventsSince() != now.eventsSince() || before.auth() != now.auth();
        if (watched && turns) {
            turned.add(before);
        }
        store = now;
        if (watched && (turns || before.revision() != now.revision()) && !called.getAndSet(true)) {
            execute(this::follow);
        }
    }

    /** Runs work on the watchers' thread; never if the member stops. */
    void execute(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException stopping) {
            // Every stream ends with the server.
        }
    }

    /** Notes everything that has happened so far, for the watchers' thread. */
    void follow() {
        called.set(false);
        StoreView now = store;
        if (watchers == null) {
            turned.clear();
            return;
        }
        for (StoreView before = turned.poll(); before != null; before = turned.poll()) {
            watchers.advance(before);
        }
        watchers.advance(now);
    }

    /**
     * Adds a watcher, for the watchers' thread.
     *
     * @param by who watches; null if nobody has said
     * @param awakened called on this thread when the watcher had nothing to take, and now has
     */
    Watcher add(Watch watch, Identity by, Runnable awakened) {
        watched = true;
        if (watchers == null) {
            watchers = new Watchers(store);
        } else {
            follow();
        }
        return watchers.add(watch, by, awakened);
    }

    /** Removes a watcher, for the watchers' thread. */
    void remove(Watcher watcher) {
        if (watchers == null) {
            return;
        }
        watchers.remove(watcher);
        if (watchers.size() == 0) {
            watched = false;
            watchers = null;
            Arrays.fill(converted, null);
            turned.clear();
        }
    }

    /**
     * Completes when the next event happens, or when it can no longer be told whether it has, also to this user. May be
     * called by any thread; completes on the watchers' thread.
     *
     * @param call ends the waiting when it is cancelled
     */
    CompletableFuture<Void> next(Watch watch, Context call) {
        CompletableFuture<Void> happened = new CompletableFuture<>();
        Context.CancellationListener gone =
                cancelled -> happened.completeExceptionally(Status.CANCELLED.asRuntimeException());
        call.addListener(gone, Runnable::run);
        execute(() -> {
            if (stopped) {
                happened.completeExceptionally(EtcdErrors.STOPPED.asRuntimeException());
                return;
            }
            AtomicReference<Watcher> watcher = new AtomicReference<>();
            Runnable look = () -> {
                while (watcher.get().hasMore() && !happened.isDone()) {
                    if (isDenied(watcher.get())
                            || compacted(watcher.get()) != 0
                            || !take(watcher.get(), 1).isEmpty()) {
                        happened.complete(null);
                    }
                }
            };
            watcher.set(add(watch, Callers.of(call), () -> execute(look)));
            waiting.put(watcher.get(), new Waiter(happened, call));
            CompletableFuture<Void> unused = happened.whenComplete((done, failure) -> {
                call.removeListener(gone);
                execute(() -> {
                    waiting.remove(watcher.get());
                    remove(watcher.get());
                });
            });
            look.run();
        });
        return happened;
    }

    /**
     * Ends all waiting, now and from now on, because the member stops. Otherwise its clients' calls would be cancelled,
     * which many take for the end and not for a reason to ask another member. For the watchers' thread.
     */
    void stop() {
        stopped = true;
        List.copyOf(waiting.values())
                .forEach(it -> it.happened.completeExceptionally(EtcdErrors.STOPPED.asRuntimeException()));
    }

    /** Ends the waiting of calls that require a leader, so that they ask another member. For the watchers' thread. */
    void lostLeader() {
        List.copyOf(waiting.values()).stream()
                .filter(it -> CallMarks.requiresLeader(it.call))
                .forEach(it -> it.happened.completeExceptionally(EtcdErrors.NO_LEADER.asRuntimeException()));
    }

    /** Whether {@link #stop} was called, for the watchers' thread. */
    boolean isStopped() {
        return stopped;
    }

    /** Number of watches, for the watchers' thread. */
    int watches() {
        return watchers == null ? 0 : watchers.size();
    }

    /** The size from which a response is split, for watches that ask for fragments. */
    int fragmentBytes() {
        return fragmentBytes;
    }

    /** Takes a watcher's next events; see {@link Watchers#take}. For the watchers' thread. */
    List<Event> take(Watcher watcher, long bytesMax) {
        return watchers.take(watcher, bytesMax);
    }

    /**
     * Converts an event for clients; for the watchers' thread.
     *
     * @param previous whether to include the pair before the event
     */
    @SuppressWarnings("ReferenceEquality") // records of arrays: equal ones need not be the same event
    dev.seaworthy.etcd.mvccpb.Event message(Event event, boolean previous) {
        int slot = (int) (event.revision() % CONVERTED_MAX);
        Converted known = converted[slot];
        if (known == null || known.event != event || known.previous != previous) {
            known = new Converted(event, previous, ToEtcd.event(event, previous));
            converted[slot] = known;
        }
        return known.message;
    }

    /** Whether a watcher's user may not see the keys; see {@link Watchers#isDenied}. For the watchers' thread. */
    boolean isDenied(Watcher watcher) {
        return watchers.isDenied(watcher);
    }

    /** Where a watcher that has missed events could start; see {@link Watchers#compacted}. For the watchers' thread. */
    long compacted(Watcher watcher) {
        return watchers.compacted(watcher);
    }

    /** The revision up to which watchers have been told of events, for the watchers' thread. */
    long revision() {
        return watchers == null ? store.revision() : watchers.store().revision();
    }
}
