package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.sim.client.CommandFormatter;
import dev.seaworthy.sim.event.DiskEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.StoredEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Creates the events that describe what is on a disk, or is being written to it. Stateless. */
public final class StoredEntries {
    private StoredEntries() {}

    /**
     * A process of node {@code node} has started from what its disk held.
     *
     * @param describer the clients' description of a command that is not the store's
     */
    public static MachineEvent.Started started(
            int node, Restored restored, Function<byte[], Optional<String>> describer) {
        HardState hardState = restored.hardState();
        List<LogEntry> entries = restored.entries();
        EntryId base = restored.base();
        return new MachineEvent.Started(
                node,
                hardState.term(),
                voteIn(hardState),
                base.index(),
                base.term(),
                stored(entries, describer),
                base.index() + entries.size(),
                hardState.recovering());
    }

    /** Writes up to {@code io} are durable; {@code durable} would survive a power failure now. */
    public static DiskEvent.Synced synced(int node, long io, HardState durable) {
        return new DiskEvent.Synced(node, io, durable.term(), voteIn(durable));
    }

    /**
     * A batch was handed to the disk.
     *
     * @param describer the clients' description of a command that is not the store's
     */
    public static DiskEvent.BatchSubmitted submitted(
            int node, StorageBatch batch, Function<byte[], Optional<String>> describer) {
        HardState hardState = batch.hardState();
        EntryId base =
                batch.start() == null ? new EntryId(0, -1) : batch.start().base();
        return new DiskEvent.BatchSubmitted(
                node,
                batch.ioSeq(),
                hardState == null ? -1 : hardState.term(),
                hardState == null ? 0 : voteIn(hardState),
                batch.truncateFrom(),
                base.index(),
                base.term(),
                stored(batch.entries(), describer));
    }

    private static long voteIn(HardState hardState) {
        return hardState.votedFor() == null ? 0 : hardState.votedFor().nodeId();
    }

    private static List<StoredEntry> stored(List<LogEntry> entries, Function<byte[], Optional<String>> describer) {
        return entries.stream()
                .map(entry -> new StoredEntry(entry.index(), entry.term(), describe(entry, describer)))
                .toList();
    }

    private static String describe(LogEntry entry, Function<byte[], Optional<String>> describer) {
        if (entry.kind() != EntryKind.COMMAND) {
            return entry.kind() == EntryKind.NOOP ? "no-op" : "configuration";
        }
        byte[] command = entry.payload();
        try {
            SessionCommand inSession = SessionCommand.decode(command);
            if (!(inSession instanceof SessionCommand.Execute execute)) {
                return inSession instanceof SessionCommand.Open ? "opens a session" : "about a session";
            }
            command = execute.command();
        } catch (IllegalArgumentException withoutSession) {
            // Then the entry holds the command itself.
        }
        try {
            return CommandFormatter.of(KvCodec.decodeCommand(command));
        } catch (IllegalArgumentException notOurs) {
            return describer.apply(command).orElse(command.length + " bytes");
        }
    }
}
