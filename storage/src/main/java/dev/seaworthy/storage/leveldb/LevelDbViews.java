package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.records.RecordChecksum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Keeps the open {@link LevelDbSnapshot}s of a store at their moments, without LevelDB's own snapshots.
 *
 * <p>While one of those is open, a compaction keeps several versions of a key, and may end a table between two of them.
 * A later compaction moves only the newer one to the next level, and reads then find the older one first. That is
 * LevelDB's issue 320, which our library still has. An iterator instead holds on to the files and write buffers of its
 * moment, so a compaction keeps only the newest version.
 *
 * <p>A view gets that iterator only just before the next write, so that an idle one keeps no write buffer in memory. It
 * seeks in it only for keys that were written since, because a seek for a missing key steps over all deleted keys that
 * follow. For all other keys, the present value is also that of the view.
 *
 * <p>Thread-safe, with one write at a time.
 */
public final class LevelDbViews {
    /** These take about 4 MiB. A view that has outlived so many seeks for every key. */
    static final int WRITTEN_KEYS_MAX = 65_536;

    /** The number of writes that had ended when each was opened. */
    private final SequencedMap<LevelDbSnapshot, Long> open = new LinkedHashMap<>();

    /** By the checksum of a key, the number of its last write, in that order. A collision only costs a seek. */
    private final SequencedMap<Integer, Long> written = new LinkedHashMap<>();

    /** The last write of which a key was removed from that map. */
    private long forgottenWrite;

    private long endedWrites;

    /** Null between writes. */
    private WriteBatch writing;

    private long recordedWrite;

    /** To be called before LevelDB gets a batch. {@link #afterWrite} must follow, also after a failure. */
    public synchronized void beforeWrite(WriteBatch batch) {
        writing = batch;
        open.keySet().forEach(this::protectFromWrite);
    }

    public synchronized void afterWrite() {
        writing = null;
        endedWrites++;
    }

    synchronized void add(LevelDbSnapshot view) {
        open.put(view, endedWrites);
        if (writing != null) {
            // The iterator has either all of that batch or nothing, and answers for all its keys.
            protectFromWrite(view);
        }
    }

    private void protectFromWrite(LevelDbSnapshot view) {
        if (writing.changes().isEmpty()) {
            return;
        }
        view.pin();
        if (recordedWrite <= endedWrites) {
            recordedWrite = endedWrites + 1;
            Long number = recordedWrite;
            for (WriteBatch.Change change : writing.changes()) {
                written.putLast(checksumOf(change.key()), number);
                if (written.size() > WRITTEN_KEYS_MAX) {
                    forgottenWrite = written.pollFirstEntry().getValue();
                }
            }
        }
    }

    /** False only if no write of this key has begun that had not ended when the view was opened. */
    synchronized boolean mayHaveChanged(byte[] key, LevelDbSnapshot view) {
        return written.getOrDefault(checksumOf(key), forgottenWrite) > open.get(view);
    }

    private static int checksumOf(byte[] key) {
        return RecordChecksum.of(key, 0, key.length);
    }

    synchronized void remove(LevelDbSnapshot view) {
        open.remove(view);
        // A view that is opened during the present write needs its keys.
        long oldest = open.isEmpty() ? endedWrites : open.firstEntry().getValue();
        while (!written.isEmpty() && written.firstEntry().getValue() <= oldest) {
            written.pollFirstEntry();
        }
    }

    /** Waits for the reads in progress. Freeing the database under an open iterator would crash the process. */
    public void closeAll() {
        List<LevelDbSnapshot> views;
        synchronized (this) {
            views = List.copyOf(open.keySet());
        }
        views.forEach(LevelDbSnapshot::close);
    }
}
