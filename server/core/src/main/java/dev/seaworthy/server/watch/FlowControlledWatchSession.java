package dev.seaworthy.server.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.WatcherRegistry;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.watch.WatchReply.Reason;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The watches of one stream. Serves them round-robin, one batch each, while the stream has credit.
 *
 * <p>A batch from the history can have any size. What cannot be sent of it yet is put back and read again later, so a
 * slow client keeps neither events nor an old state in memory.
 */
final class FlowControlledWatchSession {
    private final WatchStream stream;
    private final Credentials.Verified caller;
    private final StoreFollower store;
    private final WatchLimits limits;
    private final WatchBudget budget;
    private final Consumer<FlowControlledWatchSession> scheduleTurn;
    private final TreeMap<Long, ActiveWatch> watches = new TreeMap<>();
    /** The watches that may have something to send, in the order of their turns. */
    private final ArrayDeque<ActiveWatch> ready = new ArrayDeque<>();

    private long nextId;
    private long sentBytes;
    private boolean progressRequested;
    /** Whether a request has been handled and the next one has not been asked for. */
    private boolean readPending;

    private boolean halfClosed;

    /**
     * Whether the last reply was a fragment, of the first ready watch. etcd's client loses it if another reply follows.
     */
    private boolean inFragments;

    /** How many events of that watch's next revision have been sent. */
    private int sentOfRevision;

    /** The request that waits for the last fragment, or null. */
    private WatchCommand deferred;

    private static final class ActiveWatch {
        private final WatchCommand.Options options;
        private long id;
        private Watcher watcher;
        /** Whether events were sent in the current progress interval. */
        private boolean sentEvents;

        ActiveWatch(WatchCommand.Options options) {
            this.options = options;
        }
    }

    /** @param scheduleTurn arranges a later call of {@link #serve} */
    FlowControlledWatchSession(
            WatchStream stream,
            Credentials.Verified caller,
            StoreFollower store,
            WatchLimits limits,
            WatchBudget budget,
            Consumer<FlowControlledWatchSession> scheduleTurn) {
        this.stream = stream;
        this.caller = caller;
        this.store = store;
        this.limits = limits;
        this.budget = budget;
        this.scheduleTurn = scheduleTurn;
    }

    WatchStream stream() {
        return stream;
    }

    /** The size of all its events so far. While the stream has credit, they have left. */
    long sentBytes() {
        return sentBytes;
    }

    /** Handles a request. A call of {@link #serve} must follow. */
    void handle(WatchCommand command) {
        if (inFragments) {
            deferred = command;
            return;
        }
        if (command instanceof WatchCommand.Create create) {
            create(create);
        } else if (command instanceof WatchCommand.Cancel cancel) {
            cancel(cancel.watchId());
        } else if (command instanceof WatchCommand.RequestProgress) {
            store.catchUp();
            progressRequested = true;
        }
        readPending = true;
    }

    private void create(WatchCommand.Create create) {
        Reason objection = validate(create);
        if (objection != null) {
            stream.send(new WatchReply.Rejected(store.revision(), objection));
            return;
        }
        WatchCommand.Options options = create.options();
        ActiveWatch watch = new ActiveWatch(options);
        Watch filter = new Watch(create.keys(), create.startRevision(), options.puts(), options.deletes());
        watch.watcher = store.add(filter, caller.user(), () -> onReady(watch));
        if (store.watchers().isDenied(watch.watcher)) {
            store.remove(watch.watcher);
            stream.send(new WatchReply.Rejected(store.revision(), denial()));
            return;
        }
        watch.id = create.watchId() != 0 ? create.watchId() : unusedId();
        watches.put(watch.id, watch);
        if (watch.watcher.hasMore()) {
            ready.add(watch);
        }
        stream.send(new WatchReply.Created(watch.id, store.revision()));
    }

    /** Returns null if the request is valid. */
    private Reason validate(WatchCommand.Create create) {
        KeyRange keys = create.keys();
        if (caller.invalidToken()) {
            return Reason.INVALID_TOKEN;
        } else if (create.startRevision() < 0) {
            return Reason.NEGATIVE_REVISION;
        } else if (!keys.contains(keys.first())) {
            return Reason.EMPTY_RANGE;
        }
        return create.watchId() != 0 && watches.containsKey(create.watchId()) ? Reason.DUPLICATE_ID : null;
    }

    private Reason denial() {
        return caller.user() == null ? Reason.NOT_AUTHENTICATED : Reason.PERMISSION_DENIED;
    }

