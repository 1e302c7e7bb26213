package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.BlobStore;
import dev.seaworthy.storage.StoreException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * One machine's blobs. Writes are readable at once. Names and bytes become durable independently, once a requested sync
 * has covered them. A crash undoes unsynced changes fully or in part: each name keeps some of its first changes, and
 * each blob keeps some of its first unsynced bytes, which may be corrupted. If a rename survives, so does a sync that
 * had returned before it.
 *
 * <p>No sync is complete when it returns: the simulated world completes it later, through {@link #syncThrough}. Syncs
 * thus take virtual time, while the code above believes it has waited.
 *
 * <p>A process accesses the blobs through {@link #open}. Not thread safe.
 */
public final class SimBlobs {
    private static final Pattern NAME = Pattern.compile("[a-z0-9-]+");

    private final TreeMap<String, Blob> named = new TreeMap<>();
    private final TreeMap<String, Blob> durablyNamed = new TreeMap<>();
    /** Unsynced additions and removals of names, oldest first. */
    private final List<Step> steps = new ArrayList<>();
    /** Blobs and drafts with bytes that are not durable. */
    private final List<Blob> undurable = new ArrayList<>();

    private long operations;
    /** The newest operation that requested a sync of names; 0 if the process that requested it is gone. */
    private long namesAsked;

    private Handle handle;
    private boolean failsRead;
    private boolean flipsReads;
    private int failsAfter = -1;
    private boolean full;
    private boolean lacksDescriptors;
    private int readsBeforeShortage = -1;
    private long failedReads;

    /** @param syncedBytes those of the blob whose sync had returned before this step began */
    private record Step(long operation, String name, Blob blob, int syncedBytes) {}

    private static final class Blob {
        private byte[] bytes = {};
        private int durableBytes;
        private int askedBytes;
        private long askedAt;
    }

    /**
     * Opens the blobs for a process.
     *
     * @throws StoreException if another process has them open
     */
    public BlobStore open() {
        if (handle != null) {
            throw new StoreException("the blobs are in use by another process: crash it or close its store first");
        }
        handle = new Handle();
        return handle;
    }

    /** The number of operations so far, which is the number of the last one. */
    public long operations() {
        return operations;
    }

    /** Completes every sync requested up to this operation. */
    public void syncThrough(long operation) {
        for (int i = undurable.size() - 1; i >= 0; i--) {
            Blob blob = undurable.get(i);
            if (blob.askedAt != 0 && blob.askedAt <= operation) {
                blob.durableBytes = Math.max(blob.durableBytes, blob.askedBytes);
                if (blob.durableBytes == blob.bytes.length) {
                    undurable.remove(i);
                }
            }
        }
        long covered = Math.min(operation, namesAsked);
        while (!steps.isEmpty() && steps.get(0).operation() <= covered) {
            applyStep(steps.remove(0), durablyNamed);
        }
    }

    /** The number of unsynced bytes in blobs and drafts. */
    public long unsyncedBytes() {
        return undurable.stream()
                .mapToLong(blob -> blob.bytes.length - blob.durableBytes)
                .sum();
    }

    /** Sets whether the next read fails. */
    public void failNextRead(boolean fails) {
        failsRead = fails;
    }

    /** Makes one append, sync, rename or deletion fail after so many successful ones; negative for never. */
    public void failAfter(int changes) {
        failsAfter = changes;
    }

    /** Sets whether appends fail for lack of space. */
    public void setFull(boolean isFull) {
        full = isFull;
    }

    /** Makes one read fail for lack of a file descriptor, after so many that succeed; negative for never. */
    public void lackDescriptorAfter(int reads) {
        readsBeforeShortage = reads;
    }

    /** How many reads have failed that way. */
    public long failedReads() {
        return failedReads;
    }

    /** Whether the process has no file descriptors. */
    public boolean lacksDescriptors() {
        return lacksDescriptors;
    }

    /** Sets whether new drafts, and syncs of their names, fail for lack of file descriptors. */
    public void setLacksDescriptors(boolean lacks) {
        lacksDescriptors = lacks;
    }

    private void mayFail(String change) {
        if (failsAfter >= 0 && --failsAfter < 0) {
            throw new InjectedErrorException("the disk cannot " + change + " a snapshot: input/output error");
        }
    }

    /** How many blobs there are. */
    public int count() {
        return named.size();
    }

    /** The names of all blobs, in ascending order. */
    public List<String> names() {
        return List.copyOf(named.keySet());
    }

    /** Whether a power failure would leave this blob, with all its bytes. */
    public boolean isDurable(String name) {
        Blob blob = durablyNamed.get(name);
        return blob != null && blob.durableBytes == blob.bytes.length;
    }

    /** The size of a blob, in bytes. */
    public int size(String name) {
        return named.get(name).bytes.length;
    }

    /** Returns what puts the blobs that are durable now in the place of all others. It needs the power to be off. */
    public Runnable backUp() {
        Map<String, Blob> copy = new TreeMap<>(durablyNamed);
        return () -> {
            loseAll();
            named.putAll(copy);
            durablyNamed.putAll(copy);
        };
    }

    /** Loses all blobs. The power must be off. */
    public void loseAll() {
        named.clear();
        durablyNamed.clear();
    }

    /** Sets whether every read returns one wrong bit, while the stored bytes stay right. */
    public void setFlipsReads(boolean flips) {
        flipsReads = flips;
    }

    /** Damages a blob by flipping one bit, counted from the first bit of the first byte. */
    public void flipBit(String name, long what) {
        Blob blob = named.get(name);
        blob.bytes = blob.bytes.clone();
        StoredBytes.flipBit(blob.bytes, what);
    }

    /** The machine loses power. After that, the process's store refuses every call. */
    public void crash(CrashRandom chance) {
        TreeMap<String, Integer> stepsOfName = new TreeMap<>();
        for (int i = 0; i < steps.size(); i++) {
            stepsOfName.merge(steps.get(i).name(), 1, Integer::sum);
        }
        int what = 0;
        for (String name : List.copyOf(stepsOfName.keySet())) {
            stepsOfName.put(name, (int) chance.below(stepsOfName.get(name) + 1L, what++));
        }
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            int left = stepsOfName.get(step.name());
            if (left > 0) {
                applyStep(step, durablyNamed);
                if (step.blob() != null) {
                    step.blob().durableBytes = Math.max(step.blob().durableBytes, step.syncedBytes());
                }
                stepsOfName.put(step.name(), left - 1);
            }
        }
        steps.clear();
        named.clear();
        named.putAll(durablyNamed);
        for (int i = 0; i < undurable.size(); i++) {
            tearUnsynced(undurable.get(i), chance, what + 2 * i);
        }
        undurable.clear();
        namesAsked = 0;
        if (handle != null) {
            handle.refusal = "its process has crashed";
            handle = null;
        }
    }

    /** Keeps some of the first unsynced bytes, and may corrupt them. */
    private static void tearUnsynced(Blob blob, CrashRandom chance, int what) {
        int left = blob.durableBytes + (int) chance.below(blob.bytes.length - blob.durableBytes + 1L, what);
        blob.bytes = Arrays.copyOf(blob.bytes, left);
        if (left > blob.durableBytes && chance.below(2, what + 1) == 0) {
            blob.bytes[left - 1] ^= 0x55;
        }
        blob.durableBytes = left;
        blob.askedBytes = left;
        blob.askedAt = 0;
    }

    private static void applyStep(Step step, TreeMap<String, Blob> names) {
        if (step.blob() == null) {
            names.remove(step.name());
        } else {
            names.put(step.name(), step.blob());
        }
    }

    private static void checkName(String name) {
        if (name.length() > BlobStore.NAME_MAX || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("no blob can be called '" + name + "'");
        }
    }

    private void step(String name, Blob blob) {
        Step step = new Step(++operations, name, blob, blob == null ? 0 : blob.askedBytes);
        applyStep(step, named);
        steps.add(step);
    }

    /** One process's handle to the blobs. */
    private final class Handle implements BlobStore {
        /** Why the handle refuses every call; null while it is usable. */
        private String refusal;
        /** False while the process starts, which always has file descriptors. */
        private boolean hasPublished;

        @Override
        public Draft draft() {
            refuseUnlessUsable();
            if (lacksDescriptors) {
                throw new StoreException("a snapshot cannot be created: Too many open files");
            }
            return new SimDraft(this);
        }

        @Override
        public List<String> names() {
            refuseUnlessUsable();
            return List.copyOf(named.keySet());
        }

        @Override
        public long size(String name) {
            return blob(name).bytes.length;
        }

        @Override
        public byte[] read(String name, long offset, int bytes) {
            Blob blob = blob(name);
            if (readsBeforeShortage >= 0 && readsBeforeShortage-- == 0) {
                failedReads++;
                throw new StoreException("blob " + name + " cannot be opened: Too many open files");
            }
            if (failsRead) {
                failsRead = false;
                throw new InjectedErrorException("the disk cannot read blob " + name + ": input/output error");
            }
            if (offset < 0 || bytes < 0 || offset + bytes > blob.bytes.length) {
                throw new StoreException("blob " + name + " of " + blob.bytes.length + " bytes has no " + bytes
                        + " bytes from byte " + offset + " on");
            }
            byte[] read = Arrays.copyOfRange(blob.bytes, (int) offset, (int) offset + bytes);
            if (flipsReads && bytes > 0) {
                StoredBytes.flipBit(read, 0);
            }
            return read;
        }

        @Override
        public void delete(String name) {
            checkName(name);
            refuseUnlessUsable();
            if (named.containsKey(name)) {
                mayFail("delete");
                step(name, null);
            }
        }

        @Override
        public void setAside(String name) {
            delete(name);
        }

        @Override
        public void syncNames() {
            refuseUnlessUsable();
            if (lacksDescriptors && hasPublished) {
                throw new StoreException("the directory cannot be opened: Too many open files");
            }
            mayFail("sync the name of");
            namesAsked = ++operations;
        }

        /** Closes the store as an orderly exit of the process does; its incomplete syncs are no longer awaited. */
        @Override
        public void close() {
            if (refusal == null) {
                refusal = "it was closed";
                handle = null;
                namesAsked = 0;
                undurable.forEach(blob -> blob.askedAt = 0);
            }
        }

        private Blob blob(String name) {
            checkName(name);
            refuseUnlessUsable();
            Blob blob = named.get(name);
            if (blob == null) {
                throw new StoreException("there is no blob " + name);
            }
            return blob;
        }

        private void refuseUnlessUsable() {
            if (refusal != null) {
                throw new StoreException("the blobs cannot be used any more, " + refusal + ": open them anew");
            }
        }
    }

    private final class SimDraft implements BlobStore.Draft {
        private final Handle owner;
        private final Blob blob = new Blob();
        private boolean ended;

        private SimDraft(Handle owner) {
            this.owner = owner;
            undurable.add(blob);
        }

        @Override
        public void append(byte[] bytes, int from, int count) {
            refuseUnlessUsable();
            if (full) {
                throw new StoreException("a snapshot cannot be written: No space left on device");
            }
            mayFail("write");
            int before = blob.bytes.length;
            blob.bytes = Arrays.copyOf(blob.bytes, before + count);
            System.arraycopy(bytes, from, blob.bytes, before, count);
            operations++;
        }

        @Override
        public void sync() {
            refuseUnlessUsable();
            mayFail("sync");
            blob.askedBytes = blob.bytes.length;
            blob.askedAt = ++operations;
        }

        @Override
        public void publish(String name) {
            checkName(name);
            refuseUnlessUsable();
            mayFail("rename");
            owner.hasPublished = true;
            ended = true;
            step(name, blob);
        }

        @Override
        public void close() {
            if (!ended) {
                ended = true;
                undurable.remove(blob);
            }
        }

        private void refuseUnlessUsable() {
            owner.refuseUnlessUsable();
            if (ended) {
                throw new StoreException("the draft was published or closed");
            }
        }
    }
}
