package dev.seaworthy.storage.group;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.StorageResult;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.storage.DiskFullException;
import dev.seaworthy.storage.ShortageException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.thread.BatchMerge;
import dev.seaworthy.storage.thread.SpaceGauge;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The work of many replicas that shares one sync. The host's thread fills it, the log's thread runs it, and the host's
 * thread takes its results.
 */
final class LogJob {
    /** Works on the log, and returns what to do on the host's thread once that is durable. */
    interface Step extends Function<SharedLog, Runnable> {}

    final List<Step> steps = new ArrayList<>();
    boolean measuresSpace;
    boolean syncsMark;
    boolean freesSpace;

    final List<Runnable> completions = new ArrayList<>();
    long usableBytes;

    /** Whether the commit was refused for lack of space or file descriptors. Running the job again repeats it. */
    boolean refused;

    /** Why the log cannot be used any longer; null if it can. */
    String failure;

    /** How many more bytes it may read. The size of a read is known only afterwards. */
    private long readBytesLeft;

    LogJob(long readBytesMax) {
        readBytesLeft = readBytesMax;
    }

    /** Adds a replica's task. If it fails, only that replica halts. */
    void add(ReplicaLogQueue queue, ReplicaLogQueue.Task task, Runnable ended) {
        steps.add(log -> {
            Runnable result = attempt(log, queue, task);
            return () -> {
                ended.run();
                result.run();
            };
        });
    }

    private Runnable attempt(SharedLog log, ReplicaLogQueue queue, ReplicaLogQueue.Task task) {
        try {
            if (task instanceof ReplicaLogQueue.Read read) {
                if (readBytesLeft <= 0) {
                    return () -> queue.putBack(read);
                }
                List<LogEntry> entries = log.read(queue.id, read.firstIndex(), read.lastIndex());
                readBytesLeft -= BatchMerge.bytesOf(new StorageBatch(0, null, 0, null, entries));
                return () -> queue.inbox.accept(new StorageResult.EntriesRead(entries));
            }
            StorageBatch batch = BatchMerge.of(((ReplicaLogQueue.Write) task).batches());
            log.write(queue.id, batch);
            return () -> queue.inbox.accept(new StorageResult.Persisted(batch.ioSeq()));
        } catch (StoreException | IllegalStateException e) {
            return () -> {
                queue.close();
                queue.inbox.accept(replica -> replica.storageFailed("its log cannot be used: " + e.getMessage()));
            };
        }
    }

    void run(SharedLog log, SpaceGauge space) {
        try {
            for (Step step : steps) {
                completions.add(step.apply(log));
            }
            steps.clear();
            commit(log);
            if (syncsMark) {
                log.syncMark();
            }
            if (measuresSpace) {
                // Asking also lets the store delete the files that its background work has made obsolete.
                StoreException hidden = log.failure();
                if (hidden != null) {
                    throw hidden;
                }
                usableBytes = space.usableBytes();
            }
        } catch (RuntimeException | Error e) {
            failure = "the shared log has failed: " + e;
        }
    }

    private void commit(SharedLog log) {
        try {
            if (freesSpace) {
                freesSpace = false;
                log.freeSpace();
            }
            log.commit();
            refused = false;
        } catch (DiskFullException | ShortageException e) {
            refused = true;
        }
    }
}
