package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.QueryQueue;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides when the database is called. Batches, syncs and the beginnings of checkpoints exclude each other; queries and
 * the writers of checkpoints run beside them; an installation excludes everything. Used on the replica's thread.
 */
final class DatabaseScheduler {
    private final ExtensionHost host;
    private final DurablePorts ports;
    private final DatabaseHandle database;
    private final BatchApplier batches;
    private final DamageHandler damage;
    private final JobLane writes;
    private final QueryQueue queries;
    private final JobLane checkpoints;
    private final ArrayDeque<CheckpointListener> wantedCheckpoints = new ArrayDeque<>();
    private final ArrayDeque<CheckpointListener> wantedForMembers = new ArrayDeque<>();
    private long lastCheckpointId;

    /** Where the scrub continues; null until its first step, which continues where an earlier process has ended. */
    private byte[] scrubPosition;

    /** The next backup begins only after this one, so that a batch waits for one beginning and not for a burst. */
    private boolean isBeginningBackup;

    /** From the request for an installation until its end. */
    private boolean installing;

    /** Starts that installation; null unless it waits for other jobs. */
    private Runnable waitingInstall;

    DatabaseScheduler(
            ExtensionHost host,
            DurablePorts ports,
            DatabaseHandle database,
            BatchApplier batches,
            DamageHandler damage,
            QueryQueue queries) {
        this.host = host;
        this.ports = ports;
        this.database = database;
        this.batches = batches;
        this.damage = damage;
        writes = new JobLane(host, ports, StateWorkers.Lane.WRITE);
        this.queries = queries;
        checkpoints = new JobLane(host, ports, StateWorkers.Lane.CHECKPOINT);
    }

    long lastCommand() {
        return batches.lastCommand();
    }

    /** Whether only a checkpoint can make the database usable. */
    boolean isAbandoned() {
        return database.isAbandoned();
    }

    /**
     * Whether a checkpoint must replace the database. A learner also takes one that is only as new as its own state,
     * because its leader may have sent the snapshot to correct that state.
     */
    boolean needs(Manifest manifest) {
        boolean isLearner =
                host.core().configuration().learners().contains(host.core().self());
        return isAbandoned()
                || manifest.lastCommand() > lastCommand()
                || isLearner && manifest.lastCommand() == lastCommand() && lastCommand() > 0;
    }

    long writingSinceNanos() {
        return writes.runningSinceNanos();
    }

    /** Applies the next batch of these entries, if the database is free for it. */
    void apply(Iterable<LogEntry> entries) {
        // First, or under load the database would never be level with the replica.
        startWaiting();
        if (!installing && !batches.isApplying() && !batches.start(entries, writes, damage)) {
            host.probe(DurableProbe.COMMAND_WAITS_FOR_LOG);
        }
    }

    /** Reports true when all commands that are committed now are durable, or false if the database is abandoned. */
    void sync(Consumer<Boolean> then) {
        writes.call(
                "syncing",
                () -> {
                    if (isAbandoned()) {
                        return false;
                    }
                    database.get().machine().sync();
                    return true;
                },
                synced -> {
                    if (synced) {
                        ports.observer().onSynced(lastCommand());
                    }
                    then.accept(synced);
                },
                (action, cause) -> {
                    if (damage.onFailure(action, cause)) {
                        then.accept(false);
                    }
                    return isAbandoned();
                });
    }

    /** See {@link ExternalState#scrub}. */
    void scrub(Consumer<Boolean> then) {
        if (installing) {
            then.accept(true);
            return;
        }
        byte[] position = scrubPosition;
        Consumer<Optional<byte[]>> advance = next -> {
            scrubPosition = next.orElse(new byte[0]);
            then.accept(next.isPresent());
        };
        checkpoints.call(
                "scrubbing",
                () -> isAbandoned() ? Optional.<byte[]>empty() : scrubFrom(position),
                advance,
                (action, cause) -> {
                    if (!damage.onFailure(action, cause)) {
                        ports.observer().onFailure(action, cause, false);
                    }
                    advance.accept(Optional.empty());
                    return true;
                });
    }

    /** Runs on a worker. The next process meets damage again in its first step, but no other failure. */
    private Optional<byte[]> scrubFrom(byte[] known) throws Exception {
        byte[] position = known == null ? ports.files().scrubPosition() : known;
        try {
            Optional<byte[]> next =
                    Objects.requireNonNullElse(database.get().machine().scrub(position), Optional.empty());
            ports.files().saveScrubPosition(next.orElse(new byte[0]));
            return next;
        } catch (Exception e) {
            ports.files().saveScrubPosition(DataCorruption.in(e).isPresent() ? position : new byte[0]);
            throw e;
        }
    }

    QueryQueue queries() {
        return queries;
    }

    /**
     * Takes a checkpoint even if the database is ahead of the replica. A restarted leader may be unable to commit, and
     * so to reach its database, until a member has installed that checkpoint.
     */
    void checkpointForMembers(CheckpointListener listener) {
        wantedForMembers.add(listener);
        host.execute(this::startWaiting);
    }

