package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.SegmentFiles;
import dev.seaworthy.storage.StoreException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/**
 * One machine's segment files, as unreliable as {@link SegmentFiles} permits. All calls since the last power failure
 * are remembered, so the next one can strike during any of them. Not thread safe.
 */
final class SimSegments implements SegmentFiles {
    private static final byte[] ZEROS = new byte[SECTOR_BYTES];

    /** What a file holds now, and what it held after the last power failure. */
    private static final class Inode {
        private byte[] now = {};
        private byte[] durable = {};
    }

    private sealed interface Call {}

    private record Write(Inode file, int offset, byte[] pages) implements Call {}

    /** A file loses one number and gets another; 0 for none. */
    private record Naming(Inode file, long from, long to) implements Call {}

    /** @param file null for the names */
    private record Sync(Inode file) implements Call {}

    private final TreeMap<Long, Inode> named = new TreeMap<>();
    private final TreeMap<Long, Inode> durablyNamed = new TreeMap<>();
    private final List<Call> calls = new ArrayList<>();
    private Inode open;
    private int lastWrite;

    /** The number of calls that changed or synced something since the last power failure. */
    int calls() {
        return calls.size();
    }

    /** The position of the last write among these calls. */
    int lastWrite() {
        return lastWrite;
    }

    /**
     * The power fails during the call at this position, and the later ones never happened. A write in progress lacks at
     * least one of its new sectors. Every other sector and name that no sync has covered is decided by a coin.
     */
    void crash(int during, Chance chance) {
        for (int i = 0; i <= during && i < calls.size(); i++) {
            long call = (long) i << Integer.SIZE;
            Chance ofCall = (bound, what) -> chance.below(bound, call + what);
            if (calls.get(i) instanceof Write write) {
                settle(write, isSynced(write.file(), i, during), i == during, ofCall);
            } else if (calls.get(i) instanceof Naming naming
                    && (isSynced(null, i, during) || ofCall.below(2, 0) == 0)) {
                apply(naming, durablyNamed);
            }
        }
        calls.clear();
        named.clear();
        named.putAll(durablyNamed);
        named.values().forEach(file -> file.now = file.durable.clone());
    }

    private boolean isSynced(Inode file, int from, int to) {
        return calls.subList(from, to).contains(new Sync(file));
    }

    private static void settle(Write write, boolean synced, boolean interrupted, Chance chance) {
        int missing = interrupted ? anyNewSector(write, chance) : -1;
        for (int at = 0; at < write.pages().length; at += SECTOR_BYTES) {
            if (synced || at != missing && chance.below(4, at) > 0) {
                byte[] content = atLeast(
                        write.file().durable, write.offset() + (synced ? write.pages().length : at + SECTOR_BYTES));
                System.arraycopy(write.pages(), at, content, write.offset() + at, SECTOR_BYTES);
                write.file().durable = content;
            }
        }
    }

    /** Where in a write some sector is that is neither zeros nor on the disk already; -1 if there is none. */
    private static int anyNewSector(Write write, Chance chance) {
        List<Integer> sectors = new ArrayList<>();
        for (int at = 0; at < write.pages().length; at += SECTOR_BYTES) {
            byte[] sector = part(write.pages(), at, SECTOR_BYTES);
            if (!Arrays.equals(sector, ZEROS)
                    && !Arrays.equals(sector, part(write.file().durable, write.offset() + at, SECTOR_BYTES))) {
                sectors.add(at);
            }
        }
        return sectors.isEmpty() ? -1 : sectors.get((int) chance.below(sectors.size(), 1));
    }

    private static byte[] atLeast(byte[] content, int bytes) {
        return content.length < bytes ? Arrays.copyOf(content, bytes) : content;
    }

    private static byte[] part(byte[] content, int offset, int bytes) {
        return Arrays.copyOfRange(atLeast(content, offset), offset, offset + bytes);
    }

    private static void apply(Naming naming, TreeMap<Long, Inode> names) {
        names.remove(naming.from());
        if (naming.to() != 0) {
            names.put(naming.to(), naming.file());
        }
    }

    private void change(Naming naming) {
        apply(naming, named);
        calls.add(naming);
    }

    @Override
    public Path directory() {
        return Path.of("segments");
    }

    @Override
    public List<Long> numbers() {
        return List.copyOf(named.keySet());
    }

    @Override
    public int size(long number) {
        return named.get(number).now.length;
    }

    @Override
    public byte[] read(long number, int offset, byte[] into) {
        System.arraycopy(part(named.get(number).now, offset, into.length), 0, into, 0, into.length);
        return into;
    }

    @Override
    public void openForWriting(long number) {
        if (!named.containsKey(number)) {
            change(new Naming(new Inode(), 0, number));
        }
        open = named.get(number);
    }

    @Override
    public void write(int offset, byte[] pages, int bytes) {
        assert offset % PAGE_BYTES == 0 && bytes % PAGE_BYTES == 0 : bytes + " bytes at " + offset;
        open.now = atLeast(open.now, offset + bytes);
        System.arraycopy(pages, 0, open.now, offset, bytes);
        lastWrite = calls.size();
        calls.add(new Write(open, offset, Arrays.copyOf(pages, bytes)));
    }

    @Override
    public void sync() {
        calls.add(new Sync(open));
    }

    @Override
    public void rename(long from, long to) {
        change(new Naming(named.get(from), from, to));
    }

    @Override
    public void delete(long number) {
        change(new Naming(named.get(number), number, 0));
    }

    @Override
    public void syncNames() {
        calls.add(new Sync(null));
    }

    /** Fails: these files never rot, and what a power failure leaves must not look as if they had. */
    @Override
    public void keepCopy(long number) {
        throw new StoreException("segment " + number + " is taken for damaged");
    }

    @Override
    public long usableBytes() {
        return Long.MAX_VALUE;
    }

    @Override
    public void close() {
        open = null;
    }
}
