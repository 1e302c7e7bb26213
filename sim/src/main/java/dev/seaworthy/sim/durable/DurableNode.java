package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.durable.CheckpointListener;
import dev.seaworthy.engine.durable.DamagedCheckpointException;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.availability.DamageOracle;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.TriggerEvent;
import dev.seaworthy.sim.scenario.Variation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The database of one machine through all its processes: runs its jobs in virtual time, and crashes it. Not thread
 * safe.
 */
public final class DurableNode {
    static final String DURABLE_STATE = "DurableState";

    private static final int BACKUP_AFTER_BATCH_PPM = 10_000;
    private static final int BACKUP_DURING_FETCH_PPM = 200_000;

    /** Where a batch stops when its process ends. */
    private enum Interruption {
        BEFORE_APPLY,
        BEFORE_COMMIT,
        /** Like an exception in the batch, after which the process closes the database. */
        FAILURE,
        DURING_COMMIT
    }

    /** The files of the database at a sync. */
    private record Copy(FileImage files, long index) {}

    final NodeHost host;
    private final ReferenceDatabase reference;
    private final Workspace workspace;
    private final StateDisk disk;
    private final OwnerOracle owners;

    /** The checkpoints that the database has verified, and that have not been used yet. */
    private final TreeSet<Path> verified = new TreeSet<>();

    /** Whether the disk was full when the last job of each lane ran. */
    private final Map<StateWorkers.Lane, Boolean> ranOnFullDisk = new TreeMap<>();

    /** Those of the last two syncs, the older first. */
    private final ArrayDeque<Copy> copies = new ArrayDeque<>();

    private Opening opening = Opening.ON_EMPTY_DISK;

    /** The last command that the database has reported durable. */
    private long syncedIndex;

    private DurableStateMachine.Factory factory;
    private DurableApplication application;

    /** The newest instance; null while the machine is down. */
    private MonitoredDatabase instance;

    /** The files that an offline tool would have read just before the last start. */
    private FileImage offlineFiles;

    /** The checkpoint that was fetched last. */
    private Manifest fetched;

    /** The job of the write lane that has yet to run; null if there is none. */
    private Runnable pendingWrite;

    /** Whether the running job was submitted after the replica had reported damage. */
    private boolean isLateJob;

    // Null except while a process ends.
    private Interruption interruption;
    private FileImage beforeCommit;

    public DurableNode(NodeHost host, ReferenceDatabase reference) {
        this.host = host;
        this.reference = reference;
        workspace = reference.workspace;
        owners = new OwnerOracle(host.id(), workspace.newDirectory(), workspace);
        disk = new StateDisk(owners.folder(), () -> host.onEvent(TriggerEvent.CHECKPOINT_INSTALLING));
    }

    DurableStateMachine.Factory factory() {
        return factory;
    }

    Database database() {
        return application.database();
    }

    /**
     * Opens the database for a process that starts.
     *
     * @throws IllegalArgumentException if that fails, which has been reported
     */
    public DurableApplication start(boolean previousCode) {
        factory = previousCode ? workspace.code.previous() : workspace.code.current();
        verified.clear();
        disk.files.useBudget(host.spaceBudget());
        Path latest = disk.files.latest();
        offlineFiles = Files.exists(latest) ? FileImage.read(latest) : FileImage.EMPTY;
        try {
            application =
                    workspace.openApplication(new DurablePorts(this::open, disk.files, this::submit, new Observer()));
        } catch (IllegalArgumentException e) {
            workspace.reportFailure(
                    Objects.requireNonNullElse(e.getCause(), e),
                    "when ",
                    Sentence.node(host.id()),
                    " opened it ",
                    opening.words());
            throw e;
        }
        owners.onOpened();
        opening = Opening.OF_CHECKPOINT;
        return application;
    }

    private DamageOracle damage() {
        return host.service().damage();
    }

