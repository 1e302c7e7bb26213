package dev.seaworthy.server.event;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.server.api.ApplicationRequest.AwaitEvents;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.call.Timers;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The calls that wait for the events of one replica, in a member or a host. Each new event is examined once, however
 * many calls wait, and each run builds a bounded number of pages.
 */
public final class EventPolls {
    /**
     * All calls get a page so often while the retained events are replaced once. Otherwise the subscriber of a quiet
     * topic could not resume at another member.
     */
    private static final int PAGES_PER_RETENTION = 4;

    /**
     * The bounds on calls.
     *
     * @param pageBytes ends a page after the event that reaches this footprint
     * @param workPerRunMax how many pages and events one run reads
     */
    public record Limits(long waitNanosMax, long pageBytes, int workPerRunMax) {}

    /** One call, as its server has it. */
    public interface Subscriber {
        /** Whether the call may read events now. If not, it has ended. */
        boolean checkAccess();

        /** Runs the action when the replica is up to date. If that fails, the call ends. */
        void afterBarrier(Runnable action);

        /** Sets what to run if the call is cancelled, its barrier fails, or its replica stops. */
        void onAbort(Runnable action);

        /** Answers the call, or runs {@code retry} when there is memory for that. */
        void answer(EventLog.Page page, Runnable retry);

        /** @param cause {@link Cause#EVENTS_DISCARDED} or {@link Cause#FUTURE_SEQUENCE} */
        void reject(Cause cause);
    }

    private final HostedApplication application;
    private final Timers timers;
    private final Limits limits;

    /** By topic, the calls for which there is no event before {@link #examined}. */
    private final Map<String, Set<Poll>> waiting = new TreeMap<>();

    /** The calls that have to read the events. */
    private final Set<Poll> ready = new LinkedHashSet<>();

    /** The sequence number of the first event that has not been matched with the waiting calls. */
    private long examined;

    private int eventsSinceProgress;
    private long bytesSinceProgress;

    /** Creates an instance without calls. */
    public EventPolls(HostedApplication application, Timers timers, Limits limits) {
        this.application = application;
        this.timers = timers;
        this.limits = limits;
    }

    /** Waits for a page. */
    public void await(AwaitEvents request, Subscriber call) {
        new Poll(request, call).start();
    }

    /** Called after the replica has run. */
    public void afterRun() {
        if (waiting.isEmpty() && ready.isEmpty()) {
            return;
        }
        wakeWaiting();
        if (application.isAheadOfReplica()) {
            // The roles are older than the events.
            return;
        }
        int work = 0;
        while (!ready.isEmpty() && work < limits.workPerRunMax()) {
            Poll poll = ready.iterator().next();
            ready.remove(poll);
            work += 1 + poll.read();
        }
        if (!ready.isEmpty()) {
            // Causes another run, in which the replica comes first.
            timers.scheduleAfter(1, () -> {});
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
        ApplicationLimits retention = application.limits();
        eventsSinceProgress++;
        bytesSinceProgress += event.footprint();
        return eventsSinceProgress >= retention.eventsMax() / PAGES_PER_RETENTION
                || bytesSinceProgress >= retention.eventBytesMax() / PAGES_PER_RETENTION;
    }

    private void wake(String topic) {
        Set<Poll> polls = waiting.get(topic);
        if (polls != null) {
            List.copyOf(polls).forEach(Poll::wake);
        }
    }

    private EventLog events() {
        return application.view().events();
    }

    /** One call. It is waiting, ready, or queued in the response budget. */
    private final class Poll {
        private final AwaitEvents request;
        private final Subscriber call;
        private Timers.Timer timer;

        /** The topic has no event from the requested sequence number up to this one. */
        private long from;

        private boolean woken;

        /** Whether the member has passed a barrier since the call began. */
        private boolean current;

        Poll(AwaitEvents request, Subscriber call) {
            this.request = request;
            this.call = call;
            from = request.from();
        }

        void start() {
            call.onAbort(this::cancel);
            long waitNanos = 0;
            if (from != AwaitEvents.FROM_NOW) {
                waitNanos = Math.min(request.waitNanos(), limits.waitNanosMax());
                ready.add(this);
            }
            // A member that is cut off or stuck fails the barrier, so that the subscriber moves to another one.
            timer = timers.scheduleAfter(waitNanos, () -> call.afterBarrier(this::onBarrier));
        }

        private void onBarrier() {
            if (from != AwaitEvents.FROM_NOW) {
                current = true;
                wake();
            } else if (call.checkAccess()) {
                call.answer(new EventLog.Page(List.of(), events().next()), this::onBarrier);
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
            if (!call.checkAccess()) {
                timer.cancel();
                return 0;
            } else if (from < log.first() || current && from > log.next()) {
                cancel();
                call.reject(from < log.first() ? Cause.EVENTS_DISCARDED : Cause.FUTURE_SEQUENCE);
                return 0;
            }
            EventLog.Page page = log.read(request.topic(), from, limits.pageBytes());
            if (current || !page.events().isEmpty() || woken && page.next() > request.from()) {
                timer.cancel();
                // The page is read again, because it would keep discarded events in memory.
                call.answer(page, () -> ready.add(this));
            } else {
                waiting.computeIfAbsent(request.topic(), first -> new LinkedHashSet<>())
                        .add(this);
            }
            return page.events().size();
        }

        private void cancel() {
            timer.cancel();
            stopWaiting();
            ready.remove(this);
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
