package dev.seaworthy.storage.leveldb;

import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.files.RandomFile;
import dev.seaworthy.storage.records.RecordChecksum;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Finds every sound put in one file of LevelDB, without its library or its other files, and past any damage. That
 * includes values that were replaced or deleted later. Stateless.
 *
 * <p>A table is a series of blocks, each followed by a type (0: not compressed) and a masked CRC32C. Its last 48 bytes
 * locate a block of metadata and the index block, whose values locate the data blocks. In a block, each key continues a
 * prefix of the one before, and ends with a tag (1: put) and a sequence number of 7 bytes.
 */
public final class LevelDbPairs {
    private static final Pattern LOG = Pattern.compile(".*\\d+\\.log(?:\\.spare|\\.cut-(\\d{1,9})(?:\\..*)?)?");
    static final Pattern TABLE = Pattern.compile("\\d+\\.sst(\\.spare)?");
    private static final int FOOTER_BYTES = 48;
    private static final int TRAILER_BYTES = 5;
    private static final int PUT = 1;
    private static final long MAGIC = 0xdb4775248b80fb57L;
    private static final int EMPTY_BLOCK_BYTES = 2 * Integer.BYTES;

    /** Reads a value again, without verifying it. */
    public interface Location {
        byte[] read(RandomFile file) throws IOException;
    }

    public interface Visitor {
        void onPut(byte[] key, byte[] value, Location location);
    }

    record Block(int offset, int bytes) {
        static Block read(ByteBuffer handle) {
            return new Block(varint(handle), varint(handle));
        }
    }

    private LevelDbPairs() {}

    /** Visits a log file, the end that was cut from one, or a table. Ignores other files. */
    public static void visit(Path file, Visitor visitor) throws IOException {
        String name = file.getFileName().toString();
        Matcher log = LOG.matcher(name);
        if (LevelDbHardLinks.isRedundant(file)) {
            return;
        }
        if (log.matches()) {
            visitLog(file, log.group(1) == null ? 0 : Integer.parseInt(log.group(1)), visitor);
        } else if (TABLE.matcher(name).matches()) {
            Visitor puts = (key, value, location) -> {
                if (key.length > Long.BYTES && key[key.length - Long.BYTES] == PUT) {
                    visitor.onPut(Arrays.copyOf(key, key.length - Long.BYTES), value, location);
                }
            };
            visitTable(file, puts, () -> {});
        }
    }

    /**
     * Visits the puts and deletions of a table in the order of their keys, which still have their tags.
     *
     * @param onGap called where a part is unreadable
     */
    static void visitTable(Path file, Visitor visitor, Runnable onGap) throws IOException {
        try (RandomFile table = RandomFile.forReading(file)) {
            List<Block> indexed = indexedBlocks(table);
            for (Block block : indexed.isEmpty() ? leadingBlocks(file) : indexed) {
                if (block.bytes() == EMPTY_BLOCK_BYTES) {
                    // The block of metadata follows the last data.
                    return;
                } else if (!visitBlock(table, block, visitor)) {
                    onGap.run();
                }
            }
            if (indexed.isEmpty()) {
                onGap.run();
            }
        }
    }

    /**
     * Verifies the checksums of all blocks of a table.
     *
     * @param bytes its size according to the MANIFEST, which the file must have at least
     * @throws DamagedStoreException for the first that is wrong
     */
    static void verifyTable(Path file, long bytes) throws IOException {
        try (RandomFile table = RandomFile.forReading(file)) {
            for (Block block : dataBlocks(file, table, bytes)) {
                requireSound(file, block, readSound(table, block) != null);
            }
        }
    }

    /** Verifies the rest of such a table, and returns the blocks that have its pairs. */
    static List<Block> dataBlocks(Path file, RandomFile table, long bytes) throws IOException {
        long footerAt = bytes - FOOTER_BYTES;
        try {
            ByteBuffer footer = ByteBuffer.wrap(table.readFully(footerAt, FOOTER_BYTES));
            if (!hasMagic(footer)) {
                throw new IllegalArgumentException("another magic number");
            }
            Block metadata = Block.read(footer);
            Block index = Block.read(footer);
            List<Block> blocks = new ArrayList<>();
            requireSound(file, metadata, readSound(table, metadata) != null);
            requireSound(file, index, readSound(table, index) != null);
            visitBlock(table, index, (key, value, at) -> blocks.add(Block.read(ByteBuffer.wrap(value))));
            return blocks;
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new DamagedStoreException(file, footerAt, "the footer cannot be read", null);
        }
    }

    static void requireSound(Path file, Block block, boolean isSound) {
        if (!isSound) {
            throw new DamagedStoreException(file, block.offset(), "a block has a wrong checksum", null);
        }
    }

