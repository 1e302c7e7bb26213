package dev.seaworthy.sim.disk;

import dev.seaworthy.storage.OrderedStore;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.group.PrefixedStore;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.rotation.DatabaseSequence;
import dev.seaworthy.storage.rotation.RotatingStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The databases of a {@link RotatingStore} as key ranges of one simulated store, so that a crash orders their writes.
 */
record SimDatabases(OrderedStore store) implements DatabaseSequence {
    private static final byte[] LAST_KEY = {-1, -1};

    @Override
    public NavigableSet<Long> numbers() {
        NavigableSet<Long> numbers = new TreeSet<>();
        store.scan(
                new byte[0],
                LAST_KEY,
                (key, value) -> numbers.add(ByteBuffer.wrap(key).getLong()));
        return numbers;
    }

    @Override
    public OrderedStore open(long number) {
        byte[] prefix = ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        return new PrefixedStore(store, prefix, batch -> store.write(batch, true));
    }

    @Override
    public OrderedStore create(long number, WriteBatch content) {
        OrderedStore database = open(number);
        database.write(content, true);
        return database;
    }

    @Override
    public OrderedStore openSealed(long number) {
        return open(number);
    }

    @Override
    public OrderedStore seal(long number) {
        return open(number);
    }

    /** In two steps, between which the power may fail. */
    @Override
    public void delete(long number) {
        OrderedStore database = open(number);
        for (byte[] from : List.of(KeyLayout.BEFORE_ENTRIES, KeyLayout.BEFORE_ALL)) {
            WriteBatch part = new WriteBatch();
            database.scan(from, LAST_KEY, (key, value) -> part.delete(key));
            database.write(part, true);
        }
    }
}
