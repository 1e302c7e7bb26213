package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.machine.DataCorruption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what follows when a database proves damaged. The replica abandons it: it applies and answers nothing, and
 * hands its leadership over, while the {@link CheckpointReceiver} fetches a replacement. It still votes and stores
 * entries, because its log is intact, and the replica with an intact database may need it for a quorum.
 *
 * <p>Nothing is recorded on disk. The damaged block is itself the evidence, and stays in place until its replacement is
 * durable. A later process finds it again before it could use it. Used on the replica's thread.
 */
final class DamageHandler {
    private final ExtensionHost host;
    private final DatabaseHandle database;
    private final DurableObserver observer;
    private final List<Runnable> afterRepair = new ArrayList<>();
    private long sinceNanos = Long.MAX_VALUE;

    DamageHandler(ExtensionHost host, DatabaseHandle database, DurableObserver observer) {
        this.host = host;
        this.database = database;
        this.observer = observer;
        if (database.isAbandoned()) {
            onDamage("opening it", database.damage());
        } else if (database.get().machine() instanceof Audited audited) {
            audited.damageAtOpening().ifPresent(cause -> onDamage("opening it", cause));
        }
        sinceNanos = database.isAbandoned() ? host.now() : Long.MAX_VALUE;
    }

    /** Returns whether a replacement will remedy this failure of the database, so that it needs no other handling. */
    boolean onFailure(String action, Throwable cause) {
        if (!database.isAbandoned() && DataCorruption.in(cause).isPresent()) {
            onDamage(action, cause);
        }
        return database.isAbandoned();
    }

    private void onDamage(String action, Throwable cause) {
        DataCorruption found = DataCorruption.in(cause).orElseThrow();
        if (!isSoleVoter()) {
            database.abandon(cause);
            sinceNanos = host.now();
            host.probe(DurableProbe.DATABASE_ABANDONED);
            observer.onDamaged(action, found);
        } else if (database.keepDamaged()) {
            // What is readable is worth more than nothing.
            observer.onOnlyCopyDamaged(action, found);
        }
    }

    /** Only a leader sends checkpoints, so learners cannot help. */
    private boolean isSoleVoter() {
        Configuration members = host.core().configuration();
        return !members.isJoint() && members.voters().equals(List.of(host.core().self()));
    }

    /** When the database was abandoned; {@link Long#MAX_VALUE} if it is in use. */
    long sinceNanos() {
        return sinceNanos;
    }

    /** Runs a task when the abandoned database has been replaced. */
    void afterRepair(Runnable task) {
        afterRepair.add(task);
    }

    /** A checkpoint has replaced the abandoned database. */
    void onRepaired(Path setAside) {
        database.resume();
        sinceNanos = Long.MAX_VALUE;
        observer.onRepaired(setAside);
        afterRepair.forEach(host::execute);
        afterRepair.clear();
    }

    /** Halts a replica that waits for a checkpoint which no member can send. */
    void afterRun() {
        if (database.isAbandoned() && isSoleVoter()) {
            observer.onFailure("reading its files", database.damage(), true);
            host.replica()
                    .stateMachineFailed("the database is damaged, and no other voter has a copy: " + database.damage());
        }
    }
}
