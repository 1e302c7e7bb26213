package dev.seaworthy.engine.link;

import dev.seaworthy.engine.group.Bundle;
import dev.seaworthy.engine.group.BundleTransport;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.wire.FrameRank;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What waits for the connection to one peer: the frames of a member, or the items of a host, which are bundled only
 * when the connection can take them.
 *
 * <ul>
 *   <li>It is bounded. If it is full, {@link FrameRank} determines what is dropped.
 *   <li>A copy of a chunk that is still on its way is dropped.
 *   <li>The order is kept, except that votes, reads and acknowledgments overtake a backlog. Heartbeats do not, or
 *       followers would reject them.
 * </ul>
 *
 * <p>Uses no clock or socket. Not thread safe.
 */
public final class SendQueue {
    /**
     * The bounds of a queue.
     *
     * @param framesMax how many frames of a member may wait. A host has items of thousands of groups at once
     * @param bytesMax how much may wait; an empty queue takes one frame of any size. A host has as much again for all
     *     but data, so that flooded groups cannot displace the others' heartbeats
     * @param burstBytes the size at which a bundle ends, beyond which there is a backlog, and that may overtake a frame
     */
    public record Bounds(int framesMax, long bytesMax, long burstBytes) {}

    /** What a heartbeat of a host counts for, which has no item. */
    private static final int HEARTBEAT_BYTES = 100;

    private sealed interface Content {}

    private record Whole(OutboundFrame frame) implements Content {}

    /** @param item null for a heartbeat */
    private record Part(Bundle.Item item, BundleTransport.Bundler bundler) implements Content {}

    /** @param chunk null unless it is one */
    private record Entry(long number, FrameRank rank, int bytes, ChunksInFlight.Key chunk, Content content) {
        boolean isData() {
            return rank == FrameRank.DATA;
        }
    }

    private final Bounds bounds;
    private final Runnable onDropped;
    private final ChunksInFlight chunks = new ChunksInFlight();
    private final List<ArrayDeque<Entry>> byRank =
            Stream.of(FrameRank.values()).map(rank -> new ArrayDeque<Entry>()).toList();
    private long added;
    private int size;
    private long bytes;
    private long dataBytes;

    /** How much has overtaken the oldest entry. */
    private long overtakingBytes;

    /** Creates an empty queue, which reports each frame or item that it drops. */
    public SendQueue(Bounds bounds, Runnable onDropped) {
        this.bounds = bounds;
        this.onDropped = onDropped;
    }

    /** Adds a frame, which {@link #poll} returns as it is. */
    public void add(OutboundFrame frame) {
        ByteBuffer[] parts = frame.parts();
        ChunksInFlight.Key chunk = ChunksInFlight.Key.ofMember(parts, frame.bytes() > bounds.burstBytes());
        add(new Entry(++added, rankOf(parts), frame.bytes(), chunk, new Whole(frame)));
    }

    /** See {@link BundleTransport#send}. */
    public void add(List<Bundle.Item> items, BundleTransport.Bundler bundler) {
        if (items.isEmpty()) {
            add(new Entry(++added, FrameRank.HEARTBEAT, HEARTBEAT_BYTES, null, new Part(null, bundler)));
        }
        for (Bundle.Item item : items) {
            Part part = new Part(item, bundler);
            if (item instanceof Bundle.Frame frame) {
                ChunksInFlight.Key chunk = ChunksInFlight.Key.of(frame.groupId(), frame.parts());
                add(new Entry(
                        ++added, chunk == null ? rankOf(frame.parts()) : FrameRank.DATA, item.bytes(), chunk, part));
            } else {
                // Hosts repeat these, too.
                add(new Entry(++added, FrameRank.HEARTBEAT, item.bytes(), null, part));
            }
        }
    }

    /** A leader's report of a delay matters just when its queue is full, and needs the followers' levels first. */
    private static FrameRank rankOf(ByteBuffer[] parts) {
        return ExtensionMessage.LEADER_DELAYED.isTypeOf(parts) || ExtensionMessage.LEVEL_REQUEST.isTypeOf(parts)
                ? FrameRank.ONCE
                : FrameRank.of(parts[0]);
    }

