package dev.seaworthy.node;

import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the user's state machine and logs its faults for its developer: exceptions with their stack trace, and calls
 * that block the replica's message processing for longer than a heartbeat.
 */
final class LoggedStateMachine implements StateMachine, IncrementalWork, DigestSource.Provider {
    private static final Logger LOG = LoggerFactory.getLogger(LoggedStateMachine.class);

    private final String name;
    private final StateMachine inner;
    private final IncrementalWork work;
    private final long slowThresholdNanos;
    private final Complaints warnings;
    private final LongConsumer appliedNanos;

    /** The time spent on the steps of the next command. */
    private long preparedNanos;

    /**
     * @param name begins every message, such as "node 3"
     * @param appliedNanos gets the time that each command has taken, with all its steps
     */
    LoggedStateMachine(
            String name, StateMachine inner, long slowThresholdNanos, Complaints warnings, LongConsumer appliedNanos) {
        this.name = name;
        this.inner = inner;
        this.work = IncrementalWork.of(inner);
        this.slowThresholdNanos = slowThresholdNanos;
        this.warnings = warnings;
        this.appliedNanos = appliedNanos;
    }

    /** Creates the rate limit for the warnings of one node or host. */
    static Complaints newWarnings() {
        return new Complaints(System::nanoTime, LOG::warn);
    }

    @Override
    public boolean prepare(long index, long timeNanos, byte[] command) {
        long begun = System.nanoTime();
        try {
            return work.prepare(index, timeNanos, command);
        } catch (RuntimeException e) {
            applyFailed(index, command, e);
            throw e;
        } finally {
            preparedNanos += warnIfSlow("to apply entry", index, begun);
        }
    }

    @Override
    public boolean needsCleanup() {
        return work.needsCleanup();
    }

    @Override
    public void cleanUp() {
        work.cleanUp();
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        long begun = System.nanoTime();
        try {
            return inner.apply(index, timeNanos, command);
        } catch (Exception e) {
            applyFailed(index, command, e);
            throw e;
        } finally {
            appliedNanos.accept(preparedNanos + warnIfSlow("to apply entry", index, begun));
            preparedNanos = 0;
        }
    }

    private void applyFailed(long index, byte[] command, Exception e) {
        LOG.error(
                "{}: the state machine threw an exception while it applied entry {}, a command of {} bytes."
                        + " Every replica that reaches this entry halts. The entry stays in the log and is applied"
                        + " again at the next start: correct the state machine on all nodes first, so that it"
                        + " answers such a command with a reply",
                name,
                index,
                command.length,
                e);
    }

    @Override
    public byte[] query(byte[] query) {
        long begun = System.nanoTime();
        try {
            return Objects.requireNonNull(inner.query(query), "the answer is null; answer with an empty array instead");
        } catch (OutOfMemoryError e) {
            throw e;
        } catch (Exception | Error e) {
            String warning = name + ": the state machine threw an exception during a query of " + query.length
                    + " bytes, which has failed";
            warnings.say("failed query", warning, line -> LOG.warn(line, e));
            // An error would halt this node, and then each one that the client asks next.
            throw new IllegalStateException("a query has failed", e);
        } finally {
            warnIfSlow("to answer a query", 0, begun);
        }
    }

    @Override
    public SnapshotView snapshot() {
        long begun = System.nanoTime();
        try {
            SnapshotView view = inner.snapshot();
            return out -> {
                try {
                    view.writeTo(out);
                } catch (RuntimeException e) {
                    if (!isOfTheDisk(e)) {
                        snapshotFailed("its state was written out", e);
                    }
                    throw e;
                }
            };
        } catch (RuntimeException e) {
            snapshotFailed("its state was captured", e);
            throw e;
        } finally {
            warnIfSlow("to capture its state", 0, begun);
        }
    }

    private void snapshotFailed(String when, RuntimeException e) {
        LOG.error(
                "{}: the state machine threw an exception while {} for a snapshot. The replica halts, and the"
                        + " others will at about the same entry. Nothing is lost: correct the state machine, and start"
                        + " the nodes again",
                name,
                when,
                e);
    }

    private static boolean isOfTheDisk(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StoreException || cause instanceof IOException) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void restore(InputStream in) throws IOException {
        try {
            inner.restore(in);
            preparedNanos = 0;
        } catch (IOException | RuntimeException e) {
            LOG.error(
                    "{}: the state machine could not be restored from a snapshot. The snapshot stays on the disk."
                            + " Correct the following cause, and start the node again",
                    name,
                    e);
            throw e;
        }
    }

    @Override
    public SnapshotLoader snapshotLoader() {
        // Asked for only when a snapshot replaces the command that is being prepared.
        preparedNanos = 0;
        return work.snapshotLoader();
    }

    @Override
    public DigestSource digestSource() {
        return DigestSource.of(inner);
    }

    @Override
    public long lastApplied() {
        return inner.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return inner.sharesArrays();
    }

    @Override
    public boolean restoresInBackground() {
        return inner.restoresInBackground();
    }

    /**
     * Returns how many nanoseconds the call has taken.
     *
     * @param index the entry that {@code what} is about; 0 for none
     */
    private long warnIfSlow(String what, long index, long begun) {
        long nanos = System.nanoTime() - begun;
        if (nanos > slowThresholdNanos) {
            long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
            String call = index == 0 ? what : what + " " + index;
            String warning = name + ": the state machine took " + millis + " ms " + call
                    + ". Meanwhile the node handled no messages; a leader that is silent for so long is replaced";
            warnings.say("slow call", warning);
        }
        return nanos;
    }
}
