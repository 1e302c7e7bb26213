package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.entry.EntryBatch;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.entry.SnapshotChunk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Messages that wait for their contents to be read from disk: entries no longer in memory, or snapshot chunks. A
 * message is sent once its contents have been read, unless this node no longer leads the message's term. Not thread
 * safe.
 */
final class CatchUpReads {
    /**
     * @param asked the number of entries requested from the disk
     * @param inMemory the entries that follow those
     */
    private record Append(Message.AppendEntries header, int asked, List<LogEntry> inMemory) {}

    private final ArrayDeque<Append> appends = new ArrayDeque<>();
    private final ArrayDeque<Message.InstallSnapshot> chunks = new ArrayDeque<>();
    private final Ports ports;
    private final Outbox outbox;
    private final RaftCore core;
    private final LogReads reads;

    CatchUpReads(Ports ports, Outbox outbox, RaftCore core, LogReads reads) {
        this.core = core;
        this.reads = reads;
        this.ports = ports;
        this.outbox = outbox;
    }

    /**
     * Sends {@code header} with its entries once those up to {@code lastRead} (inclusive) have been read. Drops the
     * message if an earlier one with the same {@code prev} still waits: heartbeats overtake that one, the member
     * rejects them, and the core sends the entries again after each round trip. The reads would delay the log's writes.
     *
     * @param inMemory the entries after {@code lastRead}, which may not have been handed to the store yet
     */
    void send(Message.AppendEntries header, long lastRead, List<LogEntry> inMemory) {
        for (Append earlier : appends) {
            Message.AppendEntries same = earlier.header();
            if (same.prev().equals(header.prev()) && same.to().equals(header.to()) && same.term() == header.term()) {
                ports.observer().onProbe(ReplicaProbe.APPEND_ALREADY_WAITS_FOR_DISK);
                return;
            }
        }
        long firstRead = header.prev().index() + 1;
        appends.add(new Append(header, (int) (lastRead - firstRead + 1), inMemory));
        reads.read(firstRead, lastRead, read -> entriesRead(appends.remove(), read));
    }

    /**
     * Sends a chunk once it has been read, unless the same chunk still waits for that. Every heartbeat repeats it, so a
     * slow disk would collect copies, which would delay the chunks after them and then leave faster than any rate
     * limit.
     */
    void send(Effect.SendChunk effect) {
        if (chunks.contains(effect.header())
                || !ports.transport().admitsChunk(effect.header().to(), effect.bytes())) {
            return;
        }
        chunks.add(effect.header());
        ports.snapshots().read(effect.header().snapshot(), effect.header().offset(), effect.bytes());
    }

    /**
     * Completes a read of entries. If some of them have been compacted in the meantime, the message is dropped, as if
     * the network had lost it.
     */
    private void entriesRead(Append append, List<LogEntry> read) {
        boolean whole = read.size() == append.asked();
        if (leadsTermOf(append.header()) && whole) {
            List<LogEntry> entries = new ArrayList<>(read);
            entries.addAll(append.inMemory());
            outbox.transmit(append.header().withEntries(new EntryBatch(entries)));
        }
    }

    /** Completes the oldest read of a snapshot chunk. */
    void chunkRead(byte[] content) {
        Message.InstallSnapshot header = chunks.remove();
        if (leadsTermOf(header)) {
            outbox.transmit(header.withChunk(new SnapshotChunk(content)));
        }
    }

    private boolean leadsTermOf(Message message) {
        return core.role() == RoleName.LEADER && !core.isHalted() && message.term() == core.term();
    }
}
