package dev.seaworthy.typed.store;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Bounds the write buffers of many databases together, by flushing the largest. They have no other cache than that of
 * the operating system. Thread-safe.
 */
public final class WriteBufferBudget {
    private static final long BYTES_MIN = 1 << 20;

    /** Each database may also have a buffer that waits for its flush, which is then about twice the average size. */
    private static final int SHARES = 3;

    private final long bytesMax;
    private final Map<TableDatabase, Long> buffers = new LinkedHashMap<>();
    private long bytes;

    public WriteBufferBudget(long bytesMax) {
        if (bytesMax < BYTES_MIN) {
            throw new IllegalArgumentException("write buffers need at least " + BYTES_MIN + " bytes, not " + bytesMax);
        }
        this.bytesMax = bytesMax;
    }

    void onWritten(TableDatabase database, long written) {
        synchronized (this) {
            // LevelDB flushes a full buffer itself, but only at its next write.
            long size = Math.min(release(database), TableDatabase.OPTIONS.writeBufferBytes()) + written;
            buffers.put(database, size);
            bytes += size;
        }
        for (TableDatabase largest = takeExcess(); largest != null; largest = takeExcess()) {
            largest.flush();
        }
    }

    private synchronized TableDatabase takeExcess() {
        if (bytes <= bytesMax / SHARES) {
            return null;
        }
        TableDatabase largest = Collections.max(buffers.entrySet(), Map.Entry.comparingByValue())
                .getKey();
        release(largest);
        return largest;
    }

    /** Forgets a database's buffer, and returns its size. */
    synchronized long release(TableDatabase database) {
        long size = Objects.requireNonNullElse(buffers.remove(database), 0L);
        bytes -= size;
        return size;
    }
}
