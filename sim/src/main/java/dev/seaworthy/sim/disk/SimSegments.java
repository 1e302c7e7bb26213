package dev.seaworthy.sim.disk;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.segment.SegmentFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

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
    private record Rename(Inode file, long from, long to) implements Call {}

    /** @param file null for the names */
    private record Sync(Inode file) implements Call {}

    private final TreeMap<Long, Inode> named = new TreeMap<>();
    private final TreeMap<Long, Inode> durablyNamed = new TreeMap<>();
    private final List<Call> calls = new ArrayList<>();
    /** The positions of the writes whose sync has failed: no later sync covers them. */
    private final TreeSet<Integer> neverSynced = new TreeSet<>();

    private Inode open;
    private boolean justOpened;
    private int lastWrite;
    private long usableBytes = Long.MAX_VALUE;
    private boolean damaged;

    /** The failure of the next batch, and what decides on its details; null for none. */
    private BackingStore.Failure failure;

    private CrashRandom failureChance;

    /** Files with what these hold now, all of it durable. */
    SimSegments copy() {
        SimSegments copy = new SimSegments();
        named.forEach((number, file) -> {
            Inode same = new Inode();
            same.now = file.now.clone();
            same.durable = file.now.clone();
            copy.named.put(number, same);
        });
        copy.durablyNamed.putAll(copy.named);
        copy.damaged = damaged;
        return copy;
    }

    /** Flips a bit, zeroes sectors, cuts a file or deletes one, durably. Returns what it did. For a new copy. */
    String damage(DrawSequence draws) {
        damaged = true;
        long number = draws.percent(40) ? named.lastKey() : draws.oneOf(numbers());
        Inode file = named.get(number);
        int at = draws.below(file.now.length);
        int sector = at & -SECTOR_BYTES;
        int kind = draws.below(10);
        String what;
        if (kind < 4) {
            file.now[at] ^= (byte) (1 << draws.below(Byte.SIZE));
            what = "has a wrong bit in byte " + at;
        } else if (kind < 8) {
            int end = Math.min(file.now.length, sector + SECTOR_BYTES * (int) draws.logUniform(1, 16));
            Arrays.fill(file.now, sector, end, (byte) 0);
            what = "has zeros from byte " + sector + " to " + end;
        } else if (kind < 9) {
            file.now = Arrays.copyOf(file.now, at);
            what = "is cut at byte " + at;
        } else {
            named.remove(number);
            durablyNamed.remove(number);
            what = "is missing";
        }
        file.durable = file.now.clone();
        return "segment " + number + " " + what;
    }

    void setUsableBytes(long bytes) {
        usableBytes = bytes;
    }

    /** Makes the next batch fail: in its sync, or in some call before it is completely written. */
    void fail(BackingStore.Failure next, CrashRandom chance) {
        failure = next;
        failureChance = chance;
    }

    /** If the last calls were a write and its sync, that sync turns out to have failed. */
    void forgetLastSync() {
        if (calls.size() == lastWrite + 2 && calls.get(lastWrite) instanceof Write) {
            calls.remove(lastWrite + 1);
            neverSynced.add(lastWrite);
        }
    }

    /** Whether the last call was a write whose sync has failed. */
    boolean endsWithFailedSync() {
        return neverSynced.contains(calls.size() - 1);
    }

    private InjectedErrorException injected(String call) {
        failure = null;
        return new InjectedErrorException("the disk cannot " + call + ": input/output error");
    }

    private void mayFail(String call) {
        if (failure == BackingStore.Failure.WRITE && failureChance.below(4, 0) == 0) {
            throw injected(call);
        }
    }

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
     * least one of its new sectors. If the last call was a write whose sync has failed, and it is not the one in
     * progress, it survives. Every other sector and name that no sync has covered is decided by a coin.
     */
    void crash(int during, CrashRandom chance) {
        for (int i = 0; i <= during && i < calls.size(); i++) {
            long call = (long) i << Integer.SIZE;
            CrashRandom ofCall = (bound, what) -> chance.below(bound, call + what);
            if (calls.get(i) instanceof Write write) {
                boolean complete = neverSynced.contains(i)
                        ? i == calls.size() - 1 && i < during
                        : isSynced(write.file(), i, during);
                settle(write, complete, i == during, ofCall);
            } else if (calls.get(i) instanceof Rename naming
                    && (isSynced(null, i, during) || ofCall.below(2, 0) == 0)) {
                apply(naming, durablyNamed);
            }
        }
        calls.clear();
        neverSynced.clear();
        named.clear();
        named.putAll(durablyNamed);
        named.values().forEach(file -> file.now = file.durable.clone());
    }

    private boolean isSynced(Inode file, int from, int to) {
        return calls.subList(from, to).contains(new Sync(file));
    }

    private static void settle(Write write, boolean synced, boolean interrupted, CrashRandom chance) {
        int missing = interrupted ? anyNewSector(write, write.file().durable, chance) : -1;
        for (int at = 0; at < write.pages().length; at += SECTOR_BYTES) {
            if (synced || at != missing && chance.below(4, at) > 0) {
                byte[] content = atLeast(
                        write.file().durable, write.offset() + (synced ? write.pages().length : at + SECTOR_BYTES));
                System.arraycopy(write.pages(), at, content, write.offset() + at, SECTOR_BYTES);
                write.file().durable = content;
            }
        }
    }

    /** Where in a write some sector is that is neither zeros nor in the file before; -1 if there is none. */
    private static int anyNewSector(Write write, byte[] before, CrashRandom chance) {
        List<Integer> sectors = new ArrayList<>();
        for (int at = 0; at < write.pages().length; at += SECTOR_BYTES) {
            byte[] sector = part(write.pages(), at, SECTOR_BYTES);
            if (!Arrays.equals(sector, ZEROS)
                    && !Arrays.equals(sector, part(before, write.offset() + at, SECTOR_BYTES))) {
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

    private static void apply(Rename naming, TreeMap<Long, Inode> names) {
        names.remove(naming.from());
        if (naming.to() != 0) {
            names.put(naming.to(), naming.file());
        }
    }

    private void change(Rename naming) {
        mayFail("change a directory");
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
            change(new Rename(new Inode(), 0, number));
        }
        open = named.get(number);
        justOpened = true;
    }

    @Override
    public void write(int offset, byte[] pages, int bytes) {
        assert offset % PAGE_BYTES == 0 && bytes % PAGE_BYTES == 0 : bytes + " bytes at " + offset;
        Write write = new Write(open, offset, Arrays.copyOf(pages, bytes));
        boolean fails = failure == BackingStore.Failure.WRITE;
        if (fails) {
            leaveOutSectors(write);
        }
        open.now = atLeast(open.now, offset + bytes);
        System.arraycopy(write.pages(), 0, open.now, offset, bytes);
        lastWrite = calls.size();
        calls.add(write);
        if (fails) {
            throw injected("write");
        }
    }

    /** Replaces some sectors of a write, among them a new one, by what the file holds. */
    private void leaveOutSectors(Write write) {
        int missing = anyNewSector(write, open.now, failureChance);
        for (int at = 0; at < write.pages().length; at += SECTOR_BYTES) {
            if (at == missing || failureChance.below(4, at) == 0) {
                System.arraycopy(part(open.now, write.offset() + at, SECTOR_BYTES), 0, write.pages(), at, SECTOR_BYTES);
            }
        }
    }

    @Override
    public void sync() {
        // The first write to a file is the store's own, and not the batch that is to fail.
        boolean isFirstBatch = justOpened;
        justOpened = false;
        if (failure == BackingStore.Failure.SYNC && !isFirstBatch) {
            neverSynced.add(lastWrite);
            throw injected("sync");
        }
        calls.add(new Sync(open));
    }

    @Override
    public void rename(long from, long to) {
        change(new Rename(named.get(from), from, to));
    }

    @Override
    public void delete(long number) {
        change(new Rename(named.get(number), number, 0));
    }

    @Override
    public void syncNames() {
        mayFail("sync a directory");
        calls.add(new Sync(null));
    }

    /** Fails without damage, because what a power failure or an error leaves must not look like it. */
    @Override
    public void keepCopy(long number) {
        if (!damaged) {
            throw new StoreException("segment " + number + " is taken for damaged");
        }
    }

    @Override
    public long usableBytes() {
        return usableBytes;
    }

    @Override
    public void close() {
        open = null;
    }
}
