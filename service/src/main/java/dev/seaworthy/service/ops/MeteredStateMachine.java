package dev.seaworthy.service.ops;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.kv.members.ServedStateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleConsumer;

/** Measures a store while it applies commands, and makes its state available to any thread. */
public final class MeteredStateMachine implements StateMachine {
    /**
     * The {@linkplain StoreView#footprint footprint} above which nothing is added to the store, in bytes. A member that
     * installs a snapshot has the old state and the new one in its heap, besides requests and entries of the log.
     */
    public static final long FOOTPRINT_MAX = Runtime.getRuntime().maxMemory() / 3;

    private static final double NANOS = 1e9;

    private final ServedStateMachine store;
    private final boolean hasApplication;
    private final DoubleConsumer applied;
    private final List<Listener> listeners = new ArrayList<>();
    private volatile StoreView view;
    private volatile boolean hasApplicationState;
    private volatile boolean hasOutgrownFirstRelease;
    private volatile boolean hasLargeTransactions;
    private final AtomicBoolean justOutgrown = new AtomicBoolean();
    private final AtomicBoolean authJustToggled = new AtomicBoolean();
    /** What has to be added to {@link System#nanoTime} to get about the cluster time of now. */
    private volatile long clockNanos;

    private volatile long appliedNanos = System.nanoTime();

    /** Learns of every new state, on the thread that applies commands. Must not block. */
    public interface Listener {
        void moved(StoreView before, StoreView now);
    }

    MeteredStateMachine(ServedStateMachine store, DoubleConsumer applied) {
        this.store = store;
        hasApplication = store.hasApplication();
        this.applied = applied;
        view = store.store().view();
    }

    /** Adds a listener; to be called before the first command is applied. */
    public void follow(Listener listener) {
        assert store.lastApplied() == 0 : "the replica may be going through the listeners";
        listeners.add(listener);
    }

    /** About the cluster time of now; too early if this member lags, too late if there was no leader for a while. */
    public long clusterNanos() {
        return System.nanoTime() + clockNanos;
    }

    /** How long ago the last command was applied, or else this object made. */
    public long idleNanos() {
        return System.nanoTime() - appliedNanos;
    }

    /** Whether a state has taken more than {@link #FOOTPRINT_MAX}. */
    public static boolean isFull(StoreView state) {
        return state.footprint() > FOOTPRINT_MAX;
    }

    /** The state after the last command applied. */
    public StoreView view() {
        return view;
    }

    /** Whether a state machine runs beside the store. */
    public boolean hasApplication() {
        return hasApplication;
    }

    /** Whether a command was ever applied to it. */
    public boolean hasApplicationState() {
        return hasApplicationState;
    }

    /** Whether there ever were leases, users or commands for a state machine, all of which release 0.1.0 skips. */
    public boolean hasOutgrownFirstRelease() {
        return hasOutgrownFirstRelease;
    }

    /** Whether large transactions are enabled, which release 0.2.0 skips. */
    public boolean hasLargeTransactions() {
        return hasLargeTransactions;
    }

    /** The {@link Capabilities} that a member needs to apply the commands that have led to this state. */
    public int requiredCapabilities() {
        return (hasOutgrownFirstRelease ? Capabilities.STORE_LEASES | Capabilities.STORE_USERS : Capabilities.NONE)
                | (hasLargeTransactions ? Capabilities.STORE_LARGE_TRANSACTIONS : Capabilities.NONE);
    }

    /** Returns true once after a command, and not a snapshot, has added to the {@link #requiredCapabilities}. */
    public boolean takeJustOutgrown() {
        return justOutgrown.getAndSet(false);
    }

    /** Returns true once after a command, and not a snapshot, has enabled or disabled authentication. */
    public boolean takeAuthJustToggled() {
        return authJustToggled.getAndSet(false);
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        long begun = System.nanoTime();
        byte[] answer = store.apply(index, timeNanos, command);
        applied.accept((System.nanoTime() - begun) / NANOS);
        clockNanos = timeNanos - begun;
        appliedNanos = begun;
        int required = requiredCapabilities();
        boolean hadAuth = view.auth().enabled();
        look();
        if (view.auth().enabled() != hadAuth) {
            authJustToggled.set(true);
        }
        if (requiredCapabilities() != required) {
            justOutgrown.set(true);
        }
        return answer;
    }

    @Override
    public byte[] query(byte[] query) {
        return store.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return store.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        store.restore(in);
        // Better now than at the next command, when a majority may have been restarted in this way.
        store.requireApplicationIfUsed();
        clockNanos = store.timeNanos() - System.nanoTime();
        look();
    }

    @Override
    public long lastApplied() {
        return store.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return store.sharesArrays();
    }

    private void look() {
        StoreView before = view;
        view = store.store().view();
        hasApplicationState = store.hasApplicationState();
        hasOutgrownFirstRelease = view.hasLeases() || view.auth().hasEverChanged() || hasApplicationState;
        hasLargeTransactions = store.store().hasLargeTransactions();
        for (Listener listener : listeners) {
            listener.moved(before, view);
        }
    }
}
