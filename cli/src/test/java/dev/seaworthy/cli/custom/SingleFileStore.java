package dev.seaworthy.cli.custom;

import dev.seaworthy.storage.LogStoreProvider;
import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The smallest correct store: every write replaces one file atomically. */
final class SingleFileStore implements OrderedStore {
    record Provider(String name) implements LogStoreProvider {
        @Override
        public OrderedStore open(Path folder) throws IOException {
            return new SingleFileStore(folder.resolve("pairs"));
        }
    }

    private static final HexFormat HEX = HexFormat.of();

    private final NavigableMap<byte[], byte[]> pairs = new TreeMap<>(Arrays::compareUnsigned);
    private final Path file;
    private boolean closed;

    private SingleFileStore(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] pair = line.split("=", -1);
            pairs.put(HEX.parseHex(pair[0]), HEX.parseHex(pair[1]));
        }
    }

    @Override
    public void write(WriteBatch batch, boolean sync) {
        requireOpen();
        batch.changes().forEach(change -> pairs.compute(change.key(), (key, old) -> change.value()));
        StringBuilder text = new StringBuilder();
        pairs.forEach((key, value) -> text.append(HEX.formatHex(key) + "=" + HEX.formatHex(value) + "\n"));
        try {
            Path draft = Files.writeString(
                    file.resolveSibling("draft"),
                    text,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Directories.rename(draft, file);
        } catch (IOException e) {
            throw new StoreException(file + " could not be written", e);
        }
    }

    @Override
    public byte[] get(byte[] key) {
        requireOpen();
        return pairs.get(key);
    }

    @Override
    public void scan(byte[] from, byte[] to, Visitor visitor) {
        requireOpen();
        if (Arrays.compareUnsigned(from, to) < 0) {
            pairs.subMap(from, to).forEach(visitor::pair);
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private void requireOpen() {
        if (closed) {
            throw new StoreException(file + " is closed");
        }
    }
}
