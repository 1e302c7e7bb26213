package dev.seaworthy.sweep.fs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** Writes and reads the files of LevelDB, independently of production's readers. */
final class LevelDbFormat {
    private static final int LOG_BLOCK_BYTES = 32 << 10;
    /** As in LevelDB, a block ends with the pair that reaches this size. */
    private static final int TABLE_BLOCK_BYTES = 16 << 10;

    private static final int HEAD_BYTES = 7;
    private static final int FOOTER_BYTES = 48;
    private static final long MAGIC = 0xdb4775248b80fb57L;

    /** @param value null for a deletion */
    record Pair(byte[] key, long sequence, byte[] value) {
        byte[] internalKey() {
            return new Bytes()
                    .raw(key)
                    .fixed(sequence << 8 | (value == null ? 0 : 1), 8)
                    .toByteArray();
        }
    }

    /** @param pairs null if it is damaged */
    record Block(byte[] lastKey, List<Pair> pairs) {}

    static final class Bytes extends ByteArrayOutputStream {
        Bytes raw(byte[] bytes) {
            writeBytes(bytes);
            return this;
        }

        Bytes fixed(long number, int bytes) {
            return raw(Arrays.copyOf(wrap(new byte[8]).putLong(number).array(), bytes));
        }

        Bytes varint(long number) {
            return number < 128 ? fixed(number, 1) : fixed(number | 128, 1).varint(number >> 7);
        }

        Bytes sized(byte[] bytes) {
            return varint(bytes.length).raw(bytes);
        }
    }

    private LevelDbFormat() {}

    static ByteBuffer wrap(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    static int varint(ByteBuffer in) {
        byte next = in.get();
        return next >= 0 ? next : (next & 127) | varint(in) << 7;
    }

    static byte[] take(ByteBuffer in, int bytes) {
        return Arrays.copyOfRange(
                in.array(), in.position(), in.position(in.position() + bytes).position());
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return Integer.rotateLeft((int) crc.getValue(), 17) + 0xa282ead8;
    }

    /** The fragments of a record, for a log file of this size. */
    static byte[] logRecord(byte[] record, long fileBytes) {
        Bytes out = new Bytes();
        boolean isFirst = true;
        for (ByteBuffer rest = wrap(record); rest.hasRemaining(); ) {
            int left = (int) (LOG_BLOCK_BYTES - (fileBytes + out.size()) % LOG_BLOCK_BYTES);
            if (left < HEAD_BYTES) {
                out.raw(new byte[left]);
                continue;
            }
            byte[] data = take(rest, Math.min(rest.remaining(), left - HEAD_BYTES));
            int type = rest.hasRemaining() ? (isFirst ? 2 : 3) : (isFirst ? 1 : 4);
            byte[] typed = new Bytes().fixed(type, 1).raw(data).toByteArray();
            out.fixed(checksum(typed), 4).fixed(data.length, 2).raw(typed);
            isFirst = false;
        }
        return out.toByteArray();
    }

    static List<ByteBuffer> readLog(byte[] file) throws IOException {
        List<ByteBuffer> records = new ArrayList<>();
        Bytes record = new Bytes();
        for (ByteBuffer in = wrap(file); in.remaining() >= HEAD_BYTES; ) {
            int left = LOG_BLOCK_BYTES - in.position() % LOG_BLOCK_BYTES;
            if (left < HEAD_BYTES || in.get(in.position() + HEAD_BYTES - 1) == 0) {
                take(in, Math.min(left, in.remaining()));
                continue;
            }
            int checksum = in.getInt();
            byte[] typed = take(in, Math.min(in.getChar() + 1, in.remaining()));
            if (checksum != checksum(typed)) {
                throw new IOException("Corruption: checksum mismatch");
            }
            record.write(typed, 1, typed.length - 1);
            if (typed[0] == 1 || typed[0] == 4) {
                records.add(wrap(record.toByteArray()));
                record.reset();
            }
        }
        return records;
    }

    static byte[] table(List<Pair> pairs, int pairsPerBlock) {
        Bytes out = new Bytes();
        List<Pair> index = new ArrayList<>();
        List<Pair> block = new ArrayList<>();
        int blockBytes = 0;
        for (int i = 0; i < pairs.size(); i++) {
            Pair pair = pairs.get(i);
            block.add(pair);
            blockBytes += pair.value() == null ? 0 : pair.value().length;
            if (block.size() == pairsPerBlock || blockBytes >= TABLE_BLOCK_BYTES || i == pairs.size() - 1) {
                index.add(new Pair(pair.key(), 0, writeBlock(block, out)));
                block.clear();
                blockBytes = 0;
            }
        }
        byte[] handles = new Bytes()
                .raw(writeBlock(List.of(), out))
                .raw(writeBlock(index, out))
                .toByteArray();
        return out.raw(Arrays.copyOf(handles, FOOTER_BYTES - 8)).fixed(MAGIC, 8).toByteArray();
    }

    /** Returns its handle. */
    private static byte[] writeBlock(List<Pair> pairs, Bytes table) {
        Bytes block = new Bytes();
        for (Pair pair : pairs) {
            byte[] value = pair.value() == null ? new byte[0] : pair.value();
            block.varint(0)
                    .varint(pair.internalKey().length)
                    .varint(value.length)
                    .raw(pair.internalKey())
                    .raw(value);
        }
        byte[] typed = block.fixed(0, 4).fixed(1, 4).fixed(0, 1).toByteArray();
        byte[] handle =
                new Bytes().varint(table.size()).varint(typed.length - 1L).toByteArray();
        table.raw(typed).fixed(checksum(typed), 4);
        return handle;
    }

    /** Without its index, the table is one damaged block. */
    static List<Block> readTable(byte[] table, byte[] lastKey) {
        ByteBuffer footer = wrap(table).position(table.length - FOOTER_BYTES);
        List<Pair> unusedMetadata = readBlock(table, footer);
        List<Pair> index = footer.getLong(table.length - 8) == MAGIC ? readBlock(table, footer) : null;
        return index == null
                ? List.of(new Block(lastKey, null))
                : index.stream()
                        .map(it -> new Block(it.key(), readBlock(table, wrap(it.value()))))
                        .toList();
    }

    private static List<Pair> readBlock(byte[] table, ByteBuffer handle) {
        int from = varint(handle);
        int to = from + varint(handle) + 1;
        if (from < 0
                || to <= from
                || to > table.length - 4
                || wrap(table).getInt(to) != checksum(Arrays.copyOfRange(table, from, to))) {
            return null;
        }
        List<Pair> pairs = new ArrayList<>();
        for (ByteBuffer in = wrap(table).position(from).limit(to - 9); in.hasRemaining(); ) {
            int keyBytes = varint(in) + varint(in);
            int valueBytes = varint(in);
            byte[] key = take(in, keyBytes - 8);
            long tag = in.getLong();
            pairs.add(new Pair(key, tag >> 8, (tag & 1) == 0 ? null : take(in, valueBytes)));
        }
        return pairs;
    }
}