    /** Takes a checkpoint when the database and the replica have applied the same commands. */
    void checkpoint(CheckpointListener listener) {
        wantedCheckpoints.add(listener);
        host.execute(this::startWaiting);
    }

    void deleteCheckpoint(long id) {
        checkpoints.attempt(
                "deleting a checkpoint",
                () -> {
                    ports.files().delete(ports.files().checkpoint(id));
                    return id;
                },
                deleted -> {},
                cause -> {});
    }

    /** Makes the database durable up to the incoming checkpoint, and reports whether that was usable. */
    void install(Manifest manifest, Consumer<Boolean> then) {
        installing = true;
        if (queries.isRunning() || checkpoints.isRunning()) {
            host.probe(DurableProbe.INSTALL_WAITS_FOR_READERS);
        }
        Consumer<Boolean> resume = installed -> {
            installing = false;
            then.accept(installed);
        };
        waitingInstall = () -> {
            if (!needs(manifest)) {
                sync(resume);
                return;
            } else if (manifest.coveredIndex() < host.replica().appliedIndex() && isAbandoned()) {
                // The log has overtaken the fetch before the damage was found.
                resume.accept(false);
                return;
            }
            writes.call("installing a checkpoint", () -> database.install(manifest), objection -> {
                if (objection.isPresent()) {
                    reject(objection.get(), () -> resume.accept(false));
                    return;
                }
                batches.refresh();
                host.abandonProposals();
                ports.observer().onInstalled(manifest);
                database.setAside().ifPresent(this::onRepaired);
                resume.accept(true);
            });
        };
    }

    private void onRepaired(Path setAside) {
        batches.discardResults();
        scrubPosition = new byte[0];
        damage.onRepaired(setAside);
    }

    private void reject(Exception objection, Runnable then) {
        long lastCommand = lastCommand();
        ports.observer().onFailure("installing a checkpoint of its leader", objection, false);
        writes.run("discarding a checkpoint", () -> database.discardIncoming(lastCommand), () -> {
            if (!isAbandoned()) {
                // The database may have been opened anew.
                batches.refresh();
            }
            then.run();
        });
    }

    /** Starts the queries, the installation or the checkpoints whose turn has come. */
    void startWaiting() {
        queries.advance(!installing && !isAbandoned());
        while (isAbandoned() && !wantedCheckpoints.isEmpty()) {
            wantedCheckpoints.remove().onFailure(database.refusal());
        }
        if (waitingInstall != null && !writes.isRunning() && !queries.isRunning() && !checkpoints.isRunning()) {
            Runnable install = waitingInstall;
            waitingInstall = null;
            install.run();
        }
        while (!wantedForMembers.isEmpty() && isBetweenBatches()) {
            beginCheckpoint(wantedForMembers.remove(), /* forBackup= */ false, () -> {});
        }
        if (!wantedCheckpoints.isEmpty() && !isBeginningBackup && isLevelWithReplica()) {
            isBeginningBackup = true;
            beginCheckpoint(wantedCheckpoints.remove(), /* forBackup= */ true, () -> isBeginningBackup = false);
        }
    }

    private boolean isBetweenBatches() {
        return !installing && !batches.isApplying();
    }

    private boolean isLevelWithReplica() {
        return isBetweenBatches()
                && !host.isLoading()
                && lastCommand() <= host.replica().appliedIndex();
    }

    /** @param afterBeginning runs when the database is free again, also after a failure */
    private void beginCheckpoint(CheckpointListener listener, boolean forBackup, Runnable afterBeginning) {
        long id = ++lastCheckpointId;
        long lastCommand = lastCommand();
        long coveredIndex = Math.max(lastCommand, host.replica().appliedIndex());
        Path directory = ports.files().checkpoint(id);
        // A replica needs a checkpoint to move off a disk that is full already.
        boolean mayFillDisk = forBackup || host.core().status().disk() == DiskCondition.FULL;
        Consumer<Throwable> onFailure = cause -> {
            ports.files().release(directory);
            deleteCheckpoint(id);
            damage.onFailure("writing a checkpoint", cause);
            listener.onFailure(cause);
        };
        Consumer<DurableStateMachine.CheckpointWriter> write = writer -> checkpoints.attempt(
                "writing a checkpoint",
                () -> {
                    writer.write();
                    ports.files().release(directory);
                    database.verify(directory);
                    return new Manifest(
                            id, lastCommand, coveredIndex, ports.files().list(directory));
                },
                manifest -> {
                    ports.observer().onCheckpoint(manifest);
                    listener.onComplete(manifest, directory);
                },
                onFailure);
        listener.onBegin();
        writes.attempt(
                "beginning a checkpoint",
                () -> {
                    ports.files().allocate(directory, List.of());
                    return database.beginCheckpoint(directory, mayFillDisk);
                },
                writer -> {
                    afterBeginning.run();
                    write.accept(writer);
                },
                cause -> {
                    afterBeginning.run();
                    onFailure.accept(cause);
                });
    }
}
