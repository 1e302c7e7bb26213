package dev.seaworthy.service.ops;

import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.durable.NoSpaceException;
import dev.seaworthy.engine.machine.DataCorruption;
import dev.seaworthy.node.transport.Complaints;
import io.prometheus.metrics.core.metrics.Counter;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the events of durable state machines on to the log and the metrics. Thread-safe. */
public final class DurableMeters {
    private static final Logger LOG = LoggerFactory.getLogger(DurableMeters.class);
    private final Counter transactions;
    private final Counter commands;
    private final Counter checkpoints;
    private final Counter installations;
    private final Counter receivedBytes;
    private final Counter reusedBytes;
    private final Counter failures;
    private final Counter damaged;

    private volatile long syncedIndex;

    /** Adds them to a member's metrics. */
    public DurableMeters(Meters member) {

        transactions =
                member.counter("seaworthy_durable_transactions_total", "Batches that the database has committed.");
        commands = member.counter("seaworthy_durable_commands_total", "Commands in committed batches.");
        checkpoints = member.counter(
                "seaworthy_durable_checkpoints_written_total", "Checkpoints written for members and backups.");
        installations = member.counter(
                "seaworthy_durable_checkpoints_installed_total", "Checkpoints that have replaced the database.");
        receivedBytes = member.counter(
                "seaworthy_durable_received_bytes_total", "Bytes of checkpoints that a leader has sent.");
        reusedBytes = member.counter(
                "seaworthy_durable_reused_bytes_total", "Bytes of checkpoints that this member already had.");
        failures = member.counter(
                "seaworthy_durable_failures_total", "Failed calls of the database or its files, including queries.");
        damaged = member.counter("seaworthy_durable_damaged_total", "Databases that were found damaged.");
        member.gauge(
                "seaworthy_durable_synced_index",
                "Last command that this process has made durable in the database.",
                () -> syncedIndex);
    }

    /**
     * Returns the observer for one replica.
     *
     * @param subject names the replica in the log
     * @param onHalt what a fatal failure means, and its remedy
     */
    public DurableObserver observer(String subject, String onHalt) {
        Complaints warnings = new Complaints(System::nanoTime, LOG::warn);
        return new DurableObserver() {
            @Override
            public void onCommitted(long index, int commandCount) {
                transactions.inc();
                commands.inc(commandCount);
            }

            @Override
            public void onSynced(long index) {
                syncedIndex = index;
            }

            @Override
            public void onCheckpoint(Manifest manifest) {
                checkpoints.inc();
                log(subject, "has written", manifest);
            }

            @Override
            public void onFetching(Manifest manifest) {
                log(subject, "fetches", manifest);
            }

            @Override
            public void onBlock(int bytes, boolean reused) {
                (reused ? reusedBytes : receivedBytes).inc(bytes);
            }

            @Override
            public void onInstalled(Manifest manifest) {
                installations.inc();
                syncedIndex = manifest.lastCommand();
                log(subject, "has installed", manifest);
            }

            @Override
            public void onDamaged(String action, DataCorruption damage) {
                damaged.inc();
                LOG.error(
                        "{}: its database is damaged, as found while {}: {}. It stops serving until it has fetched a"
                                + " checkpoint from another replica; see docs/operators/damage.md",
                        subject,
                        action,
                        damage.evidence());
            }

            @Override
            public void onOnlyCopyDamaged(String action, DataCorruption damage) {
                damaged.inc();
                LOG.error(
                        "{}: its database is damaged, as found while {}: {}. No other voter has a copy, so it needs a"
                                + " recovery; see docs/operators/damage.md",
                        subject,
                        action,
                        damage.evidence());
            }

            @Override
            public void onRepaired(Path setAside) {
                LOG.warn(
                        "{} serves again with the database of its leader. Check the disk. The damaged database is in"
                                + " {}, and may be deleted",
                        subject,
                        setAside);
            }

            @Override
            public void onFailure(String action, Throwable cause, boolean fatal) {
                failures.inc();
                String message = subject + ": the durable state machine failed while " + action;
                if (fatal) {
                    LOG.error("{}. {}", message, onHalt, cause);
                } else if (cause instanceof NoSpaceException) {
                    warnings.say(action, subject + ": " + cause.getMessage(), LOG::warn);
                } else {
                    // Clients can make queries fail at any rate.
                    warnings.say(action + cause.getClass().getName(), message, line -> LOG.warn(line, cause));
                }
            }
        };
    }

    private static void log(String subject, String action, Manifest manifest) {
        LOG.info(
                "{} {} a checkpoint of {} bytes, up to entry {}",
                subject,
                action,
                manifest.bytes(),
                manifest.coveredIndex());
    }
}
