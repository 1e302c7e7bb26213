package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.ClocklessCore;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Carries out the effects of one process on a {@link HostState}, in the order of the production host. */
final class HostEffects {
    private final ClusterTemplate blueprint;
    private final RaftCore core;
    private final HostState host;
    private final Consumer<Observation> observer;
    private List<LogEntry> offered = List.of();
    private long appliedIndex;

    /** The newest write since the last flush; 0 if there is none. */
    private long io;

    HostEffects(ClusterTemplate blueprint, RaftCore core, HostState host, Consumer<Observation> observer) {
        this.blueprint = blueprint;
        this.core = core;
        this.host = host;
        this.observer = observer;
        appliedIndex = core.commitIndex();
    }

    /** Notes the entries that came with the event. */
    void offer(List<LogEntry> entries) {
        offered = entries;
    }

    /** Ends an event: carries out its effects, sends what is due, submits one batch, applies and answers reads. */
    void flush() {
        Restored before = host.written;
        core.effects().drain(this::carryOut);
        core.onFlush(ClocklessCore.NOW);
        core.effects().drain(this::carryOut);
        if (core.isHalted()) {
            return;
        }
        if (io != 0) {
            host.unsynced.add(new HostState.Unsynced(io, host.written));
            observer.accept(new Observation.Submitted(batch(before, host.written)));
            io = 0;
        }
        host.entries(appliedIndex, core.commitIndex())
                .forEach(entry -> observer.accept(new Observation.EntryApplied(entry)));
        appliedIndex = core.commitIndex();
        for (int slot : List.copyOf(host.reads.keySet())) {
            if (host.reads.get(slot).index() <= appliedIndex) {
                host.reads.remove(slot);
                observer.accept(new Observation.ReadServed(slot, appliedIndex));
            }
        }
    }

    /** Sends the messages that have waited for the writes up to this one. */
    void release(long persisted) {
        host.held.stream().filter(send -> send.afterIo() <= persisted).forEach(send -> transmit(send.message()));
        host.held.removeIf(send -> send.afterIo() <= persisted);
    }

    private void handle(Effect next) {
        switch (next) {
            case Effect.SaveHardState effect -> saveHardState(effect);
            case Effect.TruncateLog effect ->
                write(
                        host.written.start(),
                        host.entries(host.written.base().index(), effect.fromIndex() - 1),
                        effect.ioSeq());
            case Effect.AppendLog effect -> appendLog(effect);
            case Effect.AppendOwn effect ->
                append(
                        new LogEntry(
                                effect.index(), core.term(), effect.kind(), blueprint.payload(effect.configuration())),
                        effect.ioSeq());
            case Effect.CompactLog effect -> compactLog(effect);
            case Effect.InstallSnapshot effect -> installSnapshot(effect);
            case Effect.ReceiveChunk _,
                    Effect.DropSnapshot _,
                    Effect.ActivateConfiguration _,
                    Effect.EndTransfer _,
                    Effect.Ignore _,
                    Effect.Halt _ -> {}
            case Effect.FinishSnapshot effect -> host.arrived = effect.snapshot();
            case Effect.SendChunk effect ->
                transmit(effect.bytes() == 0 ? effect.header() : effect.header().withChunk(ClusterTemplate.CHUNK));
            case Effect.Send effect -> send(effect);
            case Effect.SendEntries effect -> sendEntries(effect);
            case Effect.AdvanceCommit effect -> host.led.replace(core.term(), effect.commitIndex());
            case Effect.ReadReady effect -> readReady(effect);
            case Effect.ReadFailed effect -> host.reads.values().removeIf(read -> read.sequence() == effect.sequence());
            case Effect.ChangeRole effect -> changeRole(effect);
        }
    }

    private void saveHardState(Effect.SaveHardState effect) {
        host.written = new Restored(blueprint.initial, effect.state(), host.written.start(), host.written.entries());
        io = effect.ioSeq();
    }

    private void appendLog(Effect.AppendLog effect) {
        for (long index = effect.firstIndex(); index <= effect.lastIndex(); index++) {
            append(offered.get((int) (index - offered.get(0).index())), effect.ioSeq());
        }
    }

    private void compactLog(Effect.CompactLog effect) {
        List<LogEntry> kept = host.entries(effect.base().index(), host.written.lastIndex());
        write(new LogStart(effect.snapshot(), effect.base()), kept, effect.ioSeq());
    }

    private void installSnapshot(Effect.InstallSnapshot effect) {
        SnapshotMeta snapshot = effect.snapshot();
        write(new LogStart(snapshot, snapshot.last()), List.of(), effect.ioSeq());
        appliedIndex = snapshot.last().index();
        observer.accept(new Observation.Loaded(snapshot));
    }

    private void send(Effect.Send effect) {
        if (effect.afterIo() == 0) {
            transmit(effect.message());
        } else if (!host.held.contains(effect)) {
            // The network can repeat every message, so one copy is as good as many.
            host.held.add(effect);
        }
    }

    private void sendEntries(Effect.SendEntries effect) {
        Message.AppendEntries m = effect.header();
        Entries entries = new EntryBatch(host.entries(m.prev().index(), effect.lastIndex()));
        // No disk loses synced entries here, so no receiver looks at whether it has recovered.
        transmit(new Message.AppendEntries(
                m.from(), m.to(), m.term(), m.prev(), m.leaderCommit(), m.readSequence(), -1, entries));
    }

    private void readReady(Effect.ReadReady effect) {
        host.reads.replaceAll((slot, read) -> read.sequence() == effect.sequence()
                ? new HostState.OpenRead(0, effect.readIndex(), read.horizon())
                : read);
    }

    private void changeRole(Effect.ChangeRole effect) {
        if (effect.role() == RoleName.LEADER) {
            host.led.put(effect.term(), 0L);
        }
    }

    private void carryOut(Effect effect) {
        observer.accept(new Observation.Decided(effect));
        handle(effect);
    }

    private void transmit(Message message) {
        if (message instanceof Message.RequestVoteReply reply && reply.granted()) {
            host.votes.put(reply.term(), reply.to());
        } else if (message instanceof Message.ReadIndex) {
            host.nextSeed = host.seed + 1;
        }
        observer.accept(new Observation.Left(message));
    }

    private void append(LogEntry entry, long ioSeq) {
        List<LogEntry> longer = new ArrayList<>(host.written.entries());
        longer.add(entry);
        write(host.written.start(), List.copyOf(longer), ioSeq);
        observer.accept(new Observation.Appended(entry, core.role() == RoleName.LEADER));
    }

    private void write(LogStart start, List<LogEntry> entries, long ioSeq) {
        host.written = new Restored(blueprint.initial, host.written.hardState(), start, entries);
        io = ioSeq;
    }

    /** The batch that turns one content of the disk into the other. */
    private StorageBatch batch(Restored before, Restored after) {
        List<LogEntry> added =
                after.entries().stream().dropWhile(before.entries()::contains).toList();
        long kept = after.lastIndex() - added.size();
        return new StorageBatch(
                io,
                after.hardState().equals(before.hardState()) ? null : after.hardState(),
                kept < before.lastIndex() ? kept + 1 : 0,
                after.base().equals(before.base()) ? null : after.start(),
                added);
    }
}
