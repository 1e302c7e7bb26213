package dev.seaworthy.server.kv;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.ActiveCall;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.read.ReplicaRead;
import dev.seaworthy.server.state.ServerContext;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Serves {@link AwaitEvents}. Each new event is examined once, however many calls wait, and each run builds a bounded
 * number of pages.
 */
public final class EventHandler {
    /**
     * All calls get a page so often while the retained events are replaced once. Otherwise the subscriber of a quiet
     * topic could not resume at another member.
     */
    private static final int PAGES_PER_RETENTION = 4;

    private final ServerContext server;
    private final ApplicationHandler application;

    /** By topic, the calls for which there is no event before {@link #examined}. */
    private final Map<String, Set<Poll>> waiting = new TreeMap<>();

    /** The calls that have to read the events. */
    private final Set<Poll> ready = new LinkedHashSet<>();

    /** The sequence number of the first event that has not been matched with the waiting calls. */
    private long examined;

    private int eventsSinceProgress;
    private long bytesSinceProgress;

    /** Creates a handler that applies the access rules of {@code application}. */
    public EventHandler(ServerContext server, ApplicationHandler application) {
        this.server = server;
        this.application = application;
    }

    /** Waits for a page. */
    public void await(AwaitEvents request, ActiveCall<EventLog.Page> call) {
        if (application.admits(call)) {
            new Poll(request, call).start();
        }
    }

    /** Called after the replica has run. */
    public void afterRun() {
        if (waiting.isEmpty() && ready.isEmpty()) {
            return;
        }
        wakeWaiting();
        if (server.store().application().isAheadOfReplica()) {
            // The roles are older than the events.
            return;
        }
        int work = 0;
        while (!ready.isEmpty() && work < server.limits().responses().shortPairsMax()) {
            Poll poll = ready.iterator().next();
            ready.remove(poll);
            work += 1 + poll.read();
        }
        if (!ready.isEmpty()) {
            // Causes another run, in which the replica comes first.
            server.timers().scheduleAfter(1, () -> {});
        }
    }

    private void wakeWaiting() {
        EventLog log = events();
        for (; examined < log.next() && !waiting.isEmpty(); examined++) {
            EventLog.Event event = log.get(examined);
            if (event == null || countTowardsProgress(event)) {
                eventsSinceProgress = 0;
                bytesSinceProgress = 0;
                List.copyOf(waiting.keySet()).forEach(this::wake);
            } else {
                wake(event.topic());
            }
        }
        examined = log.next();
    }

    /** Returns whether all calls are due for a page. */
    private boolean countTowardsProgress(EventLog.Event event) {
        ApplicationLimits limits = server.store().application().limits();
        eventsSinceProgress++;
        bytesSinceProgress += event.footprint();
        return eventsSinceProgress >= limits.eventsMax() / PAGES_PER_RETENTION
                || bytesSinceProgress >= limits.eventBytesMax() / PAGES_PER_RETENTION;
    }

    private void wake(String topic) {
        Set<Poll> polls = waiting.get(topic);
        if (polls != null) {
            List.copyOf(polls).forEach(Poll::wake);
        }
    }

    private EventLog events() {
        return server.store().application().view().events();
    }

    /** One call. It is waiting, ready, or queued in the response budget. */
    private final class Poll {
        private final AwaitEvents request;
        private final ActiveCall<EventLog.Page> call;
        private Timers.Timer timer;

        /** The topic has no event from the requested sequence number up to this one. */
        private long from;

        private boolean woken;

        /** Whether the member has passed a barrier since the call began. */
        private boolean current;

        Poll(AwaitEvents request, ActiveCall<EventLog.Page> call) {
            this.request = request;
            this.call = call;
            from = request.from();
        }

        void start() {
            call.scope().onAbort(this::reject);
            long waitNanos = 0;
            if (from != AwaitEvents.FROM_NOW) {
                waitNanos =
                        Math.min(request.waitNanos(), server.limits().calls().timeoutNanos());
                ready.add(this);
            }
            // A member that is cut off or stuck fails the barrier, so that the subscriber moves to another one.
            timer = server.timers()
                    .scheduleAfter(waitNanos, () -> ReplicaRead.detachedBarrier(server, this::onBarrier));
        }

        private void onBarrier(Outcome<byte[]> barrier) {
            if (barrier.cause() != null) {
                reject(barrier.cause());
            } else if (from != AwaitEvents.FROM_NOW) {
                current = true;
                wake();
            } else if (application.admits(call)) {
                call.end(server.done(new EventLog.Page(List.of(), events().next())));
            }
        }

        void wake() {
            if (stopWaiting()) {
                from = Math.max(from, examined);
                woken = true;
                ready.add(this);
            }
        }

        /** Answers the call, or lets it wait. Returns the number of events read. */
        int read() {
            EventLog log = events();
            if (!application.admits(call)) {
                timer.cancel();
                return 0;
            } else if (from < log.first() || current && from > log.next()) {
                reject(from < log.first() ? Cause.EVENTS_DISCARDED : Cause.FUTURE_SEQUENCE);
                return 0;
            }
            EventLog.Page page =
                    log.read(request.topic(), from, server.limits().responses().smallBytes());
            if (current || !page.events().isEmpty() || woken && page.next() > request.from()) {
                answer(page);
            } else {
                waiting.computeIfAbsent(request.topic(), first -> new LinkedHashSet<>())
                        .add(this);
            }
            return page.events().size();
        }

        private void answer(EventLog.Page page) {
            timer.cancel();
            long bytes =
                    page.events().stream().mapToLong(EventLog.Event::footprint).sum();
            if (call.reservation().tryAcquire(bytes)) {
                call.end(server.done(page));
            } else {
                // The page is read again, because it would keep discarded events in memory.
                call.reservation().acquire(bytes, () -> ready.add(this));
            }
        }

        private void reject(Cause cause) {
            timer.cancel();
            stopWaiting();
            ready.remove(this);
            call.reject(cause);
        }

        /** Returns whether the call was waiting. */
        private boolean stopWaiting() {
            Set<Poll> polls = waiting.get(request.topic());
            boolean removed = polls != null && polls.remove(this);
            if (removed && polls.isEmpty()) {
                waiting.remove(request.topic());
            }
            return removed;
        }
    }
}
