package dev.seaworthy.server.state;

import dev.seaworthy.engine.application.HostedApplication;
import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberDirectory;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.call.ApplyClock;
import dev.seaworthy.server.call.Timers;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.port.ServerProbe;
import java.util.List;

/**
 * The replica's state machine as the core sees it: the store, the member records and the application, with an estimate
 * of the cluster time and the capabilities that its state requires. Only {@link #requiredCapabilities} is thread-safe.
 */
public final class ServedStore implements CompositeStateMachine.Driver {
    /** Learns what the replica applies. */
    public interface Listener {
        /** A command was applied. */
        void onApplied(byte[] command, byte[] result);

        /** A snapshot has replaced the state, so commands may have been skipped. */
        void onRestored();
    }

    /** Between two steps of a cleanup, so that it leaves the processor to requests. */
    private static final long CLEANUP_PAUSE_NANOS = 2_000_000;

    private final CompositeStateMachine machine;
    private final Timers timers;
    private final ApplyClock applyClock;
    private final ServerObserver observer;
    private List<Listener> listeners = List.of();
    private StoreView view;

    /** When the last command was applied, or a snapshot restored, on the core's clock. */
    private long appliedNanos;

    private volatile int requiredCapabilities;
    private boolean snapshotWanted;
    private boolean cleanupPaused;
    private int backups;

    /** Follows a state machine, which nothing else may change from now on. */
    public ServedStore(CompositeStateMachine machine, Timers timers, ServerObserver observer) {
        this.machine = machine;
        this.timers = timers;
        applyClock = new ApplyClock(timers);
        this.observer = observer;
        view = machine.store().view();
        machine.driveWith(this);
    }

    /** Called when the core starts, possibly after a snapshot was restored. */
    public void start(List<Listener> all) {
        listeners = all;
        appliedNanos = timers.now();
    }

    /** How many backups are being sent. Each keeps a state in memory. */
    public int backupCount() {
        return backups;
    }

    /** Counts a backup until the returned action is run. */
    public Runnable beginBackup() {
        backups++;
        return () -> backups--;
    }

    /** The store after the last command applied. While a snapshot is loaded, it has no pairs. */
    public StoreView view() {
        return view;
    }

    /** The member records after the last command applied. */
    public MemberDirectory directory() {
        return machine.directory();
    }

    /** About the cluster time of now: too early if this member lags, too late if there was no leader for a while. */
    public long clusterNanos() {
        return machine.timeNanos() + idleNanos();
    }

    /** The time spent on large commands. */
    public ApplyClock applyClock() {
        return applyClock;
    }

    /** How long ago the last command was applied, or the core started. */
    public long idleNanos() {
        return timers.now() - appliedNanos;
    }

    /** Whether a state machine runs beside the store. */
    public boolean hasApplication() {
        return machine.hasApplication();
    }

    /** The application, if {@link #hasApplication}. */
    public HostedApplication application() {
        return machine.application();
    }

    /** Whether a command was ever applied to it. */
    public boolean hasApplicationState() {
        return machine.hasApplicationState();
    }

    /** Whether large transactions are enabled. */
    public boolean hasLargeTransactions() {
        return machine.store().hasLargeTransactions();
    }

    /** The {@link Capabilities} that a member needs to apply the commands that have led to this state. */
    public int requiredCapabilities() {
        return requiredCapabilities;
    }

    /**
     * Returns true once after authentication was switched. Until a member has found a leader, its snapshot alone says
     * whether calls need a user.
     */
    public boolean takeSnapshotWanted() {
        boolean wanted = snapshotWanted;
        snapshotWanted = false;
        return wanted;
    }

    @Override
    public void onStep(boolean isLast) {
        applyClock.onStep(isLast);
        if (!isLast) {
            observer.onProbe(ServerProbe.COMMAND_NEEDS_ANOTHER_STEP);
        }
    }

    @Override
    public boolean allowsCleanup() {
        return !cleanupPaused;
    }

    @Override
    public void onCleanupStep() {
        cleanupPaused = true;
        timers.scheduleAfter(CLEANUP_PAUSE_NANOS, () -> cleanupPaused = false);
    }

    @Override
    public void onApplied(byte[] command, byte[] result) {
        boolean hadAuth = view.auth().enabled();
        publish();
        snapshotWanted |= view.auth().enabled() != hadAuth;
        for (Listener listener : listeners) {
            listener.onApplied(command, result);
        }
    }

    @Override
    public boolean freeMemory(boolean saving) {
        applyClock.onStep(true);
        if (view.hasPairs()) {
            // Backups end when they see this view.
            StoreView before = view;
            machine.store().unloadPairs();
            view = machine.store().view();
            observer.onStoreChanged(before, view);
        }
        if (saving || backups > 0) {
            observer.onProbe(ServerProbe.SNAPSHOT_LOAD_WAITS_FOR_MEMORY);
            return false;
        }
        return true;
    }

    @Override
    public void onRestored() {
        // Better now than at the next command, when a majority may have been restarted without the application.
        machine.requireApplicationIfUsed();

        publish();
        listeners.forEach(Listener::onRestored);
    }

    private void publish() {
        StoreView before = view;
        view = machine.store().view();
        appliedNanos = timers.now();
        requiredCapabilities = requiredByApplication();
        observer.onStoreChanged(before, view);
    }

    /** Only a member with an application can apply timers and versions, and only a durable one a checkpoint. */
    private int requiredByApplication() {
        if (!hasApplicationState()) {
            return Capabilities.NONE;
        }
        int capabilities = application().capabilities();
        boolean durable = Capabilities.have(capabilities, Capabilities.CHECKPOINTS);
        return durable || !application().view().isInitial() ? capabilities : Capabilities.NONE;
    }

    /** The state machine for the replica. */
    public StateMachine stateMachine() {
        return machine;
    }
}
