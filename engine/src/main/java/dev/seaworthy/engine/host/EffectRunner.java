package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.entry.SnapshotChunk;
import java.util.function.Consumer;

/** Carries out the core's effects, with the payloads that came with the input being handled. Not thread safe. */
final class EffectRunner implements Consumer<Effect> {
    private static final byte[] NOTHING = {};

    private final Ports ports;
    private final RaftCore core;

    /** The term of the leader that sent the last complete snapshot. */
    private long snapshotSenderTerm;

    private final LogCache log;
    private final BatchBuilder batch;
    private final Outbox outbox;
    private final CatchUpReads catchUp;
    private final Applier applier;
    private final PendingOperations waiting;
    private long nowNanos;

    /** Entries that came with the input being handled; null if there were none. */
    private EntryBatch arrivedEntries;

    private SnapshotChunk arrivedChunk;
    private byte[] proposedCommand;
    /** Cluster time when this node became leader. From then on it advances with this node's clock. */
    private long leaderTimeNanos;

    private long leaderSinceNanos;
    private Effect.Halt haltCause;
    /** The pending write that records the halt; 0 if there is none. */
    private long haltIoSeq;

    EffectRunner(Ports ports, RaftCore core, Parts parts) {
        this.ports = ports;
        this.core = core;
        this.log = parts.log();
        this.batch = parts.batch();
        this.outbox = parts.outbox();
        this.catchUp = parts.catchUp();
        this.applier = parts.applier();
        this.waiting = parts.waiting();
    }

    /** The components of a replica, except its core. */
    record Parts(
            LogCache log,
            BatchBuilder batch,
            Outbox outbox,
            CatchUpReads catchUp,
            Applier applier,
            PendingOperations waiting,
            LogReads logReads,
            RequestedChanges changes) {}

    /** Sets the time at which the next effects are carried out. */
    void setTime(long now) {
        nowNanos = now;
    }

    void onMessage(Message message) {
        if (message instanceof Message.AppendEntries append && append.entries() instanceof EntryBatch entries) {
            arrivedEntries = entries;
        } else if (message instanceof Message.InstallSnapshot install
                && install.chunk() instanceof SnapshotChunk chunk) {
            arrivedChunk = chunk;
        }
    }

    void onProposal(byte[] command) {
        proposedCommand = command;
    }

    void onInputHandled() {
        arrivedEntries = null;
        arrivedChunk = null;
        proposedCommand = null;
    }

    /** Shows the effect to the observer, and carries it out. */
    @Override
    public void accept(Effect effect) {
        ports.observer().onEffect(effect);
        handle(effect);
    }

    private void handle(Effect next) {
        switch (next) {
            case Effect.SaveHardState effect -> saveHardState(effect);
            case Effect.TruncateLog effect -> truncateLog(effect);
            case Effect.AppendLog effect -> appendLog(effect);
            case Effect.AppendOwn effect -> appendOwn(effect);
            case Effect.CompactLog effect -> compactLog(effect);
            case Effect.InstallSnapshot effect -> installSnapshot(effect);
            case Effect.ReceiveChunk effect -> receiveChunk(effect);
            case Effect.FinishSnapshot effect -> finishSnapshot(effect);
            case Effect.SendChunk effect -> catchUp.send(effect);
            case Effect.DropSnapshot effect -> applier.drop(effect.snapshot());
            case Effect.Send effect -> outbox.add(effect);
            case Effect.SendEntries effect -> sendEntries(effect);
            case Effect.AdvanceCommit _ -> {
                // The replica applies entries at the end of its run.
            }
            case Effect.ReadReady effect -> waiting.reads().onConfirmed(effect, nowNanos);
            case Effect.ReadFailed effect -> waiting.reads().onFailed(effect, core.leaderId());
            case Effect.ChangeRole effect -> changeRole(effect);
            case Effect.ActivateConfiguration _, Effect.Ignore _ -> {}
            case Effect.EndTransfer effect -> endTransfer(effect);
            case Effect.Halt effect -> halt(effect);
        }
    }

    private void saveHardState(Effect.SaveHardState effect) {
        batch.hardState(effect.state(), effect.ioSeq());
        if (core.isHalted() && effect.state().halt() != null) {
            // A halted replica submits nothing at the end of its run.
            haltIoSeq = effect.ioSeq();
            ports.store().submit(batch.build());
        }
    }

    private void truncateLog(Effect.TruncateLog effect) {
        log.truncateFrom(effect.fromIndex());
        batch.truncate(effect.fromIndex(), effect.ioSeq());
    }

