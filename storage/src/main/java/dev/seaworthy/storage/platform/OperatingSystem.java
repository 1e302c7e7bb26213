package dev.seaworthy.storage.platform;

import java.util.Optional;

/** The operating systems, as far as storage has to distinguish them. Immutable. */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    /** Taken to follow POSIX. */
    OTHER;

    /** That of this process. */
    public static final OperatingSystem CURRENT = named(System.getProperty("os.name"));

    /** @param name a value of the system property {@code os.name} */
    public static OperatingSystem named(String name) {
        if (name.startsWith("Linux")) {
            return LINUX;
        } else if (name.startsWith("Mac")) {
            return MACOS;
        }
        return name.startsWith("Windows") ? WINDOWS : OTHER;
    }

    /** Whether the JDK can open a directory, in order to sync the names in it. */
    public boolean syncsDirectories() {
        return this != WINDOWS;
    }

    /**
     * Whether LevelDB's own sync empties the drive's cache. It does not use {@code F_FULLFSYNC} on macOS, and mostly
     * only {@code FlushViewOfFile} on Windows.
     */
    public boolean levelDbFlushesDrive() {
        return this != MACOS && this != WINDOWS;
    }

    /** Whether the file of a native library can be deleted while it is loaded. */
    public boolean deletesLoadedLibraries() {
        return this != WINDOWS;
    }

    /** Whether writes may bypass the page cache. On Windows, a file that was opened so stays in use after closing. */
    public boolean supportsDirectIo() {
        return this != WINDOWS;
    }

    /** What a power failure can cost here, but not on Linux; empty if nothing. */
    public Optional<String> durabilityWarning(boolean usesLevelDb) {
        if (!syncsDirectories()) {
            return Optional.of(
                    "directories cannot be synced on Windows, so a power failure can damage this node's data;"
                            + " use Linux in production");
        }
        return usesLevelDb && !levelDbFlushesDrive()
                ? Optional.of(
                        "LevelDB does not fully sync its tables on macOS, so a power failure can damage this node's"
                                + " log; use segments or Linux in production")
                : Optional.empty();
    }
}
