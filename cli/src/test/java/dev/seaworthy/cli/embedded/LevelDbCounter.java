package dev.seaworthy.cli.embedded;

import dev.seaworthy.engine.machine.DurableStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/** The counter in LevelDB. */
public class LevelDbCounter extends CounterLogic implements DurableStateMachine {
    private static final byte[] KEY = bytes("value");

    private final DB database;

    /** For {@code --state-machine}. */
    public static final class Opener implements DurableStateMachine.Factory {
        @Override
        public DurableStateMachine open(Path directory) throws IOException {
            return new LevelDbCounter(directory);
        }
    }

    LevelDbCounter(Path directory) throws IOException {
        database = open(directory);
        value = number(stored());
    }

    private static DB open(Path directory) throws IOException {
        return JniDBFactory.factory.open(directory.resolve("db").toFile(), new Options().createIfMissing(true));
    }

    private byte[] stored() {
        return Objects.requireNonNullElse(database.get(KEY), bytes(0));
    }

    @Override
    public byte[] query(byte[] query) {
        if (query.length > 0) {
            throw new IllegalArgumentException("no such query");
        }
        return stored();
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        try (WriteBatch batch = database.createWriteBatch()) {
            database.write(batch.put(KEY, bytes(value)).put(bytes(slot), record));
        }
    }

    @Override
    public byte[] readRecord(int slot) {
        return database.get(bytes(slot));
    }

    @Override
    public void sync() {
        database.put(KEY, stored(), new WriteOptions().sync(true));
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        DBIterator pinned = database.iterator();
        return () -> {
            try (pinned;
                    DB copy = open(directory)) {
                pinned.seekToFirst();
                pinned.forEachRemaining(pair -> copy.put(pair.getKey(), pair.getValue()));
            }
        };
    }

    @Override
    public void close() throws IOException {
        database.close();
    }
}
