package dev.seaworthy.sim.durable;

import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A copy of a directory tree in memory. Names are relative, and those of directories end with a slash. Immutable. */
public final class FileImage {
    public static final FileImage EMPTY = new FileImage(new TreeMap<>());

    private static final int READ_ATTEMPTS_MAX = 10;
    private static final int PASSES_MAX = 100;

    /** SQLite's index of its write-ahead log, which it rebuilds after a crash. */
    private static final String SHARED_MEMORY_SUFFIX = "-shm";

    private final TreeMap<String, byte[]> files;

    private FileImage(TreeMap<String, byte[]> files) {
        this.files = files;
    }

    /**
     * Reads a directory as it was at one moment, which is what a kill leaves. A database may compact on a thread of its
     * own, so the directory is read until two passes agree. If the files never rest, the last pass counts.
     */
    public static FileImage read(Path directory) {
        FileImage image = readOnce(directory);
        for (int pass = 1; pass < PASSES_MAX; pass++) {
            FileImage previous = image;
            image = readOnce(directory);
            if (image.differences(previous).isEmpty()) {
                break;
            }
        }
        return image;
    }

    /** Tries again if the database deletes a file meanwhile. */
    private static FileImage readOnce(Path directory) {
        for (int attempt = 1; ; attempt++) {
            try {
                TreeMap<String, byte[]> files = new TreeMap<>();
                readInto(files, "", directory);
                return new FileImage(files);
            } catch (IOException e) {
                if (attempt == READ_ATTEMPTS_MAX) {
                    throw new UncheckedIOException(
                            "cannot copy the files of the open database in " + directory
                                    + ": on Windows, turn off its file locks in simulations",
                            e);
                }
            }
        }
    }

    private static void readInto(Map<String, byte[]> files, String prefix, Path directory) throws IOException {
        for (Path path : children(directory)) {
            String name = prefix + path.getFileName();
            if (Files.isDirectory(path)) {
                files.put(name + "/", new byte[0]);
                readInto(files, name + "/", path);
            } else {
                // Databases lock such files, and on Windows a lock keeps others from reading.
                boolean hasNoData = name.endsWith(SHARED_MEMORY_SUFFIX) || Files.size(path) == 0;
                files.put(name, hasNoData ? new byte[0] : Files.readAllBytes(path));
            }
        }
    }

    /** Empty if the path is no directory. */
    static List<Path> children(Path directory) {
        try (Stream<Path> paths = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return paths.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path directory) {
        try {
            new StateDirectory(directory).delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a directory by this image. */
    public void writeTo(Path directory) {
        delete(directory);
        try {
            Files.createDirectories(directory);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                Path path = directory.resolve(file.getKey());
                if (file.getKey().endsWith("/")) {
                    Files.createDirectories(path);
                } else {
                    Files.write(path, file.getValue());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean has(String name) {
        return files.containsKey(name);
    }

    /** The content of a subdirectory. */
    FileImage under(String folder) {
        TreeMap<String, byte[]> inside = new TreeMap<>();
        files.subMap(folder, false, folder + Character.MAX_VALUE, false)
                .forEach((name, content) -> inside.put(name.substring(folder.length()), content));
        return new FileImage(inside);
    }

    /** Adds or replaces a subdirectory. */
    FileImage with(String folder, FileImage inside) {
        TreeMap<String, byte[]> all = without(folder).files;
        all.put(folder, new byte[0]);
        inside.files.forEach((name, content) -> all.put(folder + name, content));
        return new FileImage(all);
    }

    FileImage without(String folder) {
        return filter(name -> !name.startsWith(folder));
    }

    FileImage filter(Predicate<String> isKept) {
        TreeMap<String, byte[]> kept = new TreeMap<>(files);
        kept.keySet().removeIf(isKept.negate());
        return new FileImage(kept);
    }

    /** Cuts every file to a share of its size, or pads it with zeros. */
    FileImage resized(int percent) {
        TreeMap<String, byte[]> cut = new TreeMap<>(files);
        cut.replaceAll((name, content) -> Arrays.copyOf(content, share(content.length, percent)));
        return new FileImage(cut);
    }

    /** The names of the files that differ, or that only one image has. */
    List<String> differences(FileImage other) {
        TreeSet<String> names = new TreeSet<>(files.keySet());
        names.addAll(other.files.keySet());
        names.removeIf(
                name -> name.endsWith(SHARED_MEMORY_SUFFIX) || Arrays.equals(files.get(name), other.files.get(name)));
        return List.copyOf(names);
    }

    /**
     * The files when a share of the writes that lead to a later image is done. Their order is known only if they append
     * to one file; otherwise none is done.
     */
    FileImage partWayTo(FileImage later, int percent) {
        List<String> changed = differences(later);
        byte[] before = changed.size() == 1 ? files.get(changed.get(0)) : null;
        byte[] after = before == null ? null : later.files.get(changed.get(0));
        if (after == null || Arrays.mismatch(before, after) != before.length) {
            return this;
        }
        TreeMap<String, byte[]> torn = new TreeMap<>(files);
        torn.put(changed.get(0), Arrays.copyOf(after, before.length + share(after.length - before.length, percent)));
        return new FileImage(torn);
    }

    private static int share(long bytes, int percent) {
        return (int) (bytes * percent / 100);
    }
}
