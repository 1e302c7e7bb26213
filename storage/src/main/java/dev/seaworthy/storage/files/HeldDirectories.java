package dev.seaworthy.storage.files;

import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;

/**
 * Directories whose lock files this process has open. Operating system locks belong to the process, and closing any
 * channel of a lock file releases them, so a locked file must not even be opened again. Thread-safe.
 */
public final class HeldDirectories {
    /** Refers to file systems only weakly, because a simulated process ends without closing its locks. */
    private final Map<FileSystem, Set<String>> held = new WeakHashMap<>();

    /** Takes a real path. Returns false if it is already held. */
    public synchronized boolean add(Path directory) {
        return held.computeIfAbsent(directory.getFileSystem(), _ -> new HashSet<>())
                .add(directory.toString());
    }

    public synchronized void remove(Path directory) {
        held.get(directory.getFileSystem()).remove(directory.toString());
    }
}
