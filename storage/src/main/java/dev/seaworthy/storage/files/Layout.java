package dev.seaworthy.storage.files;

import dev.seaworthy.storage.LogStoreKind;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The names in a data directory, which {@code DataDirectory} describes. */
public final class Layout {
    public static final String IDENTITY = "identity";
    public static final String INITIALISING = "initialising";
    public static final String SNAPSHOTS = "snapshots";
    public static final String NATIVE = "native";

    /** Belongs to the file system, in a folder that is a mount point. */
    public static final String LOST_AND_FOUND = "lost+found";

    /** The folder of a later LevelDB database of a log, with its number. */
    public static final Pattern DATABASE = Pattern.compile("db-(\\d{6,18})");

    private Layout() {}

    /** The folder of a log in this kind of store. */
    public static Path logIn(Path data, LogStoreKind kind) {
        return data.resolve(kind == LogStoreKind.LEVELDB ? "log" : "segments");
    }

    /** Whether this is the name of a database in a log's folder. */
    public static boolean isDatabase(Path path) {
        return DATABASE.matcher(path.getFileName().toString()).matches();
    }

    /** Whether this is the name of a folder with a log, snapshots or databases. */
    public static boolean isDataFolder(Path path) {
        return Stream.of("log", "segments", SNAPSHOTS, StateFolders.ROOT).anyMatch(path::endsWith);
    }
}
