package dev.seaworthy.typed.runtime;

import dev.seaworthy.typed.store.RowCursor;
import dev.seaworthy.typed.store.Rows;
import dev.seaworthy.typed.store.State;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Checks that the indexes of one replica have the entries that this process would write. Another key function or
 * condition may have written them, and no property of the code proves that two functions are the same.
 *
 * <p>Only missing entries can make an answer wrong, because {@link OpenIndex} ignores all others. The rows are
 * therefore compared with the index, in steps:
 *
 * <ul>
 *   <li>The first step precedes the first use of the index, and the others run in the background.
 *   <li>A new leader begins again, because its predecessors may have run other code.
 *   <li>A follower also checks the rows that its leader has written since the index was last used.
 * </ul>
 *
 * <p>A row without its entry fails every use of the index, until the row is gone or the code is replaced. Thread-safe.
 */
final class IndexVerifier {
    private static final int STEP_ROWS_MAX = 10_000;
    private static final int STEP_BYTES_MAX = 16 << 20;

    /** Further keys are not remembered, so the next use of the index has all rows checked in the background. */
    private static final int CHANGED_KEY_BYTES_MAX = 32 << 10;

    /** An index does not match this code. */
    static final class MismatchException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        MismatchException(IndexFormat<?, ?, ?> index, byte[] rowKey) {
            super("the index " + index.name + " lacks the row " + index.table.decodeKey(rowKey)
                    + ", so its key function"
                    + " or its condition has changed: restore them, or retire the index and add one with another name");
        }
    }

    /** Checks indexes on the state of one batch or query. Its methods throw {@link MismatchException}. */
    interface Check {
        /** For calls whose result must not depend on the process. */
        Check NONE = new Check() {};

        /** Called before each use of an index. */
        default void verify(IndexFormat<?, ?, ?> index) {}

        /** Takes the next step of an index that has unchecked rows. */
        default void advance() {}
    }

    private final Definition definition;
    private volatile List<Progress> indexes;
    private volatile boolean leads;

    IndexVerifier(Definition definition) {
        this.definition = definition;
        restart();
    }

    /** Forgets what was checked. Checks that are under way continue with their own progress. */
    void restart() {
        indexes = definition.indexes.values().stream().map(Progress::new).toList();
    }

    void onLeadership(boolean nowLeads) {
        if (nowLeads != leads) {
            leads = nowLeads;
            restart();
        }
    }

    /** Called before any call can see the outcome. */
    void onApplied(CallOutcome outcome, long position) {
        for (Progress index : leads ? List.<Progress>of() : indexes) {
            for (CallOutcome.Change change : outcome.changes()) {
                if (change.valueOrNull() != null && index.format.table.has(change.key())) {
                    index.onWritten(change.key(), position);
                }
            }
        }
    }

    boolean hasUncheckedRows() {
        for (Progress index : indexes) {
            if (index.wantsStep) {
                return true;
            }
        }
        return false;
    }

    /** @param applied gives the state without the outcomes that may never be committed */
    Check checkOf(Supplier<State> applied, CallControl control) {
        List<Progress> current = indexes;
        return current.isEmpty()
                ? Check.NONE
                : new Check() {
                    @Override
                    public void verify(IndexFormat<?, ?, ?> index) {
                        for (Progress it : current) {
                            if (it.format.equals(index) && !it.isTrusted) {
                                it.check(applied.get(), control, false);
                            }
                        }
                    }

                    @Override
                    public void advance() {
                        current.stream()
                                .filter(it -> it.wantsStep)
                                .findFirst()
                                .ifPresent(it -> it.check(applied.get(), control, true));
                    }
                };
    }

    /** What is known about one index. */
    private final class Progress {
        private final IndexFormat<?, ?, ?> format;

        /** Whether a call may use the index without a check. */
        private volatile boolean isTrusted;

        private volatile boolean wantsStep = leads;

        /** Not a monitor, because its holder runs the user's code, and the calls that wait for it can time out. */
        private final ReentrantLock checking = new ReentrantLock();

        // Guarded by that lock.
        private boolean hasFirstStep;

        /** Where the next step begins; null after the last. */
        private byte[] nextKey;

        /** Whether the last step is followed by the first. */
        private boolean repeats;

        /** Null unless the last check has failed. */
        private byte[] rowWithoutEntry;

        // Guarded by this object's lock: the keys of the rows that a follower has to check, with their positions.
        private final SortedMap<byte[], Long> written = new TreeMap<>(Arrays::compareUnsigned);
        private long writtenBytes;
        private boolean hasOverflowed;

        Progress(IndexFormat<?, ?, ?> format) {
            this.format = format;
            nextKey = format.table.prefix;
        }

        synchronized void onWritten(byte[] key, long position) {
            isTrusted = false;
            if (writtenBytes >= CHANGED_KEY_BYTES_MAX) {
                hasOverflowed = true;
            } else if (written.put(key, position) == null) {
                writtenBytes += key.length + Rows.OVERHEAD_BYTES;
            }
        }

        void check(State state, CallControl control, boolean isInBackground) {
            OpenTransaction tx = new OpenTransaction(definition, state, null, control);
            if (BackgroundTasks.firstUnfilledKey(format, tx) != null) {
                wantsStep = false;
                return;
            }
            lock();
            try {
                checkRow(rowWithoutEntry, tx);
                rowWithoutEntry = null;
                Map<byte[], Long> checked = copyOfWritten();
                // A later write is not part of this state.
                checked.values().removeIf(position -> position > state.position());
                checked.keySet().forEach(key -> checkRow(key, tx));
                if (nextKey != null && (isInBackground || !hasFirstStep)) {
                    step(tx);
                }
                if (!isInBackground && takeOverflow()) {
                    repeats = true;
                }
                if (repeats && nextKey == null) {
                    repeats = false;
                    nextKey = format.table.prefix;
                }
                onChecked(checked);
            } finally {
                wantsStep = nextKey != null && rowWithoutEntry == null;
                checking.unlock();
            }
        }

        private void lock() {
            try {
                checking.lockInterruptibly();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the call has waited for the check of the index " + format.name);
            }
        }

        private void step(OpenTransaction tx) {
            RowCursor cursor = tx.rows().scan(nextKey, Rows.endOf(format.table.prefix), false);
            Map.Entry<byte[], byte[]> row = tx.guard.control.next(cursor);
            long bytes = 0;
            for (int left = STEP_ROWS_MAX; row != null && left > 0 && bytes < STEP_BYTES_MAX; left--) {
                checkRow(row.getKey(), row.getValue(), tx);
                bytes += row.getValue().length;
                row = tx.guard.control.next(cursor);
            }
            nextKey = row == null ? null : row.getKey();
            hasFirstStep = true;
        }

        private void checkRow(byte[] key, OpenTransaction tx) {
            if (key != null) {
                checkRow(key, tx.read(key), tx);
            }
        }

        private void checkRow(byte[] key, byte[] row, OpenTransaction tx) {
            tx.guard.control.requireWanted();
            if (!new OpenIndex<>(format, tx).hasEntryOf(key, row)) {
                rowWithoutEntry = key;
                isTrusted = false;
                throw new MismatchException(format, key);
            }
        }

        private synchronized boolean takeOverflow() {
            boolean had = hasOverflowed;
            hasOverflowed = false;
            return had;
        }

        private synchronized Map<byte[], Long> copyOfWritten() {
            return new TreeMap<>(written);
        }

        private synchronized void onChecked(Map<byte[], Long> checked) {
            checked.forEach((key, position) ->
                    writtenBytes -= written.remove(key, position) ? key.length + Rows.OVERHEAD_BYTES : 0);
            isTrusted = written.isEmpty() && !hasOverflowed;
        }
    }
}
