package dev.seaworthy.sim.server.client;

import dev.seaworthy.engine.application.EventLog;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.StoreReply;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.EventOracle;

/** A client's subscription to the application's events, which it renews whenever it ends. Not thread safe. */
final class Subscriber {

    private static final int RENEWAL_PERCENT = 5;

    private final Environment world;
    private final Operation operation;
    private final CoreClient client;
    private final EventOracle oracle;
    private final String topic;

    private EventCursor cursor;
    private Runnable cancel = () -> {};

    /** The next sequence number; 0 until a subscription from now has started. */
    private long position;

    /** The cluster that has answered the current subscription; 0 if none has. */
    private long clusterId;

    private long restSinceNanos = -1;

    Subscriber(Operation operation, CoreClient client) {
        this.operation = operation;
        this.client = client;
        world = operation.world;
        oracle = world.oracles().events();
        topic = EventOracle.topic(operation.draws.below(2));
    }

    void start() {
        operation.begin(() -> "subscribe to " + topic);
        subscribe(operation.draws.below(2));
    }

    private void subscribe(long from) {
        position = from;
        clusterId = 0;
        cursor = new EventCursor(topic, from);
        operation.after(operation.draws.between(1, operation.units(1)), this::requestPage);
    }

    private void requestPage() {
        if (!operation.isEnded()) {
            long least = oracle.history().next();
            cancel = client.awaitEvents(operation, cursor, outcome -> onOutcome(outcome, least));
        }
    }

    private void onOutcome(RequestOutcome outcome, long least) {
        if (outcome instanceof RequestOutcome.Returned returned) {
            onPage((StoreReply.EventPage) returned.value(), least);
        } else if (outcome instanceof RequestOutcome.EventsMissed) {
            if (clusterId != SimServer.CLUSTER_ID || !world.spec().hasNewClusterIdAt(world.now())) {
                oracle.missed(operation.client, position);
            }
            subscribe(0);
        } else {
            subscribe(position);
        }
    }

    private void onPage(StoreReply.EventPage page, long least) {
        if (clusterId != 0 && clusterId != page.clusterId()) {
            world.report(EventOracle.EVENTS, "CLUSTER_CHANGE_IGNORED", "a subscription continues in another cluster");
        }
        clusterId = page.clusterId();
        oracle.history().onPage(operation.client, topic, position, least, (EventLog.Page) page.events());
        position = page.next();
        if (operation.draws.percent(RENEWAL_PERCENT)) {
            subscribe(operation.draws.between(0, oracle.history().next()));
        } else {
            boolean slow = operation.draws.chance(world.spec().slowReaderPpm());
            operation.after(slow ? operation.draws.between(1, operation.units(2)) : 0, this::requestPage);
        }
    }

    /** Ends the subscription if it has seen everything, and returns whether it has ended. Called repeatedly at rest. */
    boolean finish() {
        restSinceNanos = restSinceNanos < 0 ? world.now() : restSinceNanos;
        if (!operation.isEnded() && position == oracle.history().next()) {
            operation.end("done");
            cancel.run();
        } else if (!operation.isEnded()
                && world.now() - restSinceNanos
                        > operation.units(
                                TimeBound.ELECTION.units() * world.scenario().nodes())) {
            world.report(
                    EventOracle.EVENTS,
                    "LAGGARD",
                    "the subscription of c" + operation.client + " stays at event " + position + " of "
                            + (oracle.history().next() - 1));
        }
        return operation.isEnded();
    }
}