    /**
     * Verifies the index block of a table.
     *
     * @return false if the table has no footer, because it is still being written
     * @throws DamagedStoreException if the block is damaged
     */
    static boolean verifyIndex(Path file, RandomFile table) throws IOException {
        long footerAt = table.size() - FOOTER_BYTES;
        // LevelDB may cut off the unused end of a new table meanwhile. The footer then stays zero.
        ByteBuffer footer = ByteBuffer.allocate(FOOTER_BYTES);
        table.read(Math.max(0, footerAt), footer.array(), 0, FOOTER_BYTES);
        if (!hasMagic(footer)) {
            return false;
        }
        try {
            Block unusedMetadata = Block.read(footer);
            Block index = Block.read(footer);
            if (readSound(table, index) == null) {
                throw new DamagedStoreException(file, index.offset(), "the index block has a wrong checksum", null);
            }
            return true;
        } catch (IllegalArgumentException | BufferUnderflowException e) {
            throw new DamagedStoreException(file, footerAt, "the footer cannot be read", null);
        }
    }

    /** The keys of the first and the last block of a table, in order and without tags; none if one is damaged. */
    static List<byte[]> outerKeys(RandomFile table) throws IOException {
        List<Block> blocks = indexedBlocks(table);
        List<byte[]> keys = new ArrayList<>();
        Visitor collector = (key, value, at) -> keys.add(Arrays.copyOf(key, key.length - Long.BYTES));
        boolean isSound = !blocks.isEmpty()
                && visitBlock(table, blocks.get(0), collector)
                && visitBlock(table, blocks.get(blocks.size() - 1), collector);
        return isSound ? keys : List.of();
    }

    private static boolean hasMagic(ByteBuffer footer) {
        return Long.reverseBytes(footer.getLong(FOOTER_BYTES - Long.BYTES)) == MAGIC;
    }

    private static void visitLog(Path file, int cutAt, Visitor visitor) throws IOException {
        LevelDbLogScan.visitSoundRecords(file, cutAt, new LevelDbBatches((key, value, offset) -> {
            if (value != null) {
                int bytes = value.remaining();
                byte[] copy = new byte[bytes];
                value.get(copy);
                visitor.onPut(key, copy, in -> LevelDbLogScan.readData(in, cutAt, offset, bytes));
            }
        }));
    }

    /** None if the footer or the index is damaged. */
    private static List<Block> indexedBlocks(RandomFile table) throws IOException {
        List<Block> blocks = new ArrayList<>();
        if (table.size() < FOOTER_BYTES) {
            return List.of();
        }
        try {
            ByteBuffer footer = ByteBuffer.wrap(table.readFully(table.size() - FOOTER_BYTES, FOOTER_BYTES));
            Block unusedMetadata = Block.read(footer);
            visitBlock(table, Block.read(footer), (key, value, at) -> blocks.add(Block.read(ByteBuffer.wrap(value))));
            return List.copyOf(blocks);
        } catch (IllegalArgumentException | BufferUnderflowException damaged) {
            return List.of();
        }
    }

    /** The blocks before the first damage. Each ends where the checksum of all its bytes follows. */
    private static List<Block> leadingBlocks(Path file) throws IOException {
        ByteBuffer table = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        List<Block> blocks = new ArrayList<>();
        CRC32C crc = new CRC32C();
        for (int start = 0; table.remaining() >= TRAILER_BYTES; ) {
            byte type = table.get();
            crc.update(type);
            if (type == 0 && table.getInt(table.position()) == LevelDbLogScan.masked((int) crc.getValue())) {
                blocks.add(new Block(start, table.position() - 1 - start));
                start = table.position(table.position() + Integer.BYTES).position();
                crc.reset();
            }
        }
        return blocks;
    }

    /** The block with its trailer; null if it is damaged. */
    private static ByteBuffer readSound(RandomFile table, Block block) throws IOException {
        if ((long) block.offset() + block.bytes() + TRAILER_BYTES > table.size()) {
            return null;
        }
        byte[] bytes = table.readFully(block.offset(), block.bytes() + TRAILER_BYTES);
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        int checksum = LevelDbLogScan.masked(RecordChecksum.of(bytes, 0, block.bytes() + 1));
        return in.getInt(block.bytes() + 1) == checksum ? in : null;
    }

    /** Returns false if the block is damaged. */
    static boolean visitBlock(RandomFile table, Block block, Visitor visitor) throws IOException {
        ByteBuffer in = readSound(table, block);
        if (in == null || in.get(block.bytes()) != 0) {
            return false;
        }
        // The block ends with the offsets of its uncompressed keys, and their number.
        in.limit(block.bytes() - Integer.BYTES * (1 + in.getInt(block.bytes() - Integer.BYTES)));
        for (byte[] key = {}; in.hasRemaining(); ) {
            int shared = varint(in);
            key = Arrays.copyOf(key, shared + varint(in));
            int size = varint(in);
            int offset =
                    block.offset() + in.get(key, shared, key.length - shared).position();
            byte[] value = new byte[size];
            in.get(value);
            visitor.onPut(key, value, file -> file.readFully(offset, size));
        }
        return true;
    }

    /** Reads a number with 7 bits in each byte, the lowest first. */
    static int varint(ByteBuffer in) {
        long number = 0;
        byte next = -1;
        for (int shift = 0; next < 0 && shift < Integer.SIZE; shift += 7) {
            next = in.get();
            number |= (long) (next & 0x7F) << shift;
        }
        if (next < 0 || number > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the number " + number);
        }
        return (int) number;
    }
}
