package dev.seaworthy.storage.leveldb;

import java.io.IOException;
import java.nio.file.Path;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.Options;

/** Implemented by a file system that the native library cannot reach, such as a simulated one. */
public interface LevelDbProvider {
    /** Opens a database that keeps its files in LevelDB's formats. */
    DB open(Path directory, Options options) throws IOException;
}
