package dev.seaworthy.sim.testing;

import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Credits in a file with one line for each transaction. Keys of records begin with '#'. */
class FileCredits extends Credits implements DurableStateMachine {
    private static final String FILE = "credits";

    private final Path file;
    private final TreeMap<String, String> committed;
    private final TreeMap<String, String> batch = new TreeMap<>();
    private final StringBuilder buffer = new StringBuilder();

    FileCredits(Path directory, Bug bug, int version, int noise, TreeMap<String, String> cache) throws IOException {
        super(bug, version, noise);
        committed = cache;
        file = bug == Bug.FILE_OUTSIDE ? directory.resolveSibling(FILE) : directory.resolve(FILE);
        String content = Files.exists(file) ? Files.readString(file) : "";
        String complete = content.substring(0, content.lastIndexOf('\n') + 1);
        Files.writeString(file, complete);
        if (cache.isEmpty()) {
            complete.lines().forEach(line -> committed.putAll(parse(line)));
        }
    }

    static Factory factory(Bug bug, int version) {
        AtomicInteger instances = new AtomicInteger();
        Map<Path, TreeMap<String, String>> caches = new TreeMap<>();
        return directory -> new FileCredits(
                directory,
                bug,
                version,
                instances.incrementAndGet(),
                bug == Bug.CACHE_BY_PATH
                        ? caches.computeIfAbsent(directory, path -> new TreeMap<>())
                        : new TreeMap<>());
    }

    static String dump(DurableStateMachine machine) {
        return data(((FileCredits) machine).visible()).toString();
    }

    /** Reads a map's {@code toString()}. */
    static TreeMap<String, String> parse(String line) {
        TreeMap<String, String> map = new TreeMap<>();
        for (String pair : line.substring(1, line.length() - 1).split(", ", -1)) {
            if (!pair.isEmpty()) {
                map.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return map;
    }

    private static Map<String, String> data(TreeMap<String, String> all) {
        return all.tailMap("a");
    }

    private TreeMap<String, String> visible() {
        TreeMap<String, String> visible = new TreeMap<>(committed);
        if (bug == Bug.QUERY_READS_BATCH) {
            visible.putAll(batch);
        }
        return visible;
    }

    @Override
    long get(String key) {
        String stored = committed.getOrDefault(key, "0");
        return Long.parseLong(bug == Bug.APPLY_READS_COMMITTED ? stored : batch.getOrDefault(key, stored));
    }

    @Override
    void put(String key, long value) throws IOException {
        batch.put(key, Long.toString(value));
        if (bug == Bug.DATA_AUTOCOMMIT) {
            store(batch);
        }
    }

    private void store(Map<String, String> transaction) throws IOException {
        buffer.append(transaction).append('\n');
        committed.putAll(transaction);
        transaction.clear();
        if (bug != Bug.SYNC_WITHOUT_FLUSH) {
            flush();
        }
    }

    private void flush() throws IOException {
        Files.writeString(file, buffer, StandardOpenOption.APPEND);
        buffer.setLength(0);
    }

    @Override
    public byte[] query(byte[] query) {
        if (bug == Bug.QUERY_WRITES || bug == Bug.QUERY_WRITES_TO_BATCH) {
            (bug == Bug.QUERY_WRITES ? committed : batch).put("read", text(query));
        }
        return bug == Bug.ONLY_QUERY_READS_BATCH
                ? bytes(get(text(query)))
                : bytes(visible().getOrDefault(text(query), "0"));
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        int bytesMax = bug == Bug.RECORD_OF_64_KIB ? 1 << 16 : bug == Bug.RECORD_OF_16_MIB ? 1 << 24 : record.length;
        if (bug != Bug.FIRST_RECORD_KEPT || !committed.containsKey(keyOf(slot))) {
            batch.put(
                    keyOf(slot),
                    Base64.getEncoder().encodeToString(Arrays.copyOf(record, Math.min(bytesMax, record.length))));
        }
        if (bug == Bug.DATA_THEN_RECORD || bug == Bug.RECORD_THEN_DATA) {
            store(bug == Bug.DATA_THEN_RECORD ? data(batch) : batch.headMap("a"));
        }
        store(batch);
    }

    @Override
    public byte[] readRecord(int slot) {
        String record = committed.get(keyOf(slot));
        return record == null ? null : Base64.getDecoder().decode(record);
    }

    private String keyOf(int slot) {
        return "#" + (bug == Bug.SLOT_IN_A_BYTE ? slot & 0xff : slot);
    }

    @Override
    public void sync() {
        // Every transaction has been written, and the simulator cannot tell whether a file was forced.
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws IOException {
        if (bug == Bug.LINKED_CHECKPOINT) {
            Files.createLink(directory.resolve(FILE), file);
            return CheckpointWriter.DONE;
        }
        TreeMap<String, String> pinned = new TreeMap<>(committed);
        return () -> {
            switch (bug) {
                case LAZY_CHECKPOINT -> pinned.putAll(committed);
                case CHECKPOINT_WITH_LAZY_DATA -> pinned.putAll(data(committed));
                case CHECKPOINT_WITHOUT_RECORDS -> pinned.headMap("a").clear();
                case CHECKPOINT_WITHOUT_A_KEY -> pinned.remove("bob");
                default -> {}
            }
            Files.writeString(directory.resolve(FILE), pinned + "\n");
        };
    }

    @Override
    public void close() throws IOException {
        if (bug == Bug.CLOSE_COMMITS) {
            store(batch);
        }
        flush();
    }
}
