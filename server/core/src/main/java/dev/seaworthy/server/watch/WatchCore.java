package dev.seaworthy.server.watch;

import dev.seaworthy.server.api.Credentials;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Serves all watch streams of a member. Deterministic and not thread-safe.
 *
 * <p>Events carry the time in nanoseconds, which is not negative and never decreases. After each event, the caller
 * arranges a call of {@link #onTime} at {@link #nextDeadlineNanos}. That deadline is due at once while streams wait for
 * their turn, so that the caller can deliver other events between two rounds.
 *
 * <p>Events for a stream that is not open are ignored, because they may cross its end.
 */
public final class WatchCore {
    /** The deadline of a core that has nothing to do until its next event. */
    public static final long NEVER = Long.MAX_VALUE;

    private final WatchLimits limits;
    private final StoreFollower store;
    private final WatchBudget budget;
    private final Map<WatchStream, FlowControlledWatchSession> sessions = new LinkedHashMap<>();
    /** The streams that have ended with unread events. */
    private final Map<WatchStream, FlowControlledWatchSession> draining = new LinkedHashMap<>();
    /** The streams that wait for their turn, in order. */
    private final Set<FlowControlledWatchSession> scheduled = new LinkedHashSet<>();
    /** When each exhausted stream is completed, earliest first. */
    private final Map<FlowControlledWatchSession, Long> lingering = new LinkedHashMap<>();

    private long progressDueNanos = NEVER;

    /** Creates a core without streams. */
    public WatchCore(StoreFeed feed, WatchLimits limits, WatchBufferLimits buffers) {
        this.limits = limits;
        budget = new WatchBudget(limits, buffers, scheduled::add);
        store = new StoreFollower(feed, limits.buffer(), () -> scheduled.addAll(sessions.values()));
    }

    /**
     * Starts to serve an admitted stream, and asks it for its first request.
     *
     * @throws IllegalStateException if the stream is open already
     */
    public void open(WatchStream stream, Credentials.Verified caller) {
        if (sessions.putIfAbsent(
                        stream, new FlowControlledWatchSession(stream, caller, store, limits, budget, scheduled::add))
                != null) {
            throw new IllegalStateException("the watch stream is open already");
        }
        stream.readNext();
    }

    /**
     * Removes the watches of a stream; the caller reports the cause. Its unread events count until
     * {@link #removeStream}, and the core may still {@linkplain WatchStream#abort abort} it for them.
     */
    public void endStream(WatchStream stream) {
        FlowControlledWatchSession session = sessions.remove(stream);
        if (session != null) {
            session.removeAll();
            scheduled.remove(session);
            lingering.remove(session);
            if (budget.end(session)) {
                draining.put(stream, session);
            }
        }
    }

    /** Ends a stream of which the transport holds nothing more. The core does not call it again. */
    public void removeStream(WatchStream stream) {
        endStream(stream);
        FlowControlledWatchSession session = draining.remove(stream);
        if (session != null) {
            budget.remove(session);
        }
    }

    /** Handles the request that {@link WatchStream#readNext} has allowed. */
    public void onCommand(long nowNanos, WatchStream stream, WatchCommand command) {
        FlowControlledWatchSession session = sessions.get(stream);
        if (session == null) {
            return;
        }
        boolean first = store.size() == 0;
        session.handle(command);
        if (first) {
            progressDueNanos = nowNanos + limits.progressIntervalNanos();
        }
        serve(nowNanos, session);
    }

    /** The client sends no more requests. As in etcd, its watches continue. */
    public void onHalfClose(long nowNanos, WatchStream stream) {
        FlowControlledWatchSession session = sessions.get(stream);
        if (session != null) {
            session.halfClose();
            lingerIfExhausted(nowNanos, session);
        }
    }

    /** The stream may have credit again. Spurious calls are harmless. */
    public void onCredit(long nowNanos, WatchStream stream) {
        FlowControlledWatchSession session = sessions.get(stream);
        if (session != null) {
            serve(nowNanos, session);
        }
    }

    /** The feed has new states; see {@link ViewQueue#offer}. Spurious calls are harmless. */
    public void onStoreChanged(long nowNanos) {
        store.catchUp();
        serveRound(nowNanos);
    }

    /** Does what is due. Spurious calls are harmless. */
    public void onTime(long nowNanos) {
        serveRound(nowNanos);
        if (progressDeadline() <= nowNanos) {
            progressDueNanos = nowNanos + limits.progressIntervalNanos();
            sessions.values().forEach(FlowControlledWatchSession::notifyProgress);
        }
        while (lingerDeadline() <= nowNanos) {
            WatchStream stream = lingering.keySet().iterator().next().stream();
            endStream(stream);
            stream.complete();
        }
        while (budget.stallDeadlineNanos() <= nowNanos) {
            FlowControlledWatchSession session = budget.firstToStall();
            if (!draining.containsKey(session.stream()) && session.stream().hasCredit()) {
                serve(nowNanos, session);
            } else {
                removeStream(session.stream());
                session.stream().abort();
            }
        }
    }

    /** When {@link #onTime} is due: 0 if at once, or {@link #NEVER}. */
    public long nextDeadlineNanos() {
        return scheduled.isEmpty()
                ? Math.min(Math.min(progressDeadline(), lingerDeadline()), budget.stallDeadlineNanos())
                : 0;
    }

    /** The number of open streams. */
    public int streams() {
        return sessions.size();
    }

    /** The number of watches on all streams. */
    public int watches() {
        return store.size();
    }

    /** How much of {@link WatchBufferLimits#bytesMax} is in use. */
    public long bufferedBytes() {
        return budget.usedBytes();
    }

    /** Whether the core holds no stream, watch, memory or deadline. This must be so when all streams have ended. */
    public boolean isIdle() {
        return streams() == 0 && watches() == 0 && bufferedBytes() == 0 && nextDeadlineNanos() == NEVER;
    }

    /** Gives one turn to each stream that waits for one. A stream that needs another queues behind the rest. */
    private void serveRound(long nowNanos) {
        for (int turns = scheduled.size(); turns > 0; turns--) {
            serve(nowNanos, scheduled.iterator().next());
        }
    }

    private void serve(long nowNanos, FlowControlledWatchSession session) {
        scheduled.remove(session);
        session.serve(nowNanos);
        lingerIfExhausted(nowNanos, session);
    }

    private void lingerIfExhausted(long nowNanos, FlowControlledWatchSession session) {
        if (session.isExhausted()) {
            lingering.putIfAbsent(session, nowNanos + limits.lingerNanos());
        }
    }

    private long progressDeadline() {
        return store.size() == 0 ? NEVER : progressDueNanos;
    }

    private long lingerDeadline() {
        return lingering.isEmpty() ? NEVER : lingering.values().iterator().next();
    }
}
