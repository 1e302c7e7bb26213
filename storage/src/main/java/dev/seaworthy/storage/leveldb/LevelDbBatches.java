package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.records.ChunkRecord;
import dev.seaworthy.storage.records.KeyLayout;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Decodes the records of one log file. Not thread safe.
 *
 * <p>A record of the file is a batch: the number of its first change (8 bytes, little-endian), the number of its
 * changes (4), and the changes. A change is a tag, a key and, for a put, a value; the last two follow their size, which
 * is a varint.
 */
final class LevelDbBatches implements LevelDbLogScan.Visitor {
    private static final int DELETE = 0;
    private static final int PUT = 1;

    interface Changes {
        /**
         * @param value null for a deletion
         * @param offset where the value begins in the file
         */
        void onChange(byte[] key, ByteBuffer value, int offset);
    }

    private final Changes changes;
    private boolean continuesAnotherFile;
    private long nextChange;

    LevelDbBatches(Changes changes) {
        this.changes = changes;
    }

    /** The sequence number of the change that is being visited. */
    long sequence() {
        return nextChange;
    }

    boolean continuesAnotherFile() {
        return continuesAnotherFile;
    }

    @Override
    public String record(long offset, byte[] data) {
        ByteBuffer batch = ByteBuffer.wrap(data).order(ByteOrder.LITTLE_ENDIAN);
        try {
            long firstChange = batch.getLong();
            continuesAnotherFile |= offset == 0 && firstChange != 1;
            boolean followsGap = offset > 0 && firstChange != nextChange;
            nextChange = firstChange;
            for (int left = batch.getInt(); left > 0; left--, nextChange++) {
                apply(batch, Math.toIntExact(offset));
            }
            if (followsGap) {
                return "batches are missing before this one";
            }
            return batch.hasRemaining() ? "a batch has more changes than it says" : null;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return "a batch is malformed";
        }
    }

    /** A host's batch has the entries of many groups, in chunks with checksums of their own. */
    @Override
    public void damagedRecord(long offset, byte[] data) {
        Changes intactChunks = (key, value, at) -> {
            if (value != null
                    && KeyLayout.isEntryKey(key)
                    && KeyLayout.indexOf(key) >= 0
                    && ChunkRecord.isIntact(
                            KeyLayout.indexOf(key), Arrays.copyOfRange(data, value.position(), value.limit()))) {
                changes.onChange(key, value, at);
            }
        };
        var _ = new LevelDbBatches(intactChunks).record(offset, data);
    }

    private void apply(ByteBuffer batch, int recordOffset) {
        int tag = batch.get();
        if (tag != PUT && tag != DELETE) {
            throw new IllegalArgumentException("tag " + tag);
        }
        ByteBuffer key = nextField(batch);
        ByteBuffer value = tag == PUT ? nextField(batch) : null;
        changes.onChange(
                Arrays.copyOfRange(key.array(), key.position(), key.limit()),
                value,
                value == null
                        ? 0
                        : LevelDbLogScan.skipData(recordOffset + LevelDbLogScan.HEAD_BYTES, value.position()));
    }

    private static ByteBuffer nextField(ByteBuffer batch) {
        int bytes = LevelDbPairs.varint(batch);
        ByteBuffer field = batch.duplicate().limit(batch.position() + bytes);
        batch.position(field.limit());
        return field;
    }
}