    private long unusedId() {
        while (watches.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void cancel(long watchId) {
        ActiveWatch watch = watches.get(watchId);
        if (watch != null) {
            ready.remove(watch);
            remove(watch);
            stream.send(new WatchReply.Cancelled(watchId, store.revision()));
        }
    }

    private void remove(ActiveWatch watch) {
        watches.remove(watch.id);
        store.remove(watch.watcher);
    }

    private void onReady(ActiveWatch watch) {
        // If other watches are ready, the stream is scheduled already or waits for credit.
        if (ready.isEmpty()) {
            scheduleTurn.accept(this);
        }
        ready.add(watch);
    }

    /** Takes one turn: sends until nothing is left, the credit is used up, or other streams are due. */
    void serve(long nowNanos) {
        for (int batches = 0; stream.hasCredit(); batches++) {
            budget.release(this);
            // Read even if the events never end: the next request may cancel their watch.
            if (readPending) {
                readPending = false;
                stream.readNext();
            }
            if (ready.isEmpty()) {
                answerProgressRequest();
                break;
            }
            if (store.isUnloaded()) {
                break;
            }
            if (batches == limits.turnBatchesMax()) {
                scheduleTurn.accept(this);
                break;
            }
            if (!serve(ready.remove())) {
                break;
            }
            if (deferred != null && !inFragments) {
                WatchCommand command = deferred;
                deferred = null;
                handle(command);
            }
        }
        stream.flush();
        budget.endTurn(this, nowNanos);
    }

    /** Returns false if the watch has to wait for the budget. */
    private boolean serve(ActiveWatch watch) {
        WatcherRegistry watchers = store.watchers();
        long compactRevision = watchers.compacted(watch.watcher);
        if (watchers.isDenied(watch.watcher)) {
            end(watch, new WatchReply.Denied(watch.id, store.revision(), denial()));
        } else if (compactRevision != 0) {
            end(watch, new WatchReply.Compacted(watch.id, store.revision(), compactRevision));
        } else {
            return sendBatch(watch);
        }
        return true;
    }

    private void end(ActiveWatch watch, WatchReply last) {
        inFragments = false;
        sentOfRevision = 0;
        remove(watch);
        stream.send(last);
    }

    private boolean sendBatch(ActiveWatch watch) {
        boolean fromHistory = watch.watcher.isBehind();
        // The client holds all fragments until the last one, so no further revision is added to them.
        List<Event> events = store.watchers().pollEvents(watch.watcher, inFragments ? 1 : budget.batchBytes());
        long largeBytes = limits.largeResponseBytes();
        long bytes = EventFragmenter.size(events, watch.options.previous(), largeBytes);
        // Fragments need not wait for the pool of large responses, which a slow client may hold for minutes.
        boolean admitsEach = watch.options.fragments() && bytes > largeBytes;
        if (!events.isEmpty() && !admitsEach && !budget.admits(this, bytes)) {
            watch.watcher.putBack(events, fromHistory);
            ready.addFirst(watch);
            return false;
        }
        if (watch.options.fragments()) {
            return sendFragments(watch, events, fromHistory, admitsEach);
        } else if (bytes > largeBytes) {
            sendLarge(watch, events);
            return true;
        } else if (!events.isEmpty()) {
            send(watch, reply(watch, events), bytes);
        }
        requeue(watch);
        return true;
    }

    /** Returns false if a fragment has to wait for the budget. */
    private boolean sendFragments(ActiveWatch watch, List<Event> events, boolean fromHistory, boolean admitsEach) {
        int start = sentOfRevision;
        sentOfRevision = 0;
        while (start < events.size()) {
            int end = EventFragmenter.endOfPart(events, start, watch.options.previous(), limits.fragmentBytes());
            List<Event> fragment = events.subList(start, end);
            long bytes = EventFragmenter.size(fragment, watch.options.previous(), Long.MAX_VALUE);
            boolean lacksCredit = (fromHistory || admitsEach) && !stream.hasCredit();
            if (lacksCredit || admitsEach && !budget.admits(this, bytes)) {
                sentOfRevision = EventFragmenter.offsetInRevision(events, start);
                watch.watcher.putBack(events.subList(start - sentOfRevision, events.size()), fromHistory);
                ready.addFirst(watch);
                return lacksCredit;
            }
            inFragments = end < events.size();
            send(watch, reply(watch, fragment), bytes);
            start = end;
        }
        requeue(watch);
        return true;
    }

    private void sendLarge(ActiveWatch watch, List<Event> events) {
        long bytes = EventFragmenter.size(events, watch.options.previous(), Long.MAX_VALUE);
        WatchReply.Events reply = reply(watch, events);
        if (stream.canCarry(reply, bytes)) {
            send(watch, reply, bytes);
            requeue(watch);
        } else {
            // Clients recover from a compaction by reading the keys again.
            long next = events.get(events.size() - 1).revision() + 1;
            end(watch, new WatchReply.Compacted(watch.id, store.revision(), next));
        }
    }

    private WatchReply.Events reply(ActiveWatch watch, List<Event> events) {
        return new WatchReply.Events(watch.id, store.revision(), events, watch.options.previous(), inFragments);
    }

    private void send(ActiveWatch watch, WatchReply.Events reply, long bytes) {
        watch.sentEvents = true;
        sentBytes += bytes;
        budget.onSent(bytes);
        stream.send(reply);
    }

    private void requeue(ActiveWatch watch) {
        if (watch.watcher.hasMore()) {
            ready.add(watch);
        }
    }

    private void answerProgressRequest() {
        if (progressRequested) {
            progressRequested = false;
            if (watches.values().stream().noneMatch(this::startsInFuture)) {
                stream.send(new WatchReply.Progress(WatchReply.NO_WATCH, store.revision()));
            }
        }
    }

    /** Notifies the watches that ask for it and were idle since the last call. */
    void notifyProgress() {
        for (ActiveWatch watch : watches.values()) {
            boolean idle = !inFragments && !watch.sentEvents && !watch.watcher.hasMore();
            if (watch.options.progress() && idle && !startsInFuture(watch) && stream.hasCredit()) {
                stream.send(new WatchReply.Progress(watch.id, store.revision()));
            }
            watch.sentEvents = false;
        }
        stream.flush();
    }

    /** A client resumes after the revision of a progress notification, so such a watch would get events twice. */
    private boolean startsInFuture(ActiveWatch watch) {
        return watch.watcher.watch().from() > store.revision() + 1;
    }

    void halfClose() {
        halfClosed = true;
    }

    /** Whether there is no watch, and the client can add none. */
    boolean isExhausted() {
        return halfClosed && watches.isEmpty();
    }

    void removeAll() {
        watches.values().forEach(watch -> store.remove(watch.watcher));
        watches.clear();
        ready.clear();
    }
}
