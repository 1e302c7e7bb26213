package dev.seaworthy.storage.files;

import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Creates temporary directories where there is free space. The default location may be small, or full like the disk
 * that is to be examined.
 */
public final class TempDirectories {
    private static final String PREFIX = "seaworthy-inspect";

    private TempDirectories() {}

    /**
     * Creates a directory on a file system with this much free space: in the directory for temporary files, in another
     * one that Linux has for them, or next to the data.
     *
     * @param bytes the free space needed
     * @param data what the space is needed for; nothing is created in it
     * @throws StoreException if no place has the space
     */
    public static Path create(long bytes, Path data) {
        Set<Path> places = placesFor(data);
        for (Path place : places) {
            if (DiskSpace.usableBytes(place) >= bytes) {
                try {
                    return Files.createTempDirectory(place, PREFIX);
                } catch (IOException e) {
                    // Not writable: the next one may be.
                }
            }
        }
        throw new StoreException("looking at " + data + " takes a copy of its log, and none of " + places + " has "
                + (bytes >> 20) + " MiB free for it: make room there, or name a directory that has it with"
                + " SEAWORTHY_JAVA_OPTS=-Djava.io.tmpdir=DIR");
    }

    private static Set<Path> placesFor(Path data) {
        Set<Path> places = new LinkedHashSet<>();
        places.add(data.getFileSystem().getPath(System.getProperty("java.io.tmpdir")));
        places.add(data.getFileSystem().getPath("/var/tmp"));
        places.add(data.getFileSystem().getPath("/dev/shm"));
        places.add(data.toAbsolutePath().normalize().getParent());
        places.remove(null);
        return places;
    }
}
