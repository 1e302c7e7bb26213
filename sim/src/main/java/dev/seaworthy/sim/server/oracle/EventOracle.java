package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.engine.application.EventLog.Event;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Checks that subscribers see exactly the published events, and fail only if those are gone. Not thread safe. */
public final class EventOracle {
    /** The property's name. */
    public static final String EVENTS = "Events";

    private final ClusterFacts cluster;
    private final List<Event> published = new ArrayList<>();

    /** The log entry of each published event. */
    private final List<Long> indexes = new ArrayList<>();

    EventOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    /** The name of a topic. */
    public static String topic(int number) {
        return "topic" + number;
    }

    /** The application has published an event. */
    public void published(long index, String topic, byte[] payload) {
        indexes.add(index);
        published.add(new Event(next(), topic, payload));
    }

    /** The sequence number of the next event. */
    public long next() {
        return published.size() + 1L;
    }

    void ended(CallRecord<?> call) {
        if (call.request() instanceof ApplicationRequest.AwaitEvents await
                && call.done() != null
                && (await.from() == ApplicationRequest.AwaitEvents.FROM_NOW
                        || ((EventLog.Page) call.done().value()).next() == await.from())
                && cluster.appliedIndex(call.node) < call.committedIndex) {
            call.report(cluster, EVENTS, "STALE_PAGE", "was told that there is no new event, by a member that lags");
        }
        if (call.done() != null
                && call.done().value() instanceof EventLog.Page page
                && page.events().stream()
                        .anyMatch(it -> it.sequence() < next()
                                && indexes.get((int) it.sequence() - 1) > cluster.appliedIndex(call.node))) {
            call.report(
                    cluster,
                    AuthorizationOracle.AUTHORIZATION,
                    "AHEAD_OF_ROLES",
                    "got events that are newer than the roles that have permitted it");
        }
    }

    /** A subscription from now, which was requested while {@link #next} was {@code least}, begins at {@code from}. */
    public void started(int client, long least, long from) {
        if (from < least || from > next()) {
            report("WRONG_START", client, "begins at event " + from + ", although the next one was " + least);
        }
    }

    /** A subscriber has advanced from one sequence number to another with these events. */
    public void delivered(int client, String topic, long from, long to, List<Event> events) {
        if (to < from || to > next()) {
            report("WRONG_POSITION", client, "moves from event " + from + " to " + to + " of " + published.size());
            return;
        }
        List<Event> expected = published.subList((int) from - 1, (int) to - 1).stream()
                .filter(it -> it.topic().equals(topic))
                .toList();
        if (!sequences(expected).equals(sequences(events))) {
            report("WRONG_EVENTS", client, "gets the events " + sequences(events) + ", not " + sequences(expected));
        } else if (!Arrays.deepEquals(payloads(expected), payloads(events))) {
            report("WRONG_PAYLOAD", client, "gets other payloads than those of " + sequences(events));
        }
    }

    /** A subscriber cannot continue at this sequence number. */
    public void missed(int client, long from) {
        if (isRetained(from)) {
            report("WRONGLY_ENDED", client, "is ended at event " + from + ", which is retained");
        }
    }

    private boolean isRetained(long from) {
        ApplicationSpec limits = cluster.spec().application();
        List<Event> needed =
                published.stream().filter(it -> it.sequence() >= from).toList();
        long bytes = needed.stream().mapToLong(Event::footprint).sum();
        return needed.size() <= 1 || needed.size() <= limits.eventsMax() && bytes <= limits.eventBytesMax();
    }

    /** Whether the events from a sequence number on are discarded, or were still to come at this index. */
    boolean explains(Cause cause, long from, long index) {
        return cause == Cause.EVENTS_DISCARDED
                ? !isRetained(from)
                : from > indexes.stream().filter(it -> it <= index).count() + 1;
    }

    private static List<Long> sequences(List<Event> events) {
        return events.stream().map(Event::sequence).toList();
    }

    private static Object[] payloads(List<Event> events) {
        return events.stream().map(Event::payload).toArray();
    }

    private void report(String code, int client, String what) {
        cluster.report(EVENTS, code, "the subscription of c" + client + " " + what);
    }
}
