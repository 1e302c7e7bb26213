package dev.seaworthy.node;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachineMonitor;
import dev.seaworthy.node.transport.Complaints;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the faults of a state machine for its developer: exceptions with their stack trace, and calls that block the
 * replica's message processing for longer than a heartbeat.
 */
final class StateMachineLog implements StateMachineMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(StateMachineLog.class);

    private final String name;
    private final long slowThresholdNanos;
    private final Complaints warnings;
    private final LongConsumer appliedNanos;

    private long begunNanos;

    /** The last command that had a step, and the time of all its steps. */
    private long commandIndex;

    private long commandNanos;

    /**
     * @param name begins every message, such as "node 3"
     * @param appliedNanos gets the time that each command has taken, with all its steps
     */
    StateMachineLog(String name, long slowThresholdNanos, Complaints warnings, LongConsumer appliedNanos) {
        this.name = name;
        this.slowThresholdNanos = slowThresholdNanos;
        this.warnings = warnings;
        this.appliedNanos = appliedNanos;
    }

    /** Creates the rate limit for the warnings of one node or host. */
    static Complaints newWarnings() {
        return new Complaints(System::nanoTime, LOG::warn);
    }

    @Override
    public void onBegin() {
        begunNanos = System.nanoTime();
    }

    @Override
    public void onEnd(Call call, long index) {
        long nanos = System.nanoTime() - begunNanos;
        if (index != 0) {
            commandNanos = index == commandIndex ? commandNanos + nanos : nanos;
            commandIndex = index;
        }
        if (call == Call.APPLY) {
            appliedNanos.accept(commandNanos);
        }
        if (nanos > slowThresholdNanos) {
            String what = switch (call) {
                case PREPARE, APPLY -> "apply entry " + index;
                case QUERY -> "answer a query";
                case CAPTURE -> "capture its state";
            };
            warnings.say(
                    "slow call",
                    name + ": the state machine took " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms to " + what
                            + ". Meanwhile the node handled no messages; a leader that is silent for so long is"
                            + " replaced");
        }
    }

    @Override
    public void onCommandFailed(long index, byte[] command, Exception failure) {
        LOG.error(
                "{}: the state machine threw an exception while it applied entry {}, a command of {} bytes."
                        + " Every replica that reaches this entry halts. The entry stays in the log and is applied"
                        + " again at the next start: correct the state machine on all nodes first, so that it"
                        + " answers such a command with a reply",
                name,
                index,
                command.length,
                failure);
    }

    @Override
    public void onQueryFailed(byte[] query, Throwable failure) {
        String warning = name + ": the state machine threw an exception during a query of " + query.length
                + " bytes, which has failed";
        warnings.say("failed query", warning, line -> LOG.warn(line, failure));
    }

    @Override
    public void onCaptureFailed(RuntimeException failure) {
        onSnapshotFailed("its state was captured", failure);
    }

    @Override
    public SnapshotView observe(SnapshotView view) {
        return out -> {
            try {
                view.writeTo(out);
            } catch (RuntimeException e) {
                if (!hasCause(e, StoreException.class) && !hasCause(e, IOException.class)) {
                    onSnapshotFailed("its state was written out", e);
                }
                throw e;
            }
        };
    }

    private void onSnapshotFailed(String when, RuntimeException failure) {
        LOG.error(
                "{}: the state machine threw an exception while {} for a snapshot. The replica halts, and the"
                        + " others will at about the same entry. Nothing is lost: correct the state machine, and start"
                        + " the nodes again",
                name,
                when,
                failure);
    }

    @Override
    public void onRestoreFailed(Exception failure) {
        if (!hasCause(failure, StoreException.class)) {
            LOG.error(
                    "{}: the state machine could not be restored from a snapshot. The snapshot stays on the disk."
                            + " Correct the following cause, and start the node again",
                    name,
                    failure);
        }
    }

    private static boolean hasCause(Throwable failure, Class<? extends Exception> type) {
        return failure != null && (type.isInstance(failure) || hasCause(failure.getCause(), type));
    }
}
