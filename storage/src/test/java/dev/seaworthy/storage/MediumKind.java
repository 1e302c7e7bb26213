package dev.seaworthy.storage;

import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.LogFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

/** The ordered stores of this module, each on media that are freed when they are closed. */
enum MediumKind {
    MEMORY {
        @Override
        StoreMedium fresh() {
            return new Memory();
        }
    },
    LEVELDB {
        @Override
        StoreMedium fresh() {
            return new Directory(LogStoreKind.LEVELDB);
        }
    },
    SEGMENTS {
        @Override
        StoreMedium fresh() {
            return new Directory(LogStoreKind.SEGMENTS);
        }
    };

    /** An empty medium. */
    abstract StoreMedium fresh();

    /** A map that survives when its stores are closed. */
    private static final class Memory implements StoreMedium {
        private final NavigableMap<byte[], byte[]> disk = MemoryStore.emptyDisk();

        @Override
        public OrderedStore open() {
            return new MemoryStore(disk);
        }

        @Override
        public void close() {
            disk.clear();
        }
    }

    /** A temporary directory with a real store. Segments are small, so that they come and go. */
    private static final class Directory implements StoreMedium {
        private final Path root;
        private final LogFolder folder;

        private Directory(LogStoreKind kind) {
            try {
                root = Files.createTempDirectory("ordered-store");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            folder = new LogFolder(
                    root,
                    kind,
                    IdentityFile.newestFormatOf(kind),
                    LevelDbOptions.DEFAULT,
                    new SegmentOptions(4 << 10, 2, 0));
        }

        @Override
        public OrderedStore open() {
            return Files.exists(folder.path()) ? folder.openIntact() : folder.create();
        }

        @Override
        public void close() {
            try (Stream<Path> files = Files.walk(root)) {
                List<Path> deepestFirst =
                        files.sorted(Comparator.reverseOrder()).toList();
                for (Path file : deepestFirst) {
                    Files.delete(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
