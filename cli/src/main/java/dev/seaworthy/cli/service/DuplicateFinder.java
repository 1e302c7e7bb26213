package dev.seaworthy.cli.service;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds two lines with the same digest. It divides the digests among files, and a file that is too large again, so its
 * memory does not depend on their number. Not thread safe.
 */
final class DuplicateFinder implements AutoCloseable {
    private static final int BITS = 6;
    private static final int ENTRY_BYTES = 2 * Long.BYTES;

    private final Path folder;
    private final int shift;
    private final int entriesInMemoryMax;
    private final DataOutputStream[] parts = new DataOutputStream[1 << BITS];

    record Duplicate(long firstLine, long line) {}

    /** @param folder is empty, and is left to the caller to delete */
    DuplicateFinder(Path folder, int entriesInMemoryMax) {
        this(folder, 0, entriesInMemoryMax);
    }

    private DuplicateFinder(Path folder, int shift, int entriesInMemoryMax) {
        this.folder = folder;
        this.shift = shift;
        this.entriesInMemoryMax = entriesInMemoryMax;
    }

    /** Lines must be added in their order. */
    void add(long digest, long line) throws IOException {
        int part = (int) (digest >>> shift) & (parts.length - 1);
        if (parts[part] == null) {
            parts[part] =
                    new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(folder.resolve("" + part))));
        }
        parts[part].writeLong(digest);
        parts[part].writeLong(line);
    }

    /** The duplicate with the lowest line. Ends the adding. */
    Optional<Duplicate> find() throws IOException {
        close();
        List<Duplicate> found = new ArrayList<>();
        for (int part = 0; part < parts.length; part++) {
            if (parts[part] != null) {
                findIn(folder.resolve("" + part)).ifPresent(found::add);
            }
        }
        return found.stream().min(Comparator.comparingLong(Duplicate::line));
    }

    private Optional<Duplicate> findIn(Path file) throws IOException {
        long count = Files.size(file) / ENTRY_BYTES;
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            if (count > entriesInMemoryMax && shift + BITS < Long.SIZE) {
                Path inner = Files.createDirectory(file.resolveSibling(file.getFileName() + ".parts"));
                try (DuplicateFinder divided = new DuplicateFinder(inner, shift + BITS, entriesInMemoryMax)) {
                    for (long i = 0; i < count; i++) {
                        divided.add(in.readLong(), in.readLong());
                    }
                    return divided.find();
                }
            }
            Map<Long, Long> lines = new HashMap<>();
            for (long i = 0; i < count; i++) {
                long digest = in.readLong();
                long line = in.readLong();
                Long first = lines.putIfAbsent(digest, line);
                if (first != null) {
                    return Optional.of(new Duplicate(first, line));
                }
            }
            return Optional.empty();
        }
    }

    @Override
    public void close() throws IOException {
        for (DataOutputStream part : parts) {
            if (part != null) {
                part.close();
            }
        }
    }
}
