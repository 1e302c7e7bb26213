package dev.seaworthy.storage.platform;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.ReadOptions;

/**
 * On Windows, LevelDB opens its tables exclusively. If a read and a compaction are the first to need one at the same
 * time, one of them fails. This class has all tables opened while no compaction runs; they then stay in LevelDB's
 * cache, as new ones do from their creation on. Stateless.
 */
public final class LevelDbTablePreloader {
    // Where LevelDB begins to compact a level. Each further one may be ten times as large.
    private static final int LEVEL_0_TABLES = 4;
    private static final long LEVEL_1_BYTES = 10L << 20;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A compaction that has failed never ends, and is reported after the opening. */
    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    private static final Pattern TABLE = Pattern.compile("(?m)^ \\d+:(\\d+)\\[");

    private LevelDbTablePreloader() {}

    /** To be called right after opening. Does nothing on other systems. */
    public static void preload(DB db) {
        if (OperatingSystem.CURRENT != OperatingSystem.WINDOWS) {
            return;
        }
        long startNanos = System.nanoTime();
        while (needsCompaction(db.getProperty("leveldb.sstables")) && System.nanoTime() - startNanos < WAIT_NANOS_MAX) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        try (DBIterator pairs =
                db.iterator(new ReadOptions().verifyChecksums(true).fillCache(false))) {
            pairs.seekToFirst();
            pairs.forEachRemaining(pair -> {});
        } catch (IOException | RuntimeException e) {
            // The reads that need the data will report this failure.
        }
    }

    private static boolean needsCompaction(String tables) {
        String[] levels = tables.split("\n--- level ");
        boolean needed = TABLE.matcher(levels[0]).results().count() >= LEVEL_0_TABLES;
        long bytesMax = LEVEL_1_BYTES;
        for (int level = 1; level < levels.length; level++) {
            needed |= TABLE.matcher(levels[level])
                            .results()
                            .mapToLong(it -> Long.parseLong(it.group(1)))
                            .sum()
                    >= bytesMax;
            bytesMax *= 10;
        }
        return needed;
    }
}