    /** A call begins to use the open database. */
    void onUse() {
        if (isLateJob) {
            damage().report("USED_AGAIN", Sentence.node(host.id()), " uses a database that it knows to be damaged");
        }
    }

    /** A call reads the database in a directory, and fails if it meets a damaged block. */
    void onAccess(Path directory, DamageOracle.Access access) {
        // The writer of a checkpoint that has begun must run, because it releases what that has pinned.
        if (access != DamageOracle.Access.OPEN && access != DamageOracle.Access.CHECKPOINT) {
            onUse();
        }
        if (directory.equals(disk.files.current()) && disk.installing() == null) {
            damage().onAccess(host.id(), access);
        }
    }

    private DurableStateMachine open(Path directory) throws Exception {
        onAccess(directory, DamageOracle.Access.OPEN);
        FileImage files = FileImage.read(directory);
        if (directory.equals(disk.files.checkpoint(0))) {
            instance = new MonitoredDatabase(this, reference, directory);
            instance.checkOpened(files, Opening.ON_EMPTY_DISK, 0, 0);
            return instance;
        }
        boolean hasOtherFiles = directory.equals(disk.files.incoming())
                ? !disk.files.list(directory).equals(fetched.items())
                : disk.installing() != null
                        && !files.differences(disk.installing()).isEmpty();
        if (hasOtherFiles) {
            reportCheckpoint("INSTALLED_OTHER_FILES", " installs other files than those of its leader's checkpoint");
        }
        if (opening != Opening.OF_CHECKPOINT && !files.differences(offlineFiles).isEmpty()) {
            reportCheckpoint("OFFLINE_FILES_DIFFER", " starts on other files than those that recover would have read");
        }
        instance = new MonitoredDatabase(this, reference, directory);
        switch (opening) {
            case ON_EMPTY_DISK -> instance.checkOpened(files, opening, 0, 0);
            case OF_CHECKPOINT -> instance.checkOpened(files, opening, fetched.lastCommand(), fetched.lastCommand());
            default -> instance.checkOpened(files, opening, syncedIndex, Long.MAX_VALUE);
        }
        host.trace("opens a database at index " + instance.index());
        return instance;
    }

    /** A job takes effect at one moment between its submission and its completion. */
    private void submit(StateWorkers.Lane lane, Runnable work, Runnable done) {
        boolean writes = lane == StateWorkers.Lane.WRITE;
        if (writes) {
            pendingWrite = work;
            host.onEvent(TriggerEvent.DATABASE_WRITING);
        }
        boolean isLate = damage().isAbandoned(host.id());
        host.later(lane, () -> {
            pendingWrite = writes ? null : pendingWrite;
            ranOnFullDisk.put(lane, host.usableBytes() < Long.MAX_VALUE);
            isLateJob = isLate;
            work.run();
            isLateJob = false;
            host.later(lane, () -> {
                if (writes && disk.installing() != null) {
                    disk.endInstall();
                    syncedIndex = instance.index();
                }
                done.run();
                host.runReplica();
            });
        });
    }

    void beforeCommit() throws InjectedFailure {
        if (interruption != null) {
            beforeCommit = disk.state().live();
            if (interruption != Interruption.DURING_COMMIT) {
                throw new InjectedFailure();
            }
        }
    }

    void onDatabaseSynced(long index) {
        disk.onDatabaseSynced();
        syncedIndex = index;
        copies.add(new Copy(disk.syncedDatabase(), index));
        if (copies.size() > 2) {
            copies.remove();
        }
        host.trace("syncs its database at index " + index);
    }

    void onClosed(Path directory) {
        if (directory.equals(disk.files.incoming())) {
            requireVerified(directory, " installs");
            disk.beginInstall();
        }
    }

    void onVerified(Path checkpoint) {
        verified.add(checkpoint);
    }

    private void requireVerified(Path checkpoint, String action) {
        if (!verified.remove(checkpoint)) {
            reportCheckpoint("NOT_VERIFIED", action, " a checkpoint that it has not verified");
        }
    }

