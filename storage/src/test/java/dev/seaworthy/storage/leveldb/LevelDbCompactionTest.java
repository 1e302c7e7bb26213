package dev.seaworthy.storage.leveldb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.storage.LevelDbOptions;
import dev.seaworthy.storage.LevelDbStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.files.Directories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * Compares real LevelDB with a sorted map, while old views are open and it compacts all the time. The values are large,
 * so that a level has many tables, each of which can end between two versions of a key.
 */
@Tag("slow")
class LevelDbCompactionTest {
    private static final LevelDbOptions OPTIONS = new LevelDbOptions(1 << 20, 4 << 10, 0);
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 100_000;
    private static final int BATCHES = 200;
    private static final int BATCHES_PER_VIEW = 25;
    private static final int VIEWS_MAX = 3;

    /** @param expected the number of the batch that has last written each key */
    private record View(LevelDbSnapshot stored, NavigableMap<Integer, Integer> expected) {}

    @Property(tries = 2, seed = "320", shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void everyViewHasWhatWasWrittenBeforeIt(@ForAll long seed) throws IOException {
        Path directory = Files.createTempDirectory("model");
        ArrayDeque<View> views = new ArrayDeque<>();
        try (LevelDbStore store = LevelDbStore.create(directory, OPTIONS)) {
            try {
                run(store, views, new Random(seed));
            } finally {
                views.forEach(it -> it.stored().close());
            }
        } finally {
            Directories.delete(directory);
        }
    }

    private static void run(LevelDbStore store, ArrayDeque<View> views, Random random) {
        NavigableMap<Integer, Integer> model = new TreeMap<>();
        store.write(new WriteBatch().put(bytes(KEYS), bytes(0)), false);
        for (int number = 0; number < BATCHES; number++) {
            if (number % BATCHES_PER_VIEW == 0) {
                views.add(new View(store.snapshot(), new TreeMap<>(model)));
            }
            if (views.size() > VIEWS_MAX) {
                views.remove().stored().close();
            }
            WriteBatch batch = new WriteBatch();
            for (int key : random.ints(8, 0, KEYS).toArray()) {
                if (random.nextInt(5) == 0) {
                    batch.delete(bytes(key));
                    model.remove(key);
                } else {
                    batch.put(
                            bytes(key),
                            ByteBuffer.allocate(VALUE_BYTES).putInt(number).array());
                    model.put(key, number);
                }
            }
            store.write(batch, false);
            try (LevelDbSnapshot now = store.snapshot()) {
                compare(new View(now, model), random, number % 10 == 0 ? KEYS : 5);
            }
            views.forEach(view -> compare(view, random, 5));
        }
    }

    /** Reads so many neighboring keys, one by one and as a range. */
    private static void compare(View view, Random random, int keys) {
        int from = random.nextInt(KEYS - keys + 1);
        for (int key = from; key < from + keys; key++) {
            byte[] value = view.stored().get(bytes(key));
            assertEquals(view.expected().get(key), value == null ? null : numberOf(value), "the key " + key);
        }
        int to = from + Math.min(keys, 20);
        boolean descending = random.nextBoolean();
        List<Map.Entry<Integer, Integer>> found = new ArrayList<>();
        for (byte[] rest = bytes(descending ? to : from); rest != null; ) {
            LevelDbSnapshot.Page page = view.stored()
                    .page(
                            descending ? bytes(from) : rest,
                            descending ? rest : bytes(to),
                            descending,
                            1 + random.nextInt(8));
            page.pairs().forEach(it -> found.add(Map.entry(numberOf(it.getKey()), numberOf(it.getValue()))));
            rest = page.rest();
        }
        assertEquals(List.copyOf(view.expected().subMap(from, to).entrySet()), descending ? found.reversed() : found);
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static Integer numberOf(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt();
    }
}
