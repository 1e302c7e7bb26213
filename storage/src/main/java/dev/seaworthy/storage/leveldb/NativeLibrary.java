package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.platform.LevelDbBinaries;
import dev.seaworthy.storage.platform.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Objects;
import org.fusesource.hawtjni.runtime.Library;
import org.fusesource.leveldbjni.JniDBFactory;

/**
 * Unpacks LevelDB's native library into a fixed directory. By default, the loader creates a new copy in the directory
 * for temporary files for every process, and leaves it there after a crash.
 *
 * <p>A JVM loads the library once, from the location that the first opened store determines. If the system property
 * {@value #PROPERTY} is set, that directory is used instead, and a library that is already there is used as it is, for
 * example one built for another platform.
 */
public final class NativeLibrary {
    public static final String PROPERTY = "library.leveldbjni.path";

    public static final String USE_SEGMENTS =
            "keep the log in segments, which need no native code (--log-store segments, or LogStoreKind.SEGMENTS;"
                    + " not for hosts of many groups)";

    /** Once loaded, the library is no longer needed on disk, and its directory may have been deleted. */
    private static boolean provided;

    private NativeLibrary() {}

    /**
     * On the first call, makes the library available in the directory that the loader reads it from.
     *
     * @param directory the directory to unpack it into, unless the system property names another one
     * @throws StoreException if there is no library for this platform, or it cannot be unpacked
     */
    public static synchronized void ensureUnpacked(Path directory) {
        if (provided || directory.getFileSystem() instanceof LevelDbProvider) {
            return;
        }
        String given = System.getProperty(PROPERTY);
        if (given == null) {
            Path chosen = OperatingSystem.CURRENT.deletesLoadedLibraries() ? directory : userCache();
            unpack(chosen, true);
            System.setProperty(PROPERTY, chosen.toAbsolutePath().toString());
        } else {
            unpack(Path.of(given), false);
        }
        provided = true;
    }

    /**
     * The same for a temporary directory. If nothing may be executed there, the library is used where a node has
     * unpacked it.
     *
     * @param unpacked the directory where a node may have done that; it is not changed
     */
    public static synchronized void ensureUnpacked(Path directory, Path unpacked) {
        if (provided
                || directory.getFileSystem() instanceof LevelDbProvider
                || System.getProperty(PROPERTY) != null
                || mayExecute(directory)
                || !isIn(unpacked)) {
            ensureUnpacked(directory);
            return;
        }
        System.setProperty(PROPERTY, unpacked.toAbsolutePath().toString());
        provided = true;
    }

    /** For a library that would keep a data directory from being deleted. It is named by its version. */
    private static Path userCache() {
        String root = Objects.requireNonNullElse(System.getenv("LOCALAPPDATA"), System.getProperty("java.io.tmpdir"));
        return Path.of(root, "seaworthy", "leveldbjni-1.8-" + System.getProperty("os.arch"));
    }

    /** Explains why the unpacked library could not be loaded. */
    public static StoreException loadFailure(LinkageError cause) {
        String needs = switch (OperatingSystem.CURRENT) {
            case WINDOWS -> "the Microsoft Visual C++ 2010 Redistributable";
            case MACOS -> "a JVM that may load unsigned libraries";
            case LINUX, OTHER ->
                "glibc, libstdc++ and a file system that allows execution, which -D" + PROPERTY + "=DIR names";
        };
        return new StoreException(
                "LevelDB's native library could not be loaded from " + System.getProperty(PROPERTY) + ": it needs "
                        + needs + ", and on some JDKs --enable-native-access=ALL-UNNAMED. Provide that, or "
                        + USE_SEGMENTS,
                cause);
    }

    /** File systems mounted with {@code noexec} contain no executable files, whatever their permissions. */
    private static boolean mayExecute(Path directory) {
        try {
            Files.createDirectories(directory);
            Path probe = Files.createTempFile(directory, "probe", ".tmp");
            try {
                return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isIn(Path directory) {
        Library library = new Library("leveldbjni", JniDBFactory.class);
        Path file = directory.resolve(library.getLibraryFileName());
        try {
            return Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytesFor(library, directory));
        } catch (IOException | StoreException e) {
            return false;
        }
    }

    /**
     * Unpacks the library into a directory. An existing file stays if it has the same content, or if {@code replace} is
     * not set.
     */
    public static Path unpack(Path directory, boolean replace) {
        Library library = new Library("leveldbjni", JniDBFactory.class);
        Path target = directory.resolve(library.getLibraryFileName());
        try {
            if (!replace && Files.exists(target)) {
                return target;
            }
            byte[] wanted = bytesFor(library, directory);
            if (!Files.exists(target) || !Arrays.equals(Files.readAllBytes(target), wanted)) {
                install(wanted, target);
            }
            return target;
        } catch (IOException e) {
            throw new StoreException(
                    "LevelDB's native library could not be unpacked into " + directory + ": make it writable, or name"
                            + " another directory with -D" + PROPERTY,
                    e);
        }
    }

    private static byte[] bytesFor(Library library, Path directory) throws IOException {
        String architecture = System.getProperty("os.arch");
        for (String resource : LevelDbBinaries.resources(OperatingSystem.CURRENT, architecture)) {
            try (InputStream in = NativeLibrary.class.getClassLoader().getResourceAsStream(resource)) {
                if (in != null) {
                    return in.readAllBytes();
                }
            }
        }
        throw new StoreException("LevelDB's native library is not packaged for " + Library.getPlatform() + " on "
                + architecture
                + ": " + USE_SEGMENTS + ", or put a "
                + library.getLibraryFileName() + " built for it into " + directory
                + " and name that directory with -D" + PROPERTY);
    }

    private static void install(byte[] bytes, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        Path unfinished = Files.createTempFile(target.getParent(), "unpacking", ".tmp");
        try {
            Files.write(unfinished, bytes);
            // A rename does not affect a library that another process has loaded under the same name, and no process
            // ever sees a partly written one.
            Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (AccessDeniedException e) {
            // On Windows, another process may just have installed and loaded it.
            if (Files.notExists(target) || Files.mismatch(unfinished, target) >= 0) {
                throw e;
            }
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }
}