    /** The replica gives up its log as far as a snapshot reaches, so the database must have that durably. */
    public void requireSynced(long snapshotIndex, String code, String action) {
        if (!hasSynced(snapshotIndex)) {
            workspace.sink.report(
                    DURABLE_STATE,
                    code,
                    Sentence.node(host.id()),
                    action,
                    Sentence.index(snapshotIndex),
                    ", but its database is durable only up to ",
                    Sentence.index(syncedIndex));
        }
    }

    /** The process ends, at any step of the job that is under way. */
    public void end(boolean powerFails, DrawSequence draws) {
        interruption = draws.oneOf(List.of(Interruption.values()));
        if (pendingWrite != null && interruption != Interruption.BEFORE_APPLY) {
            pendingWrite.run();
        }
        opening = powerFails ? Opening.AFTER_POWER_FAILURE : Opening.AFTER_KILL;
        if (beforeCommit != null && interruption == Interruption.FAILURE && !powerFails) {
            try {
                application.close();
            } catch (Exception e) {
                workspace.reportFailure(e, "in close() after a batch had failed");
            }
            opening = Opening.AFTER_FAILED_BATCH;
        }
        StateDisk.State left = disk.state();
        if (!disk.installSteps().isEmpty()) {
            host.trace("stops while it installs a checkpoint");
            if (damage().isAbandoned(host.id()) && instance != null) {
                // The replacement of a damaged database may be older than that, if the log has the rest.
                syncedIndex = Math.min(syncedIndex, instance.index());
            }
            // Most steps only sync a file. The last three surround the renames.
            List<StateDisk.State> steps = disk.installSteps();
            left = draws.oneOf(draws.percent(70) ? steps.subList(Math.max(0, steps.size() - 3), steps.size()) : steps);
        } else if (beforeCommit != null && interruption == Interruption.DURING_COMMIT) {
            host.trace("stops while it commits a batch");
            left = left.withLive(beforeCommit.partWayTo(left.live(), draws.below(100)));
        } else if (beforeCommit != null) {
            host.trace("stops between apply and commit");
        }
        close();
        damage().onProcessEnded(host.id());
        left = powerFails ? left.afterPowerFailure(draws) : left;
        disk.reset(host.has(Variation.LEFTOVER_FILES) && draws.percent(50) ? left.withLeftovers(draws) : left);
        pendingWrite = null;
        interruption = null;
        beforeCommit = null;
    }

    /** The machine, which is down, gets an empty disk. */
    public void wipe() {
        disk.reset(new StateDisk.State(FileImage.EMPTY, FileImage.EMPTY, FileImage.EMPTY));
        damage().onReplaced(host.id());
        copies.clear();
        syncedIndex = 0;
        opening = Opening.ON_EMPTY_DISK;
    }

    /** The database of the machine, which is down, is lost or replaced by an older copy. */
    public void loseFiles(DrawSequence draws) {
        Copy copy = copies.peek();
        owners.mix(syncedIndex % 2 == 0);
        wipe();
        if (copy != null && draws.percent(70)) {
            restore(copy);
        }
        host.trace("loses its database after index " + syncedIndex);
    }

    /** The replica, which does not run, gets the database in a folder, which ends at this index. */
    public void restore(Path folder, long index) {
        restore(new Copy(FileImage.read(folder), index));
    }

    private void restore(Copy copy) {
        FileImage files = FileImage.EMPTY.with(StateDisk.CURRENT, copy.files());
        disk.reset(new StateDisk.State(files, files, files));
        syncedIndex = copy.index();
        opening = Opening.AFTER_POWER_FAILURE;
    }

    /** Whether the database durably has all commands up to this index. */
    public boolean hasSynced(long index) {
        return reference.log.lastCommandUpTo(index) <= syncedIndex;
    }

