package dev.seaworthy.sim;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.sim.event.WatchEvent;
import dev.seaworthy.sim.watch.WatchClient;
import dev.seaworthy.sim.watch.WatchMessage;
import dev.seaworthy.sim.watch.WatchOracle;
import dev.seaworthy.sim.watch.WatchRequest;
import dev.seaworthy.sim.watch.WatchWorld;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Connects watchers to the machines: carries requests and events over the network, whose loss of a single message
 * breaks a stream.
 */
final class WatchDesk implements WatchWorld {
    /** The assumed size of requests and messages. */
    private static final int BYTES = 120;

    /** How long after the last operation a watcher may still miss something, in longest election timeouts per node. */
    private static final int SEEN_WITHIN_TIMEOUTS = 20;

    private final World world;
    private final List<WatchClient> watchers = new ArrayList<>();
    /** Per watcher, when the last message arrives; a stream keeps its messages in order. */
    private final long[] arrivesNanos;

    /** Watchers that were denied at rest. They move on to removed members, which do not know of that. */
    private final BitSet denied = new BitSet();

    private long restSinceNanos = -1;

    WatchDesk(World world) {
        this.world = world;
        int count = world.store() == null ? 0 : world.scenario().workload().watcherCount();
        arrivesNanos = new long[count + 1];
        WatchOracle oracle = new WatchOracle(count, world.store(), world);
        for (int number = 1; number <= count; number++) {
            watchers.add(new WatchClient(number, world.scenario(), world.draws(), this, oracle));
        }
    }

    void start() {
        watchers.forEach(WatchClient::start);
    }

    private int endpoint(int watcher) {
        return world.scenario().nodes() + world.scenario().workload().clients() + 1 + watcher;
    }

    @Override
    public void wakeAt(int watcher, long atNanos) {
        world.queue().schedule(atNanos, EventKind.WATCHER_WAKE, watcher, 0, null);
    }

    @Override
    public void send(int node, WatchRequest request) {
        world.tell(() -> new WatchEvent.Asked(request.watcher(), node, request.from()));
        if (world.network().route(world.now(), endpoint(request.watcher()), node, request.stream(), BYTES) > 0) {
            world.queue()
                    .schedule(
                            world.network().deliveryNanos(0),
                            EventKind.WATCH,
                            node,
                            (long) request.watcher() << Integer.SIZE | request.stream(),
                            request);
        }
    }

    /** A node sends a message to a watcher; false if the stream is broken. */
    boolean send(int node, int watcher, WatchMessage message) {
        if (!watchers.get(watcher - 1).isOn(message.stream())) {
            return false;
        }
        checkPermission(node, watchers.get(watcher - 1), message);
        long identity = (long) message.stream() << Integer.SIZE | message.number();
        if (world.network().route(world.now(), node, endpoint(watcher), identity, BYTES) == 0) {
            world.tell(() -> new WatchEvent.Broken(watcher, node));
            return false;
        }
        arrivesNanos[watcher] = Math.max(arrivesNanos[watcher], world.network().deliveryNanos(0));
        world.queue().schedule(arrivesNanos[watcher], EventKind.WATCH_MESSAGE, watcher, node, message);
        return true;
    }

    private void checkPermission(int node, WatchClient watcher, WatchMessage message) {
        long applied = world.node(node).appliedIndex();
        if (message.kind() == WatchMessage.Kind.EVENTS
                && watcher.user() != null
                && !world.specification().mayRead(watcher.user(), watcher.keys(), applied)) {
            world.report(
                    WatchOracle.WATCHES,
                    "FORBIDDEN",
                    node(node),
                    " sent events in ",
                    watcher.keys(),
                    " to ",
                    watcher.user(),
                    ", who was not allowed to read them after ",
                    index(applied));
        }
    }

    /** A request reaches a machine. */
    void onRequest(SimNode node, WatchRequest request) {
        if (node.isUp()) {
            node.process().service().watch(request);
            node.run();
        }
    }

    /** A message reaches its watcher; false if that has left the stream. */
    boolean onMessage(int watcher, int node, WatchMessage message) {
        if (!watchers.get(watcher - 1).isOn(message.stream())) {
            return false;
        }
        if (world.isTraced()) {
            world.tell(
                    switch (message.kind()) {
                        case EVENTS ->
                            new WatchEvent.Got(watcher, node, message.events().size(), message.revision());
                        case PROGRESS -> new WatchEvent.Progressed(watcher, node, message.revision());
                        case DENIED -> new WatchEvent.Denied(watcher, node);
                        case COMPACTED -> new WatchEvent.Compacted(watcher, node, message.revision());
                    });
        }
        watchers.get(watcher - 1).onMessage(world.now(), message);
        return true;
    }

    void onWake(int watcher) {
        watchers.get(watcher - 1).onWake(world.now());
    }

    /**
     * Whether every watcher has seen everything. Called repeatedly from the time on at which everything else is at
     * rest; reports a violation if a watcher does not get there.
     */
    boolean haveSeenAll() {
        restSinceNanos = restSinceNanos < 0 ? world.now() : restSinceNanos;
        long withinNanos = (long) SEEN_WITHIN_TIMEOUTS
                * world.scenario().nodes()
                * world.scenario().progressUnitNanos();
        for (int i = 0; i < watchers.size(); i++) {
            long seen = watchers.get(i).seen();
            if (watchers.get(i).isDenied()) {
                denied.set(i);
            }
            if (seen >= world.store().revision() || denied.get(i)) {
                continue;
            }
            if (world.now() - restSinceNanos > withinNanos) {
                world.report(
                        WatchOracle.WATCHES,
                        "LAGGARD",
                        "w",
                        i + 1,
                        " has seen only revision ",
                        seen,
                        " of ",
                        world.store().revision(),
                        ", ",
                        (world.now() - restSinceNanos) / 1_000_000,
                        " ms after the last operation");
            }
            return false;
        }
        return true;
    }
}
