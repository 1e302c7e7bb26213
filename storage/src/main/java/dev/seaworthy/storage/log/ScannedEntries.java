package dev.seaworthy.storage.log;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.ConfigurationCodec;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * The entries that a {@link LogScan} keeps, in bounded memory: the newest ones whole, the older ones without their
 * payloads. Not thread safe.
 */
final class ScannedEntries {
    /** About what a loaded entry takes beyond its payload. */
    private static final long ENTRY_OVERHEAD_BYTES = 64;

    private final long loadedBytesMax;
    private final ArrayDeque<LogEntry> loaded = new ArrayDeque<>();
    private final Unloaded unloaded = new Unloaded();
    private long loadedBytes;
    private long payloadBytes;

    /** @param loadedBytesMax the memory for whole entries; the newest one is kept even if it is larger */
    ScannedEntries(long loadedBytesMax) {
        this.loadedBytesMax = loadedBytesMax;
    }

    void add(LogEntry entry) {
        loaded.add(entry);
        loadedBytes += ENTRY_OVERHEAD_BYTES + entry.payload().length;
        payloadBytes += entry.payload().length;
        while (loadedBytes > loadedBytesMax && loaded.size() > 1) {
            LogEntry oldest = loaded.remove();
            loadedBytes -= ENTRY_OVERHEAD_BYTES + oldest.payload().length;
            unloaded.add(oldest);
        }
    }

    void removeLast() {
        if (loaded.isEmpty()) {
            payloadBytes -= unloaded.sizes[--unloaded.count];
        } else {
            int bytes = loaded.removeLast().payload().length;
            loadedBytes -= ENTRY_OVERHEAD_BYTES + bytes;
            payloadBytes -= bytes;
        }
    }

    boolean isEmpty() {
        return loaded.isEmpty() && unloaded.count == 0;
    }

    /** The total payload size of all entries, loaded or not, in bytes. */
    long payloadBytes() {
        return payloadBytes;
    }

    List<LogEntry> loaded() {
        return List.copyOf(loaded);
    }

    /** The entries before the loaded ones. Must not be used before the scan has ended. */
    Entries unloaded() {
        return unloaded.count == 0 ? Entries.NONE : unloaded;
    }

    private static final class Unloaded implements Entries {
        private long[] terms = new long[16];
        private int[] sizes = new int[16];
        private EntryKind[] kinds = new EntryKind[16];
        private final TreeMap<Integer, Configuration> configurations = new TreeMap<>();
        private int count;

        void add(LogEntry entry) {
            if (count == terms.length) {
                terms = Arrays.copyOf(terms, 2 * count);
                sizes = Arrays.copyOf(sizes, 2 * count);
                kinds = Arrays.copyOf(kinds, 2 * count);
            }
            if (entry.kind() == EntryKind.CONFIGURATION) {
                configurations.put(count, ConfigurationCodec.decode(entry.payload()));
            }
            terms[count] = entry.term();
            sizes[count] = entry.payload().length;
            kinds[count++] = entry.kind();
        }

        @Override
        public int count() {
            return count;
        }

        @Override
        public long term(int offset) {
            return terms[offset];
        }

        @Override
        public EntryKind kind(int offset) {
            return kinds[offset];
        }

        @Override
        public int bytes(int offset) {
            return sizes[offset];
        }

        @Override
        public Configuration configuration(int offset) {
            return configurations.get(offset);
        }
    }
}