    /** As a host does when it has closed a database, and keeps running. */
    public void deleteCheckpoints() {
        try {
            disk.files.deleteCheckpoints();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether files of one of its own checkpoints exist. */
    public boolean hasCheckpoint() {
        // The empty database that stands in for a damaged one is among them.
        return Workspace.hasCheckpoint(disk.files) && !damage().hasMet(host.id());
    }

    /** Closes the database if it is open, or reports a violation. */
    public void close() {
        try {
            if (instance != null) {
                instance.release();
            }
        } catch (Exception e) {
            workspace.reportFailure(e, "when ", Sentence.node(host.id()), " closed it");
        }
        instance = null;
    }

    private void reportCheckpoint(String code, Object... story) {
        workspace.sink.report("Checkpoint", code, Sentence.node(host.id()), Sentence.of(story));
    }

    private void onNoSpace(String action) {
        if (ranOnFullDisk.get(action.startsWith("receiving") ? StateWorkers.Lane.TRANSFER : StateWorkers.Lane.WRITE)) {
            host.onCheckpointPostponed();
        } else {
            reportCheckpoint(
                    "NO_SPACE_WITHOUT_FAULT", " lacks space while ", action, ", although its disk is not full");
        }
    }

    private final class Observer implements DurableObserver {
        @Override
        public void onCommitted(long index, int commands) {
            host.trace("commits a batch of " + commands + " up to index " + index);
            if (host.startsBackup(BACKUP_AFTER_BATCH_PPM, index)) {
                application.checkpoint(new Backup());
            }
        }

        @Override
        public void onCheckpoint(Manifest manifest) {
            requireVerified(disk.files.checkpoint(manifest.id()), " offers");
            host.trace("completes a checkpoint of index " + manifest.lastCommand());
        }

        @Override
        public void onFetching(Manifest manifest) {
            fetched = manifest;
            host.trace("fetches a checkpoint of index " + manifest.lastCommand());
            if (host.startsBackup(BACKUP_DURING_FETCH_PPM, manifest.lastCommand())) {
                application.checkpoint(new Backup());
            }
            host.onEvent(TriggerEvent.CHECKPOINT_FETCHING);
        }

        @Override
        public void onBlock(int bytes, boolean reused) {
            host.onEvent(TriggerEvent.CHECKPOINT_FETCHING);
        }

        @Override
        public void onInstalled(Manifest manifest) {
            if (damage().isAbandoned(host.id())
                    && !Files.exists(disk.files.current().resolveSibling("damaged"))) {
                damage().report("NOT_KEPT", Sentence.node(host.id()), " has deleted its damaged database");
            }
            damage().onReplaced(host.id());
            host.service().divergences().onReplaced(host.id());
        }

        @Override
        public void onDamaged(String action, DataCorruption found) {
            host.trace("gives up its damaged database");
            damage().onAbandoned(host.id());
        }

        @Override
        public void onFailure(String action, Throwable cause, boolean fatal) {
            if (!fatal
                    && action.endsWith(" a checkpoint")
                    && DataCorruption.in(cause).isPresent()) {
                return;
            }
            if (fatal && database() != null) {
                instance.explainFailure(database().lastCommand(), cause);
            }
            if (cause instanceof NoSpaceException && !fatal) {
                onNoSpace(action);
            } else if (!(cause instanceof InjectedFailure
                    || cause instanceof DamagedCheckpointException && cause.getCause() instanceof InjectedFailure)) {
                workspace.reportFailure(cause, "on ", Sentence.node(host.id()), " while ", action);
            }
        }
    }

    /** Only the checkpoint of a backup matters here, and the oracle has checked that. */
    private final class Backup implements CheckpointListener {
        @Override
        public void onComplete(Manifest manifest, Path directory) {
            application.deleteCheckpoint(manifest);
        }

        @Override
        public void onFailure(Throwable cause) {
            host.trace("fails to take a backup");
        }
    }
}
