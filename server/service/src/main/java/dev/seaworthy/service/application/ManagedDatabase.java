package dev.seaworthy.service.application;

import dev.seaworthy.engine.durable.DatabaseLifeCycle;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database of one replica of a member or a host, from its opening to its deletion. Performs the steps of its
 * {@link DatabaseLifeCycle} on the pool for files. Thread-safe.
 */
final class ManagedDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(ManagedDatabase.class);

    /** How long to wait for a call of the state machine when its process stops. */
    static final long CLOSE_SECONDS = 30;

    private final Path directory;
    private final StateDirectory files;
    private final Executor filePool;
    private final CompletableFuture<DurableApplication> opened = new CompletableFuture<>();

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CompletableFuture<Void> deleted = new CompletableFuture<>();

    /** Guarded by this object's lock. */
    private final DatabaseLifeCycle lifeCycle = new DatabaseLifeCycle(this::onPhase);

    ManagedDatabase(Path directory, Executor filePool) {
        this.directory = directory;
        this.filePool = filePool;
        files = new StateDirectory(directory);
    }

    /**
     * Opens the database, unless it is closed first.
     *
     * @param done called when that has succeeded or failed
     */
    void open(Executor executor, Supplier<DurableApplication> opener, Runnable done) {
        submit(executor, () -> {
            try {
                opened.complete(opener.get());
            } catch (RuntimeException | Error e) {
                opened.completeExceptionally(e);
            }
            done.run();
        });
    }

    StateDirectory files() {
        return files;
    }

    /** @param replica runs the completion of a job, and the replica after it */
    StateWorkers workers(BiConsumer<StateWorkers.Lane, Runnable> lanes, Executor replica) {
        return (lane, work, done) -> submit(job -> lanes.accept(lane, job), () -> {
            work.run();
            replica.execute(done);
        });
    }

    /** The application, once the opening has ended. Throws what that has thrown. */
    DurableApplication application() {
        try {
            return opened.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** Runs a job on a pool, unless the database is closed before its turn. */
    private void submit(Executor pool, Runnable job) {
        pool.execute(() -> {
            if (beginJob()) {
                try {
                    job.run();
                } finally {
                    endJob();
                }
            }
        });
    }

    private synchronized boolean beginJob() {
        return lifeCycle.beginJob();
    }

    private synchronized void endJob() {
        lifeCycle.endJob();
    }

    private void onPhase(DatabaseLifeCycle.Phase phase) {
        switch (phase) {
            case CLOSING -> perform(this::closeNow, closed);
            case DELETING -> perform(() -> deleteFiles(directory), deleted);
            default -> {}
        }
    }

    private void perform(Runnable step, CompletableFuture<Void> done) {
        filePool.execute(() -> {
            try {
                step.run();
            } finally {
                synchronized (this) {
                    lifeCycle.onStepDone();
                }
                done.complete(null);
            }
        });
    }

    /** Closes the database when its running jobs have ended. May be repeated. The future never fails. */
    synchronized CompletableFuture<Void> close() {
        lifeCycle.close();
        return closed;
    }

    private void closeNow() {
        try {
            if (opened.isDone() && !opened.isCompletedExceptionally()) {
                try {
                    opened.join().close();
                } finally {
                    files.deleteCheckpoints();
                }
            }
        } catch (Exception | Error e) {
            LOG.error("closing the durable state machine in {} has failed", directory, e);
        }
    }

    /** Closes the database and deletes its files. The future never fails. */
    synchronized CompletableFuture<Void> delete() {
        lifeCycle.delete();
        return deleted;
    }

    /** The next start deletes what is left after a failure or a crash. */
    static void deleteFiles(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("{} belongs to a removed replica, but cannot be deleted: {}", directory, e.toString());
        }
    }
}
