package dev.seaworthy.service.ops;

import io.prometheus.metrics.core.metrics.Counter;

/** The metrics of a durable state machine. Thread-safe. */
public final class DurableMeters {
    private final Counter transactions;
    private final Counter commands;
    private final Counter checkpoints;
    private final Counter installations;
    private final Counter receivedBytes;
    private final Counter reusedBytes;
    private final Counter failures;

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
        member.gauge(
                "seaworthy_durable_synced_index",
                "Last command that this process has made durable in the database.",
                () -> syncedIndex);
    }

    /** Records a committed batch. */
    public void recordTransaction(int commandCount) {
        transactions.inc();
        commands.inc(commandCount);
    }

    /** Records that the database is durable up to a log index. */
    public void recordSync(long index) {
        syncedIndex = index;
    }

    /** Records a complete checkpoint of this member. */
    public void recordCheckpoint() {
        checkpoints.inc();
    }

    /** Records a block of a checkpoint that is being fetched. */
    public void recordBlock(int bytes, boolean reused) {
        (reused ? reusedBytes : receivedBytes).inc(bytes);
    }

    /** Records that a checkpoint up to a log index has replaced the database. */
    public void recordInstallation(long index) {
        installations.inc();

        syncedIndex = index;
    }

    /** Records a failed job. */
    public void recordFailure() {
        failures.inc();
    }
}
