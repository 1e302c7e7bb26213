package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.EventLog.Event;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.sim.application.PublishedEvents;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import java.util.List;
import java.util.TreeMap;

/** Checks that subscribers see exactly the published events, and fail only if those are gone. Not thread safe. */
public final class EventOracle {
    /** The property's name. */
    public static final String EVENTS = PublishedEvents.EVENTS;

    private final ClusterFacts cluster;
    private final PublishedEvents history;

    /** By sequence number, the log entry since which the next event has that number. */
    private final TreeMap<Long, Long> indexOfNext = new TreeMap<>();

    /** A restore has dropped the events before this one. */
    private long first = 1;

    /** The highest sequence number that a lost cluster may have issued; 0 if none was lost. */
    private long lostMax;

    EventOracle(ClusterFacts cluster) {
        this.cluster = cluster;
        history = new PublishedEvents(cluster);
        indexOfNext.put(1L, 0L);
    }

    /** The name of a topic. */
    public static String topic(int number) {
        return "topic" + number;
    }

    /** The application has published an event. */
    public void published(long index, String topic, byte[] payload) {
        if (history.next() <= lostMax) {
            cluster.report("Disaster", "EVENT_REUSED", "the lost cluster may have had an event " + history.next());
        }
        history.add(topic, payload);
        indexOfNext.put(history.next(), index);
    }

    /** This cluster continues from one that may have issued all numbers up to this one. */
    public void continuesAfter(long sequence) {
        lostMax = sequence;
    }

    void restarted(long index) {
        history.restartAt(index);
        first = history.next();
        indexOfNext.putIfAbsent(first, index);
    }

    /** What subscribers have to get. */
    public PublishedEvents history() {
        return history;
    }

    void ended(CallRecord<?> call) {
        if (call.request() instanceof ApplicationRequest.AwaitEvents await
                && call.done() != null
                && (await.from() == ApplicationRequest.AwaitEvents.FROM_NOW
                        || ((EventLog.Page) call.done().value()).next() == await.from())
                && cluster.appliedIndex(call.node) < call.committedIndex) {
            call.report(EVENTS, "STALE_PAGE", "was told that there is no new event, by a member that lags");
        }
        if (call.done() != null
                && call.done().value() instanceof EventLog.Page page
                && page.events().stream()
                        .anyMatch(it -> it.sequence() < history.next()
                                && indexOfNext.get(it.sequence() + 1) > cluster.appliedIndex(call.node))) {
            call.report(
                    AuthorizationOracle.AUTHORIZATION,
                    "AHEAD_OF_ROLES",
                    "got events that are newer than the roles that have permitted it");
        }
    }

    /** A subscriber cannot continue at this sequence number. */
    public void missed(int client, long from) {
        if (isRetained(from)) {
            history.report("WRONGLY_ENDED", client, "is ended at event " + from + ", which is retained");
        }
    }

    private boolean isRetained(long from) {
        ApplicationSpec limits = cluster.spec().application();
        List<Event> needed = history.since(from);
        long bytes = needed.stream().mapToLong(Event::footprint).sum();
        return from >= first
                && (needed.size() <= 1 || needed.size() <= limits.eventsMax() && bytes <= limits.eventBytesMax());
    }

    /** Whether the events from a sequence number on are discarded, or were still to come at this index. */
    boolean explains(Cause cause, long from, long index) {
        return cause == Cause.EVENTS_DISCARDED
                ? !isRetained(from)
                : indexOfNext.tailMap(from).values().stream().noneMatch(it -> it <= index);
    }
}
