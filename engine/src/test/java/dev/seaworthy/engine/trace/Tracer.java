package dev.seaworthy.engine.trace;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.ReplicaObserver;

/**
 * Traces a replica as {@link TraceEvent}s: one for each effect of the core, each message sent or received, and each
 * entry applied. Called on the replica's thread.
 */
public final class Tracer implements ReplicaObserver {
    private final TraceSink sink;

    /** Creates a tracer that passes each event to {@code sink} immediately. */
    public Tracer(TraceSink sink) {
        this.sink = sink;
    }

    @Override
    public void onEffect(Effect effect) {
        handle(effect);
    }

    @Override
    public void onSent(Message message) {
        emit(MessageFields.of("sent", message));
    }

    @Override
    public void onReceived(Message message) {
        emit(MessageFields.of("received", message));
    }

    @Override
    public void onApplied(LogEntry entry, byte[] result) {
        emit(named("applied")
                .with("entry", new EntryId(entry.term(), entry.index()))
                .with("kind", entry.kind()));
    }

    @Override
    public void onSnapshotCaptured(EntryId last) {
        emit(named("snapshot-captured").with("snapshot", last));
    }

    @Override
    public void onRestored(SnapshotMeta snapshot) {
        emit(named("restored").with("snapshot", snapshot).with("bytes", snapshot.bytes()));
    }

    @Override
    public void onRefused(Reason reason) {
        emit(named("refused").with("reason", reason));
    }

    @Override
    public void onDiskCondition(DiskCondition condition) {
        emit(named("disk").with("condition", condition));
    }

    private void handle(Effect next) {
        switch (next) {
            case Effect.SaveHardState effect -> saveHardState(effect);
            case Effect.TruncateLog effect ->
                emit(named("truncate")
                        .with("from", effect.fromIndex())
                        .with("term", effect.leaderTerm())
                        .with("io", effect.ioSeq()));
            case Effect.AppendLog effect -> appendLog(effect);
            case Effect.AppendOwn effect ->
                emit(named("append-own")
                        .with("index", effect.index())
                        .with("kind", effect.kind())
                        .with("io", effect.ioSeq()));
            case Effect.CompactLog effect ->
                emit(named("compact")
                        .with("snapshot", effect.snapshot())
                        .with("base", effect.base())
                        .with("io", effect.ioSeq()));
            case Effect.InstallSnapshot effect ->
                emit(named("install").with("snapshot", effect.snapshot()).with("io", effect.ioSeq()));
            case Effect.ReceiveChunk effect ->
                emit(named("receive-chunk").with("snapshot", effect.snapshot()).with("offset", effect.offset()));
            case Effect.FinishSnapshot effect -> emit(named("finish-snapshot").with("snapshot", effect.snapshot()));
            case Effect.SendChunk effect -> sendChunk(effect);
            case Effect.DropSnapshot effect -> emit(named("drop-snapshot").with("snapshot", effect.snapshot()));
            case Effect.Send effect ->
                emit(MessageFields.of("send", effect.message()).with("after-io", effect.afterIo()));
            case Effect.SendEntries effect ->
                emit(MessageFields.of("send-entries", effect.header()).with("last", effect.lastIndex()));
            case Effect.AdvanceCommit effect -> emit(named("commit").with("index", effect.commitIndex()));
            case Effect.ReadReady effect ->
                emit(named("read-ready").with("read", effect.sequence()).with("index", effect.readIndex()));
            case Effect.ReadFailed effect ->
                emit(named("read-failed").with("read", effect.sequence()).with("reason", effect.reason()));
            case Effect.ChangeRole effect -> changeRole(effect);
            case Effect.ActivateConfiguration effect ->
                emit(named("configuration").with("index", effect.index()).with("members", effect.configuration()));
            case Effect.EndTransfer effect ->
                emit(named("transfer-ended").with("target", effect.target()).with("reason", effect.reason()));
            case Effect.Ignore effect ->
                emit(MessageFields.of("ignored", effect.message()).with("reason", effect.reason()));
            case Effect.Halt effect ->
                emit(named("halt").with("code", effect.code()).with("evidence", effect.evidence()));
        }
    }

    private void saveHardState(Effect.SaveHardState effect) {
        emit(named("hard-state")
                .with("term", effect.state().term())
                .with("vote", effect.state().votedFor())
                .with("incarnation", effect.state().incarnation())
                .with("recovering", effect.state().recovering())
                .with("io", effect.ioSeq()));
    }

    private void appendLog(Effect.AppendLog effect) {
        emit(named("append")
                .with("first", effect.firstIndex())
                .with("last", effect.lastIndex())
                .with("term", effect.leaderTerm())
                .with("io", effect.ioSeq()));
    }

    private void sendChunk(Effect.SendChunk effect) {
        emit(named("send-chunk")
                .with("to", effect.header().to())
                .with("snapshot", effect.header().snapshot())
                .with("offset", effect.header().offset())
                .with("bytes", effect.bytes()));
    }

    private void changeRole(Effect.ChangeRole effect) {
        emit(named("role")
                .with("role", effect.role())
                .with("term", effect.term())
                .with("leader", effect.leaderId())
                .with("reason", effect.reason()));
    }

    private static TraceEventBuilder named(String name) {
        return new TraceEventBuilder(name);
    }

    private void emit(TraceEventBuilder line) {
        sink.accept(line.event());
    }
}
