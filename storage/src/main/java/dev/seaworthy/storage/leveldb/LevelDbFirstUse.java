package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.platform.LevelDbTablePreloader;
import java.io.File;
import java.io.IOException;
import org.fusesource.leveldbjni.JniDBFactory;
import org.fusesource.leveldbjni.internal.JniDB;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBException;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Range;
import org.iq80.leveldb.ReadOptions;
import org.iq80.leveldb.WriteOptions;

/**
 * Makes the first calls into LevelDB's binding one at a time, for all stores of the process.
 *
 * <p>When the binding first passes a class to LevelDB (options, slices, ranges), it looks up that class's fields
 * through a JNI local reference in a global variable. If two threads do that at once, one uses the other's reference,
 * which crashes the JVM. Later calls only read the result. Thread-safe.
 */
public final class LevelDbFirstUse {
    private static final Object LOCK = new Object();

    private static volatile boolean opened;
    private static volatile boolean written;

    private LevelDbFirstUse() {}

    /** Opens a database. After that, reads and compactions need no lock. */
    public static DB open(File directory, Options options) throws IOException {
        if (opened) {
            return openPreloaded(directory, options);
        }
        synchronized (LOCK) {
            DB db = openPreloaded(directory, options);
            passReadArguments(db);
            opened = true;
            return db;
        }
    }

    private static DB openPreloaded(File directory, Options options) throws IOException {
        DB db = JniDBFactory.factory.open(directory, options);
        LevelDbTablePreloader.preload(db);
        return db;
    }

    private static void passReadArguments(DB db) {
        byte[] unusedKey = {0};
        db.getApproximateSizes(new Range(unusedKey, unusedKey));
        try {
            // A block that was cached without verification would never be verified.
            db.get(unusedKey, new ReadOptions().fillCache(false));
        } catch (DBException e) {
            // The arguments have been passed. The reads that need the data will report this failure.
        }
    }

    /** Writes a batch. This cannot be done in advance, because even an empty batch changes the log file. */
    public static void write(DB db, org.iq80.leveldb.WriteBatch changes, WriteOptions options) {
        if (written || !isNative(db)) {
            db.write(changes, options);
            return;
        }
        synchronized (LOCK) {
            db.write(changes, options);
            written = true;
        }
    }

    /** False for the database of a {@link LevelDbProvider}. */
    public static boolean isNative(DB db) {
        return db instanceof JniDB;
    }
}
