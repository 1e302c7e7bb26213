package dev.seaworthy.storage.group;

import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.storage.BlobStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * One replica's blobs in a shared store. Their names begin with its group id and replica id in base 36. It tracks the
 * names itself, because listing the whole store for each of thousands of replicas would take quadratic time.
 */
final class PrefixedBlobs implements BlobStore {
    private final BlobStore blobs;
    private final ReplicaId id;
    private final CopyOnWriteArraySet<String> names = new CopyOnWriteArraySet<>();

    PrefixedBlobs(BlobStore blobs, ReplicaId id) {
        this.blobs = blobs;
        this.id = id;
    }

    static String prefixOf(ReplicaId id) {
        return Long.toString(id.groupId(), Character.MAX_RADIX) + "-"
                + Long.toUnsignedString(id.member().diskId(), Character.MAX_RADIX) + "-";
    }

    /** The prefix of a name in the shared store; empty if it has none. */
    static String prefixOf(String sharedName) {
        return sharedName.substring(0, sharedName.indexOf('-', sharedName.indexOf('-') + 1) + 1);
    }

    /** The replica id in a prefix; 0 if it has none. */
    static long replicaIdOf(String prefix) {
        try {
            return prefix.isEmpty() ? 0 : Long.parseLong(prefix.split("-", -1)[1], Character.MAX_RADIX);
        } catch (NumberFormatException foreign) {
            return 0;
        }
    }

    /** Records a blob that an earlier process has published. */
    void found(String name) {
        names.add(name);
    }

    @Override
    public Draft draft() {
        Draft draft = blobs.draft();
        return new Draft() {
            @Override
            public void append(byte[] bytes, int from, int count) {
                draft.append(bytes, from, count);
            }

            @Override
            public void sync() {
                draft.sync();
            }

            @Override
            public void publish(String name) {
                names.add(name);
                draft.publish(prefixOf(id) + name);
            }

            @Override
            public void close() {
                draft.close();
            }
        };
    }

    @Override
    public List<String> names() {
        return names.stream().sorted().toList();
    }

    @Override
    public long size(String name) {
        return blobs.size(prefixOf(id) + name);
    }

    @Override
    public byte[] read(String name, long offset, int bytes) {
        return blobs.read(prefixOf(id) + name, offset, bytes);
    }

    @Override
    public void delete(String name) {
        blobs.delete(prefixOf(id) + name);
        names.remove(name);
    }

    @Override
    public void syncNames() {
        blobs.syncNames();
    }

    /** The shared store stays open. */
    @Override
    public void close() {}
}
