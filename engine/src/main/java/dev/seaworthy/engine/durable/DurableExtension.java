package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.QueryQueue;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ExternalState;
import dev.seaworthy.engine.host.ReadOutcome;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Connects a database to the loop of its replica. */
final class DurableExtension implements ExternalState {
    private final DurablePorts ports;
    private final DatabaseHandle database;
    private final BatchApplier batches;
    private final CommandPrefix prefix;
    private final DurableLimits limits;

    /** Set before the start. */
    EvaluationPorts evaluation;

    // Null until the start.
    private ExtensionHost host;
    private DamageHandler damage;
    private DatabaseScheduler scheduler;
    private CheckpointSender sender;
    private CheckpointReceiver receiver;

    /** Saves the replica's snapshot; null unless that waits for members to catch up. */
    private Runnable postponedSave;

    /** The last entry of that snapshot. */
    private long postponedIndex;

    /** The index that a requested snapshot must cover. */
    private long requestedIndex;

    private boolean isDisputed;

    DurableExtension(
            DurablePorts ports,
            DatabaseHandle database,
            BatchApplier batches,
            CommandPrefix prefix,
            DurableLimits limits) {
        this.ports = ports;
        this.database = database;
        this.batches = batches;
        this.prefix = prefix;
        this.limits = limits;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
        damage = new DamageHandler(host, database, ports.observer());
        scheduler = new DatabaseScheduler(host, ports, database, batches, damage, newQueryQueue());
        JobLane transfers = new JobLane(host, ports, StateWorkers.Lane.TRANSFER);
        sender = new CheckpointSender(host, ports.files(), scheduler, transfers, limits);
        receiver = new CheckpointReceiver(host, ports, scheduler, transfers);
    }

    /** Closing a database waits for the jobs of its lanes, but an evaluator's query may never return. */
    private QueryQueue newQueryQueue() {
        return new QueryQueue(
                host,
                new DatabaseQueries(host, database, batches, damage, ports.observer()),
                batches.evaluator() != null
                        ? evaluation
                        : evaluation.withWorkers(
                                (work, done) -> ports.workers().submit(StateWorkers.Lane.QUERY, work, done)),
                limits.waitingQueriesMax(),
                limits.runningQueriesMax());
    }

    ExtensionHost host() {
        return host;
    }

    DatabaseScheduler scheduler() {
        return scheduler;
    }

    @Override
    public boolean prepare(LogEntry next, Iterable<LogEntry> entries) {
        if (!batches.lacks(next)) {
            return true;
        }
        scheduler.apply(entries);
        return false;
    }

    @Override
    public boolean query(byte[] query, ReadOutcome.Listener listener) {
        if (!prefix.matches(query)) {
            return false;
        }
        if (host.core().lastEntry().index() == 0 && batches.lastCommand() > 0) {
            // An abandoned restore may have left this database, which is then no state of the group.
            listener.onOutcome(
                    new ReadOutcome.Failed(Reason.NO_LEADER, host.core().leaderId()));
        } else {
            scheduler.queries().add(prefix.remove(query), listener);
        }
        return true;
    }

    @Override
    public boolean isBacklogged() {
        return database.isAbandoned()
                || host.core().lastEntry().index() - host.replica().appliedIndex() >= limits.backlogEntriesMax();
    }

    @Override
    public long abandonedSinceNanos() {
        if (damage == null) {
            return database.isAbandoned() ? 0 : Long.MAX_VALUE;
        }
        return damage.sinceNanos();
    }

    @Override
    public boolean isAbandonedAt(Member member) {
        return member.equals(host.core().self()) ? database.isAbandoned() : sender.repairs(member);
    }

    @Override
    public boolean onReadFailure(Throwable cause) {
        return damage.onFailure("evaluating a call", cause);
    }

    @Override
    public void scrub(Consumer<Boolean> listener) {
        scheduler.scrub(listener);
    }

    @Override
    public boolean cannotSendCheckpoints() {
        return sender.isFailing();
    }

    @Override
    public boolean hasFailedVerification() {
        return database.hasFailedVerification();
    }

    @Override
    public long busySinceNanos() {
        return scheduler == null ? Long.MAX_VALUE : scheduler.writingSinceNanos();
    }

    @Override
    public void beforeSnapshot(Runnable save) {
        receiver.deleteLeftovers();
        postponedIndex = host.replica().appliedIndex();
        syncBefore(save);
    }

    private void syncBefore(Runnable save) {
        scheduler.sync(synced -> {
            if (!synced) {
                damage.afterRepair(() -> syncBefore(save));
                return;
            }
            postponedSave = save;
            if (sender.needsLog(postponedIndex)) {
                host.probe(DurableProbe.COMPACTION_POSTPONED);
            }
        });
    }

    @Override
    public void onSnapshotRequested(long index) {
        requestedIndex = index;
    }

    @Override
    public void catchUp(SnapshotMeta snapshot, long senderTerm, Consumer<Boolean> listener) {
        receiver.catchUp(snapshot.last().index(), senderTerm, listener);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream in) throws IOException {
        switch (type) {
            case MANIFEST_REQUEST ->
                sender.onManifestRequest(from, in.readLong(), in.readLong(), in.available() > 0 && in.readBoolean());
            case MANIFEST_REPLY -> receiver.onManifest(from, Manifest.read(in));
            case BLOCK_REQUEST ->
                sender.onBlockRequest(from, Block.read(in), Encodable.readBytes(in), Encodable.readBytes(in));
            case BLOCK_REPLY ->
                receiver.onBlock(from, Block.read(in), Encodable.readBytes(in), Encodable.readBytes(in));
            default -> {}
        }
    }

    @Override
    public void afterRun() {
        damage.afterRun();
        verifyIfDisputed();
        sender.afterRun();
        receiver.afterRun();
        scheduler.startWaiting();
        if (postponedSave != null
                && (!sender.needsLog(postponedIndex)
                        || requestedIndex > host.core().status().snapshotIndex())) {
            postponedSave.run();
            postponedSave = null;
        }
        long lastIndex = host.core().lastEntry().index();
        if (host.core().role() == RoleName.LEADER && batches.lastCommand() > lastIndex) {
            // §5.4: a leader has all committed entries. It would otherwise skip new commands.
            host.replica()
                    .stateMachineFailed("the durable state machine has applied entry " + batches.lastCommand()
                            + ", but the cluster's log ends at " + lastIndex
                            + ": its files belong to another cluster, so replace this member");
        }
    }

    /**
     * Without a majority, digests do not say which replica is wrong. But the checkpoint of a service fails as damage if
     * its rows do not match their own digest, and the database is then replaced.
     */
    private void verifyIfDisputed() {
        boolean wasDisputed = isDisputed;
        isDisputed = host.isStateDisputed();
        if (isDisputed && !wasDisputed && batches.evaluator() != null && !database.isAbandoned()) {
            scheduler.checkpointForMembers(new CheckpointListener() {
                @Override
                public void onComplete(Manifest manifest, Path directory) {
                    scheduler.deleteCheckpoint(manifest.id());
                }

                @Override
                public void onFailure(Throwable cause) {
                    // The scheduler has handled any damage.
                }
            });
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return Math.min(
                scheduler.queries().nextDeadlineNanos(),
                Math.min(sender.nextDeadlineNanos(), receiver.nextDeadlineNanos()));
    }

    @Override
    public void stop() {
        if (scheduler != null) {
            scheduler.queries().failAll();
        }
    }
}
