package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ExternalState;
import java.util.function.Consumer;

/**
 * Brings the database up to a received snapshot, or replaces an abandoned one: asks the leader for a checkpoint,
 * fetches it and installs it. Ends with the leader's term, after which the next leader sends its own snapshot, or is
 * asked anew. Used on the replica's thread.
 */
final class CheckpointReceiver {
    /** Requests are repeated ever less often, because on a slow link each repetition adds to the delay. */
    private static final int BACKOFF_TICKS_MAX = 8;

    private enum Phase {
        IDLE,
        FETCHING,
        /** Syncing or installing, which cannot be abandoned. */
        FINISHING
    }

    private final ExtensionHost host;
    private final DurablePorts ports;
    private final DatabaseScheduler scheduler;
    private final JobLane transfers;
    private Phase phase = Phase.IDLE;

    /** The end of the received snapshot; 0 if there is none, because only an abandoned database is replaced. */
    private long snapshotIndex;

    private Consumer<Boolean> listener;

    /** Handles a snapshot that has arrived during the installation of a replacement; null if none has. */
    private Runnable postponed;

    private Member source;
    private long term;

    /** Null until a manifest has arrived. */
    private BlockFetch fetch;

    private long tickNanos = Long.MAX_VALUE;
    private int ticksWithoutReply;

    /** After a checkpoint that was too large, none is fetched before this time. */
    private long retryNanos = Long.MIN_VALUE;

    /** After a damaged one, none is requested before this time, so that the leader discards it. */
    private long silentUntilNanos = Long.MIN_VALUE;

    CheckpointReceiver(ExtensionHost host, DurablePorts ports, DatabaseScheduler scheduler, JobLane transfers) {
        this.host = host;
        this.ports = ports;
        this.scheduler = scheduler;
        this.transfers = transfers;
    }

    /** See {@link ExternalState#catchUp}. The core awaits one snapshot at a time. */
    void catchUp(long index, long senderTerm, Consumer<Boolean> done) {
        assert phase == Phase.IDLE || snapshotIndex == 0 : "a second snapshot while " + phase;
        if (phase == Phase.FINISHING) {
            postponed = () -> catchUp(index, senderTerm, done);
            return;
        } else if (phase == Phase.FETCHING) {
            end(false);
        }
        snapshotIndex = index;
        listener = done;
        source = host.core().leader();
        term = host.core().term();
        phase = Phase.FETCHING;
        if (source == null || term != senderTerm) {
            // A later leader may be unable to apply this far before this member has taken its own, older snapshot.
            end(false);
        } else if (scheduler.lastCommand() >= index && !scheduler.isAbandoned()
                || !host.core().bothHave(source, Capabilities.CHECKPOINTS)) {
            // A leader without the state machine has applied no command for it.
            finishWithoutCheckpoint();
        } else {
            tickNanos = Math.max(host.now(), silentUntilNanos);
        }
    }

    void onManifest(Member from, Manifest manifest) {
        if (!isFetchingFrom(from) || manifest.id() <= knownId() || manifest.coveredIndex() < wantedIndex()) {
            return;
        }
        if (fetch != null) {
            host.probe(DurableProbe.CHECKPOINT_REPLACED);
            fetch.cancel();
        }
        if (!scheduler.needs(manifest)) {
            finishWithoutCheckpoint();
        } else if (host.now() >= retryNanos) {
            ticksWithoutReply = 0;
            fetch = new BlockFetch(host, ports, transfers, source, manifest);
            fetch.start();
        }
    }

    void onBlock(Member from, Block block, byte[] hash, byte[] content) {
        if (isFetchingFrom(from) && fetch != null && fetch.onReply(block, hash, content)) {
            ticksWithoutReply = 0;
        }
    }

    /** A replacement must also have what the replica has applied, or has accepted as a snapshot. */
    private long wantedIndex() {
        if (!scheduler.isAbandoned()) {
            return snapshotIndex;
        }
        SnapshotMeta own = host.core().snapshot();
        return Math.max(
                Math.max(snapshotIndex, host.replica().appliedIndex()),
                own == null ? 0 : own.last().index());
    }

    void afterRun() {
        if (fetch != null && fetch.isOutOfSpace()) {
            fetch.cancel();
            fetch = null;
            retryNanos = host.now() + BACKOFF_TICKS_MAX * host.limits().electionTimeoutMinNanos();
            deleteIncoming();
        }
        if (phase == Phase.FETCHING && fetch != null && fetch.isComplete()) {
            phase = Phase.FINISHING;
            scheduler.install(fetch.manifest(), this::onInstallEnded);
        } else if (phase == Phase.FETCHING
                && (host.core().term() != term
                        || snapshotIndex > 0 && host.core().commitIndex() >= snapshotIndex)) {
            host.probe(DurableProbe.FETCH_ABANDONED);
            end(false);
        }
        if (phase == Phase.IDLE && scheduler.isAbandoned() && hasSource()) {
            catchUp(0, host.core().term(), repaired -> {});
        }
        if (host.now() >= tickNanos) {
            tick();
        }
    }

    private boolean hasSource() {
        RaftCore core = host.core();
        return core.role() == RoleName.FOLLOWER
                && core.leader() != null
                && core.bothHave(core.leader(), Capabilities.CHECKPOINTS);
    }

    /** The request also tells the leader to keep its checkpoint and its log. */
    private void tick() {
        tickNanos = host.now() + host.limits().electionTimeoutMinNanos();
        host.send(source, ExtensionMessage.MANIFEST_REQUEST, out -> {
            out.writeLong(wantedIndex());
            out.writeLong(knownId());
            if (snapshotIndex == 0) {
                // Older releases ignore this.
                out.writeBoolean(true);
            }
        });
        int ticks = ticksWithoutReply++;
        if (fetch != null && ticks > 0 && (Integer.bitCount(ticks) == 1 || ticks % BACKOFF_TICKS_MAX == 0)) {
            fetch.repeatRequests();
        }
    }

    long nextDeadlineNanos() {
        return tickNanos;
    }

    /** Frees the space of an abandoned fetch, which a member that follows the log again will not resume. */
    void deleteLeftovers() {
        if (phase == Phase.IDLE) {
            deleteIncoming();
        }
    }

    private void deleteIncoming() {
        transfers.run(
                "deleting an incomplete checkpoint",
                () -> ports.files().delete(ports.files().incoming()),
                () -> {});
    }

    private void onInstallEnded(boolean installed) {
        if (!installed) {
            silentUntilNanos = host.now()
                    + (CheckpointSender.IDLE_CHECKS_MAX + 3) * host.core().quorumTimeoutNanos();
        }
        end(installed);
    }

    private void finishWithoutCheckpoint() {
        host.probe(DurableProbe.CHECKPOINT_NOT_NEEDED);
        phase = Phase.FINISHING;
        scheduler.sync(this::end);
    }

    private void end(boolean complete) {
        if (fetch != null) {
            fetch.cancel();
        }
        fetch = null;
        phase = Phase.IDLE;
        tickNanos = Long.MAX_VALUE;
        Consumer<Boolean> done = listener;
        host.execute(() -> done.accept(complete));
        if (postponed != null) {
            host.execute(postponed);
            postponed = null;
        }
    }

    private boolean isFetchingFrom(Member from) {
        return phase == Phase.FETCHING && from.equals(source) && host.core().term() == term;
    }

    private long knownId() {
        return fetch == null ? 0 : fetch.manifest().id();
    }
}
