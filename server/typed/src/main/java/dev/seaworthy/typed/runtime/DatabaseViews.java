package dev.seaworthy.typed.runtime;

import dev.seaworthy.storage.leveldb.LevelDbSnapshot;
import dev.seaworthy.typed.store.State;
import dev.seaworthy.typed.store.TableDatabase;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The snapshots through which workers read a database. A call may never return, so its snapshot can be closed under it:
 * its next read then fails. Thread-safe.
 */
final class DatabaseViews {
    private final TableDatabase database;

    // Guarded by this object's lock.
    private final Map<CallControl, LevelDbSnapshot> open = new HashMap<>();
    private boolean closed;

    DatabaseViews(TableDatabase database) {
        this.database = database;
    }

    StateView viewFor(CallControl control) {
        return new StateView() {
            @Override
            public State open() {
                return State.of(register(control));
            }

            @Override
            public void close() {
                release(control::equals);
            }
        };
    }

    private synchronized LevelDbSnapshot register(CallControl control) {
        if (closed) {
            throw new IllegalStateException("the database is closed");
        }
        LevelDbSnapshot snapshot = database.snapshot();
        open.put(control, snapshot);
        return snapshot;
    }

    /** Otherwise, LevelDB would keep every file that it replaces while such a call runs. */
    void releaseCancelled() {
        release(CallControl::isCancelled);
    }

    /** Waits for the reads in progress. None can begin afterwards. */
    synchronized void close() {
        closed = true;
        release(any -> true);
    }

    private synchronized void release(Predicate<CallControl> which) {
        open.entrySet().removeIf(it -> {
            boolean matches = which.test(it.getKey());
            if (matches) {
                it.getValue().close();
            }
            return matches;
        });
    }
}
