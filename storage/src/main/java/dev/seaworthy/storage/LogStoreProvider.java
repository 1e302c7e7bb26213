package dev.seaworthy.storage;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Supplies a custom store for a member's log. The engine adds checksums, and keeps votes, snapshots and the position of
 * the last acknowledged write in files of its own, by which it detects a store that has lost data. Test an
 * implementation with {@code LogStoreContract} from {@code seaworthy-junit}.
 */
public interface LogStoreProvider {
    /**
     * The name under which a data directory records its store, and refuses any other: 1 to 64 lower-case letters,
     * digits, dots or hyphens.
     */
    String name();

    /**
     * Opens the store in a folder, or creates an empty one if the folder is empty. Called on the thread that starts or
     * migrates the member; at most one store per folder is open at a time.
     *
     * @param folder exists, and must hold all of the store's files
     */
    OrderedStore open(Path folder) throws IOException;
}
