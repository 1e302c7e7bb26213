package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Second names for LevelDB's files: hard links that end in {@value #SUFFIX}, which LevelDB ignores. LevelDB deletes log
 * files and tables although the sync of the MANIFEST that made them obsolete has failed. A file that has a second name
 * is still there, and gets its own name back before the store is opened again.
 *
 * <p>While a store is being opened, CURRENT and its MANIFEST have second names, too. As long as they do, the opening
 * has not been found sound, and the next one starts from the same files again.
 *
 * <p>Stateless. On a file system without hard links there are no second names.
 */
public final class LevelDbHardLinks {
    static final String SUFFIX = ".spare";
    private static final Pattern DATA = Pattern.compile("\\d+\\.(log|sst)");
    private static final Pattern ROOT = Pattern.compile("CURRENT|MANIFEST-\\d+");

    private LevelDbHardLinks() {}

    /** Restores the original names of the files. The store must not be open. */
    public static void putBack(Path directory) throws IOException {
        Set<String> names = names(directory);
        for (String name : names.stream().filter(LevelDbHardLinks::isSpare).toList()) {
            // CURRENT comes last, after the files it needs: until then, an interruption changes nothing.
            if (!name.equals(spareOf(LevelDbFiles.CURRENT))) {
                putBack(directory, name, !names.contains(ownName(name)));
            }
        }
        if (names.contains(spareOf(LevelDbFiles.CURRENT))) {
            Path current = directory.resolve(LevelDbFiles.CURRENT);
            Path spare = directory.resolve(spareOf(LevelDbFiles.CURRENT));
            putBack(
                    directory,
                    spareOf(LevelDbFiles.CURRENT),
                    !Files.exists(current) || !Files.isSameFile(current, spare));
        }
    }

    private static void putBack(Path directory, String spare, boolean needed) throws IOException {
        if (needed) {
            Path own = directory.resolve(ownName(spare));
            Files.move(
                    directory.resolve(spare), own, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } else {
            Files.delete(directory.resolve(spare));
        }
    }

    /** Gives all files second names before LevelDB opens the store. */
    public static void beginOpening(Path directory) throws IOException {
        for (String name : names(directory)) {
            if (DATA.matcher(name).matches() || ROOT.matcher(name).matches()) {
                link(directory, name);
            }
        }
    }

    /** Records that LevelDB has opened the store without hiding an error. */
    static void endOpening(Path directory) throws IOException {
        if (Files.deleteIfExists(directory.resolve(spareOf(LevelDbFiles.CURRENT)))) {
            // Otherwise a power failure could bring it back without the files that it needs.
            Directories.sync(directory);
        }
        for (String name : names(directory)) {
            if (isSpare(name) && ROOT.matcher(ownName(name)).matches()) {
                Files.delete(directory.resolve(name));
            }
        }
    }

    /** Gives new log files and tables second names. Returns the second names of those that LevelDB has deleted. */
    static List<Path> update(Path directory) throws IOException {
        Set<String> names = names(directory);
        List<Path> deleted = new ArrayList<>();
        for (String name : names) {
            if (isSpare(name)) {
                if (!names.contains(ownName(name))) {
                    deleted.add(directory.resolve(name));
                }
            } else if (DATA.matcher(name).matches() && !names.contains(spareOf(name))) {
                link(directory, name);
            }
        }
        return deleted;
    }

    /** Whether a file is only the second name of one that has its own. */
    public static boolean isRedundant(Path file) {
        String name = file.getFileName().toString();
        return isSpare(name)
                && !name.equals(spareOf(LevelDbFiles.CURRENT))
                && Files.exists(file.resolveSibling(ownName(name)));
    }

    static Path secondName(Path file) {
        return file.resolveSibling(spareOf(file.getFileName().toString()));
    }

    /** The name that LevelDB gave a file. */
    static Path original(Path file) {
        String name = file.getFileName().toString();
        return isSpare(name) ? file.resolveSibling(ownName(name)) : file;
    }

    private static void link(Path directory, String name) throws IOException {
        try {
            Files.createLink(directory.resolve(spareOf(name)), directory.resolve(name));
        } catch (UnsupportedOperationException | FileSystemException e) {
            // There are no hard links here, or LevelDB has just deleted the file.
        }
    }

    private static Set<String> names(Path directory) throws IOException {
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            files.forEach(file -> names.add(file.getFileName().toString()));
        }
        return names;
    }

    private static boolean isSpare(String name) {
        return name.endsWith(SUFFIX);
    }

    private static String ownName(String spare) {
        return spare.substring(0, spare.length() - SUFFIX.length());
    }

    private static String spareOf(String name) {
        return name + SUFFIX;
    }
}