    private void appendLog(Effect.AppendLog effect) {
        if (proposedCommand != null) {
            append(
                    new LogEntry(
                            effect.firstIndex(), effect.leaderTerm(), EntryKind.COMMAND, timeNow(), proposedCommand),
                    effect.ioSeq());
            return;
        }
        long firstArrived = effect.lastIndex() - arrivedEntries.count() + 1;
        for (long index = effect.firstIndex(); index <= effect.lastIndex(); index++) {
            append(arrivedEntries.entries().get((int) (index - firstArrived)), effect.ioSeq());
        }
    }

    private void appendOwn(Effect.AppendOwn effect) {
        byte[] payload = effect.configuration() == null ? NOTHING : ConfigurationCodec.encode(effect.configuration());
        append(new LogEntry(effect.index(), core.term(), effect.kind(), timeNow(), payload), effect.ioSeq());
    }

    private void compactLog(Effect.CompactLog effect) {
        log.compactTo(effect.base().index());
        batch.start(new LogStart(effect.snapshot(), effect.base()), effect.ioSeq());
        waiting.snapshots().written(effect.ioSeq(), effect.snapshot().last().index());
    }

    private void installSnapshot(Effect.InstallSnapshot effect) {
        SnapshotMeta snapshot = effect.snapshot();
        batch.truncate(1, effect.ioSeq());
        batch.start(new LogStart(snapshot, snapshot.last()), effect.ioSeq());
        log.reset(snapshot.last(), snapshot.timeNanos());
        // Before anything else is applied: later entries build on the snapshot's state, not on the current one.
        String failure = applier.install(snapshot, nowNanos);
        if (failure != null) {
            core.onFailure(nowNanos, HaltCode.STORAGE_FAILED, failure);
        }
        waiting.snapshots().written(effect.ioSeq(), snapshot.last().index());
    }

    private void receiveChunk(Effect.ReceiveChunk effect) {
        byte[] content = arrivedChunk == null ? NOTHING : arrivedChunk.content();
        ports.snapshots().receive(effect.snapshot(), effect.offset(), content);
    }

    private void finishSnapshot(Effect.FinishSnapshot effect) {
        snapshotSenderTerm = core.term();
        ports.snapshots().finish(effect.snapshot());
    }

    long snapshotSenderTerm() {
        return snapshotSenderTerm;
    }

    private void sendEntries(Effect.SendEntries effect) {
        Message.AppendEntries header = effect.header();
        long first = header.prev().index() + 1;
        if (first > effect.lastIndex()) {
            outbox.transmit(header);
        } else if (first < log.firstIndex()) {
            long lastRead = Math.min(effect.lastIndex(), log.firstIndex() - 1);
            catchUp.send(header, lastRead, log.between(lastRead + 1, effect.lastIndex()));
        } else {
            outbox.transmit(header.withEntries(new EntryBatch(log.between(first, effect.lastIndex()))));
        }
    }

    private void changeRole(Effect.ChangeRole effect) {
        if (effect.role() == RoleName.LEADER) {
            leaderTimeNanos = log.lastTimeNanos();
            leaderSinceNanos = nowNanos;
            // Report earlier proposals as lost now, so that new ones are not reported with them.
            waiting.onLeadershipLost();
        } else {
            waiting.leadershipLost(effect.reason(), core.commitIndex());
            waiting.reads().failBeyond(core.commitIndex(), effect.reason(), effect.leaderId());
        }
    }

    private void endTransfer(Effect.EndTransfer effect) {
        waiting.endTransfer(
                effect.reason() == Reason.TRANSFERRED
                        ? new TransferOutcome.HandedOver(effect.target())
                        : new TransferOutcome.Failed(effect.reason(), core.leaderId()));
    }

    private void halt(Effect.Halt effect) {
        // The replica ends all requests at the end of its run.
        haltCause = effect;
    }

    /** Every write up to this one is durable, or never will be. */
    void onWritesEnded(long ioSeq) {
        haltIoSeq = ioSeq >= haltIoSeq ? 0 : haltIoSeq;
    }

    boolean isRecordingHalt() {
        return haltIoSeq != 0;
    }

    /** Null until the core has halted. */
    Effect.Halt haltCause() {
        return haltCause;
    }

    private void append(LogEntry entry, long ioSeq) {
        log.append(entry);
        batch.append(entry, ioSeq);
        ports.observer().onAppended(entry);
    }

    /** The cluster time that this node, as the leader, gives an entry now. */
    long timeNow() {
        return Math.max(log.lastTimeNanos(), leaderTimeNanos + (nowNanos - leaderSinceNanos));
    }
}
