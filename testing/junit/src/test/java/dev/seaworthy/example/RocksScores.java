package dev.seaworthy.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

/** The manual's recipe for RocksDB, with the commands and queries of {@link ScoreTable}. */
final class RocksScores implements DurableStateMachine {
    static {
        RocksDB.loadLibrary();
    }

    // Preallocation would take about 70 MB for each replica, however small.
    private final Options options = new Options().setCreateIfMissing(true).setAllowFAllocate(false);
    private final ReadOptions reads = new ReadOptions();
    private final WriteOptions writes = new WriteOptions();
    private final WriteBatchWithIndex batch = new WriteBatchWithIndex(true);
    private final RocksDB db;

    RocksScores(Path directory) throws RocksDBException {
        // Compactions in the background would make simulations unrepeatable.
        db = RocksDB.open(options.setDisableAutoCompactions(true), folderIn(directory));
    }

    /** A checkpoint needs a folder that does not exist yet, so the database is one level down. */
    private static String folderIn(Path directory) {
        return directory.resolve("db").toString();
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws RocksDBException {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(folderIn(directory));
        }
        return CheckpointWriter.DONE;
    }

    @Override
    public boolean checkpointsLinkFiles() {
        return true;
    }

    @Override
    public void verifyCheckpoint(Path directory) throws RocksDBException {
        try (RocksDB copy = RocksDB.openReadOnly(folderIn(directory))) {
            copy.verifyChecksum();
        }
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws RocksDBException {
        String[] words = new String(command, UTF_8).split(" ", -1);
        byte[] player = words[0].getBytes(UTF_8);
        byte[] before = orZero(batch.getFromBatchAndDB(db, reads, player));
        byte[] after = Long.toString(Long.parseLong(new String(before, UTF_8)) + Long.parseLong(words[1]))
                .getBytes(UTF_8);
        batch.put(player, after);
        return after;
    }

    @Override
    public byte[] query(byte[] player) throws RocksDBException {
        return orZero(db.get(player));
    }

    private static byte[] orZero(byte[] score) {
        return score == null ? new byte[] {'0'} : score;
    }

    @Override
    public void commit(int slot, byte[] record) throws RocksDBException {
        batch.put(("record " + slot).getBytes(UTF_8), record);
        db.write(writes, batch);
        batch.clear();
    }

    @Override
    public byte[] readRecord(int slot) throws RocksDBException {
        return db.get(("record " + slot).getBytes(UTF_8));
    }

    @Override
    public void sync() throws RocksDBException {
        db.syncWal();
    }

    @Override
    public void close() {
        List.of(db, batch, reads, writes, options).forEach(it -> it.close());
    }
}
