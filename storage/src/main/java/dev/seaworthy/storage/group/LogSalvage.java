package dev.seaworthy.storage.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostStorage.Stored;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.MarkSync;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Copies what is readable of a {@link SharedLog} into an empty store, so that a damaged block no longer fails its
 * compactions. It copies exactly what opening the log reads, which leaves out compacted entries and removed replicas.
 *
 * <p>A group's replica that an unreadable key keeps from opening gets no log at all, and so has amnesia: a part of it
 * could pass for a whole log.
 */
public final class LogSalvage {
    private static final int BATCH_BYTES = 1 << 20;
    private static final byte[] AFTER_ALL = {(byte) 0xFF};

    private final OrderedStore source;
    private final OrderedStore target;
    private final NavigableSet<byte[]> damagedPrefixes = new TreeSet<>(Arrays::compareUnsigned);
    private WriteBatch batch = new WriteBatch();
    private long batchBytes;

    /** A failure that is no damage to one replica, but that opening would take for that; null if there is none. */
    private StoreException failure;

    private LogSalvage(OrderedStore source, OrderedStore target) {
        this.source = source;
        this.target = target;
    }

    /**
     * Changes neither the source nor the slots, which are valid for the target, too.
     *
     * @param packBytesMax see {@link SharedLog#withPacks}
     * @throws StoreException if the damage affects the whole host or its catalog, or the target cannot be written
     */
    public static void copy(OrderedStore source, SlotStore slots, Member self, int packBytesMax, OrderedStore target) {
        LogSalvage salvage = new LogSalvage(source, target);
        List<Stored> replicas = SharedLog.open(
                        salvage.new CopyingStore(), new ReadOnlySlots(slots), self, new Verdict.Clean(), MarkSync.LATER)
                .withPacks(packBytesMax)
                .openReplicas(0);
        if (salvage.failure != null) {
            throw salvage.failure;
        }
        GroupStorage.requireUsableCatalog(replicas.get(0));
        // A replica that has opened lacks at most slots, whose loss the next start judges in the same way.
        replicas.stream()
                .filter(it -> it.restored() != null)
                .forEach(it -> salvage.damagedPrefixes.remove(SharedLog.logPrefixOf(it.id())));
        salvage.finish();
    }

    private void add(byte[] key, byte[] value) {
        batch.put(key, value);
        batchBytes += key.length + value.length;
        if (batchBytes >= BATCH_BYTES) {
            flush();
        }
    }

    private void flush() {
        target.write(batch, true);
        batch = new WriteBatch();
        batchBytes = 0;
    }

    private void finish() {
        flush();
        for (byte[] prefix : damagedPrefixes) {
            PrefixedStore log = new PrefixedStore(target, prefix, deletes -> target.write(deletes, true));
            WriteBatch deletes = new WriteBatch();
            log.scan(new byte[0], AFTER_ALL, (key, value) -> deletes.delete(key));
            log.write(deletes, true);
        }
    }

    private StoreException noteFailure(byte[] key, StoreException e) {
        SharedLog.logPrefixOf(key)
                .filter(prefix -> e instanceof DamagedStoreException)
                .ifPresentOrElse(damagedPrefixes::add, () -> failure = e);
        return e;
    }

    /** Copies what is read, and drops what is written. */
    private final class CopyingStore implements OrderedStore {
        @Override
        public byte[] get(byte[] key) {
            try {
                byte[] value = source.get(key);
                if (value != null) {
                    add(key, value);
                }
                return value;
            } catch (StoreException e) {
                throw noteFailure(key, e);
            }
        }

        @Override
        public void scan(byte[] from, byte[] to, Visitor visitor) {
            // A visitor that rejects a record ends its own scan only, so the copy gets the same verdict.
            try {
                source.scan(from, to, LogSalvage.this::add);
            } catch (StoreException e) {
                // The log then reads its keys one by one, which shows whether the block has any of them.
                boolean fallsBack = e instanceof DamagedStoreException
                        && (Journal.isOwnKey(from)
                                || SharedLog.logPrefixOf(from).isPresent());
                throw fallsBack ? e : noteFailure(from, e);
            }
            source.scan(from, to, visitor);
        }

        @Override
        public void write(WriteBatch dropped, boolean sync) {}

        @Override
        public void close() {}
    }

    private record ReadOnlySlots(SlotStore slots) implements SlotStore {
        @Override
        public byte[] read(Slot slot) {
            return slots.read(slot);
        }

        @Override
        public void write(Slot slot, byte[] dropped) {}

        @Override
        public void sync(Slot slot) {}

        @Override
        public void close() {}
    }
}
