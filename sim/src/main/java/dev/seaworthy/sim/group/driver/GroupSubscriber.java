package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.sim.application.PublishedEvents;
import dev.seaworthy.sim.application.PublishingMachine;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.World;

/** A subscription to a group's events, which is renewed after a gap. It ends when it has seen those of its time. */
final class GroupSubscriber {
    /** For so many election timeouts, events may take the second half of a host's budget. */
    private static final int GRACE_TIMEOUTS = 10;

    private final World world;
    private final HostCluster cluster;
    private final GroupGhost group;
    private final PublishedEvents events;
    private final DrawSequence draws;
    private final SimGroupClient client;
    private final int id;
    private final String topic;
    private final Runnable done;
    private EventCursor cursor;

    /** The next sequence number; 0 until a subscription from now has started. */
    private long position;

    private long endPosition = Long.MAX_VALUE;

    GroupSubscriber(HostCluster cluster, GroupGhost group, DrawSequence draws, Runnable done) {
        this.cluster = cluster;
        this.group = group;
        this.draws = draws;
        this.done = done;
        world = cluster.world;
        events = group.history.events;
        client = new SimGroupClient(cluster.clients, 0);
        id = group.history.addClient();
        topic = events.next() == 1
                ? PublishingMachine.TOPIC
                : draws.oneOf(events.since(1)).topic();
    }

    void start(long forNanos) {
        world.after(forNanos, () -> endPosition = events.next());
        subscribe(draws.below(2));
    }

    private void subscribe(long from) {
        position = from;
        cursor = new EventCursor(topic, from);
        requestPage();
    }

    private void requestPage() {
        if (position >= endPosition) {
            done.run();
        } else {
            long least = events.next();
            client.awaitEvents(group.id, cursor, outcome -> onOutcome(outcome, least));
        }
    }

    private void onOutcome(RequestOutcome outcome, long least) {
        switch (outcome) {
            case RequestOutcome.Returned returned -> {
                EventLog.Page page = (EventLog.Page) ((StoreReply.EventPage) returned.value()).events();
                events.onPage(id, topic, position, least, page);
                position = page.next();
                world.after(draws.percent(30) ? draws.between(0, world.timeoutNanos()) : 0, this::requestPage);
            }
            case RequestOutcome.EventsMissed _ when mayBeDiscarded() -> subscribe(0);
            case RequestOutcome.Refused _ when group.isDeleted() -> done.run();
            default -> events.report("WRONGLY_ENDED", id, "is ended at event " + position + ": " + outcome);
        }
    }

    private boolean mayBeDiscarded() {
        long publishedBytes = cluster.groups.values().stream()
                .filter(it -> !it.isCatalog())
                .flatMap(it -> it.history.events.since(1).stream())
                .mapToLong(EventLog.Event::footprint)
                .sum();
        if (position == 0 || position >= group.history.view.events().first()) {
            return false;
        }
        long ageNanos = world.now() - group.history.publishedNanos.get((int) position - 1);
        boolean isOld = cluster.hosts.stream()
                .anyMatch(it -> it.hardware.clock().advanceMax(ageNanos) >= GRACE_TIMEOUTS * world.timeoutNanos());
        return publishedBytes > Math.min(cluster.eventBytesMax() / (isOld ? 2 : 1), group.limits.eventBytesMax());
    }
}
