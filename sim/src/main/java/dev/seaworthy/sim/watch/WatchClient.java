package dev.seaworthy.sim.watch;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.User;
import dev.seaworthy.sim.kernel.Concern;
import dev.seaworthy.sim.kernel.Draws;
import dev.seaworthy.sim.scenario.Scenario;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A watcher. It asks a node for the events of some keys. When it has heard nothing new for a while, it goes on at the
 * next node, from the revision after its last event. If the store no longer has the events, it starts where the store
 * says.
 *
 * <p>Driven by events, each of which carries the virtual time. Not thread safe.
 */
public final class WatchClient {
    private static final int BEGIN = 0;
    private static final int KEYS = 1;
    private static final int NODE = 2;

    private static final int PATIENCE = 3;

    /**
     * How long a watcher waits for news after the heal, in longest election timeouts, and before it at most, when a
     * node may long be cut off and then catch up.
     */
    private static final int CALM_TIMEOUTS = 2;

    private static final int STORM_TIMEOUTS_MAX = 16;

    /** The keys of clients: single ones, those of transactions, those with leases. */
    private static final List<String> PREFIXES = List.of("k", "l", "t", "", "");

    /** Those that belong to users. */
    private static final KeyRange OF_USERS = KeyRange.prefix(bytes("p"));

    private final int number;
    private final KeyRange keys;
    private final String user;
    private final int nodes;
    private final long healNanos;
    private final long calmNanos;
    private final long stormNanos;
    private final long beginNanos;
    private final WatchWorld world;
    private final WatchOracle oracle;

    private int node;
    private int stream;
    private long next = 1;
    /** Every event up to this revision has been received. */
    private long seen;

    private long newsNanos;
    /** Whether the last message said that the user may not read the keys. */
    private boolean denied;

    /** Creates a watcher, which {@link #start} starts. */
    public WatchClient(int number, Scenario scenario, Draws draws, WatchWorld world, WatchOracle oracle) {
        this.number = number;
        this.world = world;
        this.oracle = oracle;
        nodes = scenario.nodes();
        healNanos = scenario.healNanos();
        long electionNanos = scenario.progressUnitNanos();
        calmNanos = CALM_TIMEOUTS * electionNanos;
        stormNanos =
                draws.logUniform(electionNanos, STORM_TIMEOUTS_MAX * electionNanos, Concern.WATCH, number, 0, PATIENCE);
        beginNanos = draws.below(scenario.healNanos() / 2 + 1, Concern.WATCH, number, 0, BEGIN);
        node = (int) draws.below(nodes, Concern.WATCH, number, 0, NODE);
        int kind = (int) draws.below(PREFIXES.size() + 1, Concern.WATCH, number, 0, KEYS);
        boolean hasUsers = scenario.workload().hasUsers();
        boolean isRoot = kind % 2 == 0;
        user = hasUsers ? isRoot ? User.ROOT : "u" + number : null;
        keys = hasUsers && !isRoot
                ? OF_USERS
                : kind == PREFIXES.size() ? KeyRange.single(bytes("k0")) : KeyRange.prefix(bytes(PREFIXES.get(kind)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Schedules the first request. */
    public void start() {
        world.wakeAt(number, beginNanos);
    }

    /** The wake-up that the watcher requested is due. */
    public void onWake(long now) {
        if (stream == 0 || now >= leavesNanos()) {
            ask(now, node % nodes + 1);
        }
        world.wakeAt(number, leavesNanos());
    }

    /** When the watcher goes on at another node, unless it hears something new. */
    private long leavesNanos() {
        return Math.min(newsNanos + stormNanos, Math.max(newsNanos, healNanos) + calmNanos);
    }

    private void ask(long now, int asked) {
        node = asked;
        stream++;
        newsNanos = now;
        world.send(node, new WatchRequest(number, stream, keys, next, user));
    }

    /** A message of the watcher's current stream arrives. */
    public void onMessage(long now, WatchMessage message) {
        long before = seen;
        denied = message.kind() == WatchMessage.Kind.DENIED;
        switch (message.kind()) {
            case EVENTS -> {
                List<Event> events = message.events();
                oracle.received(number, keys, events);
                next = events.get(events.size() - 1).revision() + 1;
                seen = Math.max(seen, next - 1);
            }
            case PROGRESS -> {
                oracle.progressed(number, keys, message.revision());
                seen = Math.max(seen, message.revision());
            }
            case COMPACTED -> {
                oracle.compacted(number, next, message.revision());
                next = message.revision();
                ask(now, node);
            }
            case DENIED -> {
                // It asks again when it has heard nothing for a while: the permission may come back.
            }
        }
        newsNanos = seen > before ? now : newsNanos;
    }

    /** Whether the watcher has not left this stream. */
    public boolean isOn(int asked) {
        return stream == asked;
    }

    /** The user who watches; null if there are none. */
    public String user() {
        return user;
    }

    /** The watched keys. */
    public KeyRange keys() {
        return keys;
    }

    /** Whether the watcher gets nothing because its user may not read the keys. */
    public boolean isDenied() {
        return denied;
    }

    /** The revision up to which the watcher has received every event. */
    public long seen() {
        return seen;
    }
}
