package dev.seaworthy.sim.world;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The faults that affect machines or links. A machine is <em>healthy</em> while none affects it, and the world is
 * <em>calm</em> while all are healthy.
 */
public final class Disturbances {
    /** In place of a node: all machines. */
    public static final int ALL = 0;

    private final World world;
    private final List<IntConsumer> listeners = new ArrayList<>();

    /** By node, how many affect it; at {@link #ALL}, how many affect any. */
    private final long[] active;

    /** Likewise, when the last one ended, or the last frame or work of a disk that it may have delayed. */
    private final long[] endedNanos;

    /** Likewise, how many have begun or ended. */
    private final long[] counts;

    /** Likewise, when it last ceased to be healthy, and for how long it had been. */
    private final long[] begunNanos;

    private final long[] healthyBeforeNanos;

    Disturbances(World world) {
        this.world = world;
        active = new long[world.scenario().nodes() + 1];
        endedNanos = new long[active.length];
        counts = new long[active.length];
        begunNanos = new long[active.length];
        healthyBeforeNanos = new long[active.length];
    }

    /** Passes on the node of each one that begins. */
    public void onBegin(IntConsumer listener) {
        listeners.add(listener);
    }

    /** Forgets the listeners and the active ones, and counts that as one that affects all machines. */
    void reset() {
        listeners.clear();
        Arrays.fill(active, 0);
        occur(ALL);
    }

    /** One begins, which {@link #end} must end. */
    public void begin(int node) {
        for (int i = 0; i < active.length; i++) {
            if (active[i] == 0 && covers(node, i)) {
                healthyBeforeNanos[i] = healthyNanos(i);
                begunNanos[i] = world.now();
            }
        }
        add(active, node, 1);
        add(counts, node, 1);
        listeners.forEach(listener -> listener.accept(node));
    }

    /** Ends one without counting that as another: the restart of a crashed host must not delay a failover. */
    public void endSilently(int node) {
        busyUntil(node, world.now());
        add(active, node, -1);
    }

    /** Ends one. */
    public void end(int node) {
        endSilently(node);
        add(counts, node, 1);
    }

    private static void add(long[] byNode, int node, int change) {
        for (int i = 0; i < byNode.length; i++) {
            byNode[i] += covers(node, i) ? change : 0;
        }
    }

    private static boolean covers(int node, int position) {
        return node == ALL || position == ALL || position == node;
    }

    /** One without a duration, such as the arrival of a late frame. */
    public void occur(int node) {
        occurUntil(node, world.now());
    }

    /** One whose end is known. */
    public void occurUntil(int node, long atNanos) {
        begin(node);
        busyUntil(node, atNanos);
        end(node);
    }

    /** Something that later work may have to wait for is done at this time. That matters only during a fault. */
    public void busyUntil(int node, long atNanos) {
        for (int i = 0; i < active.length; i++) {
            if (active[i] > 0 && covers(node, i)) {
                endedNanos[i] = Math.max(endedNanos[i], atNanos);
            }
        }
    }

    /** Changes whenever one begins or ends. */
    public long count() {
        return count(ALL);
    }

    /** The same for those that affect a machine. */
    public long count(int node) {
        return counts[node];
    }

    /** How long none has affected a machine. */
    public long healthyNanos(int node) {
        return active[node] > 0 ? 0 : Math.max(0, world.now() - endedNanos[node]);
    }

    /** The same, but without those that begin at this very moment. */
    public long healthyUntilNowNanos(int node) {
        return active[node] > 0 && begunNanos[node] == world.now() ? healthyBeforeNanos[node] : healthyNanos(node);
    }

    /** How long there has been none. */
    public long calmNanos() {
        return healthyNanos(ALL);
    }
}
