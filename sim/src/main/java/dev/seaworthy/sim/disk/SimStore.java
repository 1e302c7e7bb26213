package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.WriteBatch;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.Map;

/**
 * One process's handle to a {@link SimDisk}; usable until it is closed or its process crashes. Bytes are copied on
 * their way in and out. Not thread safe.
 */
public final class SimStore implements OrderedStore {
    private static final byte[] LOWEST = {};
    /** Greater than every key in use. */
    private static final byte[] ABOVE_ALL = {-1, -1};

    private final SimDisk disk;
    /** The real store behind the disk; null if there is none. */
    private OrderedStore below;

    private BackingStore backingStore;
    private Verdict verdict = new Verdict.Clean();
    /** Why the store refuses every call; null while it is usable. */
    private String refusal;

    SimStore(SimDisk disk) {
        this.disk = disk;
    }

    /**
     * Opens the real store, applies the damage that the simulated disk has suffered, and compares the content of both.
     *
     * @throws BackingStoreException if they hold different pairs
     */
    void standOn(BackingStore real, WriteBatch damage) {
        backingStore = real;
        BackingStore.Opened opened = backingStore.open(disk.slots());
        below = opened.store();
        verdict = opened.verdict();
        if (!damage.changes().isEmpty()) {
            below.write(damage, true);
        }
        Iterator<Map.Entry<byte[], byte[]>> pairs = disk.pairs().entrySet().iterator();
        below.scan(LOWEST, ABOVE_ALL, (key, value) -> {
            Map.Entry<byte[], byte[]> pair = pairs.hasNext() ? pairs.next() : null;
            if (pair == null || !Arrays.equals(pair.getKey(), key) || !Arrays.equals(pair.getValue(), value)) {
                throw differs(key, pair == null ? null : pair.getKey());
            }
        });
        if (pairs.hasNext()) {
            throw differs(null, pairs.next().getKey());
        }
    }

    private BackingStoreException differs(byte[] real, byte[] wanted) {
        String message = "the real store, opened " + verdict.word() + ", does not hold what the disk holds: "
                + (Arrays.equals(real, wanted)
                        ? "key " + hex(real) + " has another value"
                        : "key " + hex(wanted) + " should come next, not " + hex(real));
        return new BackingStoreException(message, null);
    }

    private static String hex(byte[] key) {
        return key == null ? "none" : HexFormat.of().formatHex(key);
    }

    /** What opening the real store found out; clean if there is none. */
    public Verdict verdict() {
        return verdict;
    }

    void judgeFiles() {
        verdict = disk.files().onOpened(verdict);
    }

    @Override
    public void reclaimSpace() {
        disk.files().compact();
        if (below != null) {
            backingStore.reclaimSpace();
        }
    }

    @Override
    public StoreException failure() {
        return disk.files().failure();
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        refuseUnlessUsable();
        if (failure() != null) {
            throw failure();
        }
        try {
            disk.write(batch);
        } catch (DiskFullException e) {
            failBelow(batch, BackingStore.Failure.NO_SPACE);
            throw e;
        } catch (InjectedErrorException e) {
            failBelow(batch, BackingStore.Failure.WRITE);
            throw e;
        }
        if (sync) {
            try {
                disk.sync(null);
            } catch (InjectedErrorException e) {
                failBelow(batch, BackingStore.Failure.SYNC);
                throw e;
            }
        }
        if (below != null) {
            below.write(batch, sync);
        }
    }

    private void failBelow(WriteBatch batch, BackingStore.Failure failure) {
        if (below != null) {
            backingStore.writeFailing(below, batch, failure);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        refuseUnlessUsable();
        disk.refuseToRead();
        disk.files().checkGet(key);
        return below == null ? disk.value(key) : below.get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        refuseUnlessUsable();
        disk.refuseToRead();
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return;
        }
        if (disk.files().failsScan(from, to)) {
            byte[] end = disk.files().firstUnreadableKey();
            if (Arrays.compareUnsigned(from, end) < 0) {
                visit(from, end, visitor);
            }
            throw LevelDbModel.damage("could not be read");
        }
        if (below != null) {
            below.scan(from, to, visitor);
        } else {
            visit(from, to, visitor);
        }
    }

    private void visit(byte[] from, byte[] to, Visitor visitor) {
        for (Map.Entry<byte[], byte[]> pair : disk.pairs().subMap(from, to).entrySet()) {
            visitor.pair(pair.getKey().clone(), pair.getValue().clone());
        }
    }

    /**
     * Closes the store as an orderly exit of the process does: everything written stays, and unsynced writes stay
     * unsynced.
     */
    @Override
    public void close() {
        if (refusal == null) {
            refuseBecause("it was closed");
            disk.closed();
            if (below != null) {
                below.close();
            }
        }
    }

    void refuseBecause(String reason) {
        refusal = reason;
    }

    void refuseUnlessUsable() {
        if (refusal != null) {
            throw new StoreException("the store cannot be used any more, " + refusal + ": open it anew");
        }
    }
}