    private void add(Entry entry) {
        if (entry.chunk() != null && !chunks.add(entry.chunk())) {
            onDropped.run();
            return;
        }
        while (!fits(entry)) {
            Entry victim = victimFor(entry);
            if (victim == null) {
                drop(entry);
                return;
            }
            remove(victim);
            drop(victim);
        }
        entriesOf(entry.rank()).add(entry);
        size++;
        dataBytes += entry.isData() ? entry.bytes() : 0;
        bytes += entry.bytes();
    }

    private boolean fits(Entry entry) {
        if (entry.content() instanceof Whole) {
            return size == 0 || size < bounds.framesMax() && bytes + entry.bytes() <= bounds.bytesMax();
        }
        long sharedBytes = entry.isData() ? dataBytes : bytes - dataBytes;
        return sharedBytes == 0 || sharedBytes + entry.bytes() <= bounds.bytesMax();
    }

    /** The oldest rival of the lowest rank. Null if that is higher, or if data would replace data. */
    private Entry victimFor(Entry entry) {
        for (ArrayDeque<Entry> entries : byRank) {
            Entry oldest = entries.peek();
            if (oldest != null && (entry.content() instanceof Whole || oldest.isData() == entry.isData())) {
                return oldest.rank().compareTo(entry.rank()) < (entry.isData() ? 0 : 1) ? oldest : null;
            }
        }
        return null;
    }

    private void drop(Entry entry) {
        if (entry.chunk() != null) {
            chunks.onDropped(entry.chunk());
        }
        onDropped.run();
    }

    /** Removes the next frame to write; null if there is none. See {@link #needsProbe}. */
    public OutboundFrame poll() {
        Entry entry = next();
        if (entry == null) {
            return null;
        }
        if (entry.content() instanceof Whole whole) {
            take(entry);
            return whole.frame();
        }
        BundleTransport.Bundler bundler = ((Part) entry.content()).bundler();
        List<Bundle.Item> items = new ArrayList<>();
        long bundledBytes = 0;
        while (entry != null
                && entry.content() instanceof Part part
                && part.bundler().equals(bundler)) {
            take(entry);
            if (part.item() != null) {
                items.add(part.item());
            }
            bundledBytes += entry.bytes();
            entry = bundledBytes < bounds.burstBytes() ? next() : null;
        }
        ByteBuffer[] parts = bundler.bundle(items);
        return () -> parts;
    }

    private Entry next() {
        Entry urgent = older(
                entriesOf(FrameRank.ONCE).peek(),
                entriesOf(FrameRank.ACKNOWLEDGEMENT).peek());
        return urgent != null && bytes > bounds.burstBytes() && overtakingBytes < bounds.burstBytes()
                ? urgent
                : oldest();
    }

    private Entry oldest() {
        Entry oldest = null;
        for (int i = 0; i < byRank.size(); i++) {
            oldest = older(oldest, byRank.get(i).peek());
        }
        return oldest;
    }

    private static Entry older(Entry one, Entry other) {
        return one == null || other != null && other.number() < one.number() ? other : one;
    }

    private void take(Entry entry) {
        overtakingBytes = entry.number() == oldest().number() ? 0 : overtakingBytes + entry.bytes();
        remove(entry);
        if (entry.chunk() != null) {
            chunks.onWritten(entry.chunk());
        }
    }

    private void remove(Entry firstOfItsRank) {
        entriesOf(firstOfItsRank.rank()).remove();
        size--;
        dataBytes -= firstOfItsRank.isData() ? firstOfItsRank.bytes() : 0;
        bytes -= firstOfItsRank.bytes();
    }

    @SuppressWarnings("EnumOrdinal") // The list is made from the same constants.
    private ArrayDeque<Entry> entriesOf(FrameRank rank) {
        return byRank.get(rank.ordinal());
    }

    /** Whether a probe must follow the last frame, to learn when the peer has read it. */
    public boolean needsProbe() {
        return chunks.needsProbe();
    }

    /** A probe has been written, for whatever reason. Returns its number on this connection, from 1. */
    public long onProbeSent() {
        return chunks.onProbeSent();
    }

    /** The peer has answered so many probes of this connection in all. */
    public void onProbesAnswered(long total) {
        chunks.onProbesAnswered(total);
    }

    /**
     * The connection has ended, or could not be made: drops everything, because the protocol no longer waits for it.
     */
    public void clear() {
        for (Entry entry = oldest(); entry != null; entry = oldest()) {
            remove(entry);
            onDropped.run();
        }
        chunks.clear();
    }

    /** Whether nothing waits. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** The size of what waits. */
    public long bytes() {
        return bytes;
    }
}
