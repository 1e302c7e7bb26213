package dev.seaworthy.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.fuzz.Allocation;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.leveldb.LevelDbLogScan;
import dev.seaworthy.storage.leveldb.LevelDbManifest;
import dev.seaworthy.storage.records.BatchHeader;
import dev.seaworthy.storage.records.ConfigurationRecord;
import dev.seaworthy.storage.records.DurabilityMark;
import dev.seaworthy.storage.records.EntryRecord;
import dev.seaworthy.storage.records.HardStateRecord;
import dev.seaworthy.storage.records.KeyLayout;
import dev.seaworthy.storage.records.LogPosition;
import dev.seaworthy.storage.records.LogStartRecord;
import dev.seaworthy.storage.records.RecordChecksum;
import dev.seaworthy.storage.segment.SegmentBatch;
import dev.seaworthy.storage.segment.SegmentIndex;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Fuzzes every kind of record on the disk, with a valid checksum. A record is either decoded exactly or reported as
 * damaged.
 */
@Tag("slow")
class RecordFuzzTest {
    private static final byte[] ENTRY_KEY = KeyLayout.entryKey(9);
    private static final byte[] HEADER_KEY = KeyLayout.headerKey(3);

    private static final int ENTRY = 0;
    private static final int LOG_START = 1;
    private static final int CONFIGURATION = 2;
    private static final int HEADER = 3;
    private static final int HARD_STATE = 4;
    private static final int MARK = 5;
    private static final int IDENTITY = 6;
    /** The number of kinds of input; the last one is a complete LevelDB log file. */
    private static final int KINDS = 8;

    static Stream<byte[]> records() {
        Member one = new Member(1, 11);
        Configuration configuration = Configuration.ofVoters(List.of(one, new Member(2, 22)));
        EntryId last = new EntryId(4, 9);
        SnapshotMeta snapshot = new SnapshotMeta(last, 7, 3, configuration, 6, 1, 2);
        LogPosition link = new LogPosition(last, 5);
        return Stream.of(
                of(ENTRY, EntryRecord.encode(ENTRY_KEY, new LogEntry(9, 4, EntryKind.COMMAND, 7, new byte[] {1}), 5)),
                of(LOG_START, LogStartRecord.encode(new LogStart(snapshot, last))),
                of(CONFIGURATION, ConfigurationRecord.encode(configuration)),
                of(HEADER, new BatchHeader(3, 2, 9, link, link, 0, 1).encode()),
                of(HARD_STATE, new HardStateRecord(3, new HardState(4, one, 1, true)).encode()),
                of(HARD_STATE, new HardStateRecord(3, HardState.INITIAL).encode()),
                of(MARK, new DurabilityMark(3, 2, 9, true).encode()),
                of(IDENTITY, IdentityFile.encode(new StoreIdentity(42, one), LogStoreKind.LEVELDB)));
    }

    @MethodSource("records")
    @FuzzTest(maxDuration = "2m")
    void recordIsDecodedExactlyOrReportedAsDamaged(byte[] bytes) throws Exception {
        if (bytes.length == 0) {
            return;
        }
        int kind = (bytes[0] & 0xFF) % KINDS;
        byte[] record = Arrays.copyOfRange(bytes, 1, bytes.length);
        Allocation.bounded(bytes, () -> {
            read(kind, record);
            read(kind, sealed(kind, record));
        });
    }

    static Stream<byte[]> segmentBatches() {
        WriteBatch changes = new WriteBatch()
                .put(ENTRY_KEY, new byte[3])
                .put(HEADER_KEY, new byte[2])
                .delete(ENTRY_KEY)
                .delete(HEADER_KEY);
        ByteBuffer batch = SegmentBatch.encode(changes, 2, 1, 5, ByteBuffer.allocate(SegmentBatch.bytesMax(changes)));
        return Stream.of(batch.limit(), 50, 70).map(bytes -> Arrays.copyOf(batch.array(), bytes));
    }

    @MethodSource("segmentBatches")
    @FuzzTest(maxDuration = "2m")
    void segmentBatchIsIndexedOrReportedAsInvalid(byte[] bytes) throws Exception {
        ByteBuffer content = ByteBuffer.wrap(bytes);
        Allocation.bounded(bytes, () -> {
            try {
                // Past the checksum, which a fuzzer would not get right.
                if (bytes.length >= SegmentBatch.bytesMax(new WriteBatch())) {
                    new SegmentIndex(/* isShared= */ true).apply(new SegmentBatch(1, 0, content));
                }
            } catch (StoreException refused) {
                assertTrue(refused.getMessage().contains("impossible contents"), refused.getMessage());
            }
        });
    }

    private static void read(int kind, byte[] record) {
        try {
            switch (kind) {
                case ENTRY -> {
                    LogEntry entry = EntryRecord.decode(ENTRY_KEY, record);
                    assertArrayEquals(record, EntryRecord.encode(ENTRY_KEY, entry, EntryRecord.beforeOf(record)));
                }
                case LOG_START -> assertArrayEquals(record, LogStartRecord.encode(LogStartRecord.decode(record)));
                case CONFIGURATION ->
                    assertArrayEquals(record, ConfigurationRecord.encode(ConfigurationRecord.decode(record)));
                case HEADER -> assertHeader(record);
                case HARD_STATE -> assertHardState(record);
                case MARK -> assertMark(record);
                case IDENTITY -> {
                    StoreIdentity identity = IdentityFile.decode(record);
                    assertEquals(identity, IdentityFile.decode(IdentityFile.encode(identity, LogStoreKind.LEVELDB)));
                }
                default -> LevelDbLogScan.of(record, new LevelDbManifest());
            }
        } catch (StoreException damaged) {
            assertEquals("dev.seaworthy.storage", damaged.getClass().getPackageName());
        }
    }

    private static void assertHeader(byte[] record) {
        BatchHeader header = BatchHeader.decode(HEADER_KEY, record);
        if (header.sequence() == 3) {
            assertArrayEquals(record, header.encode());
        }
    }

    private static void assertHardState(byte[] slot) {
        HardStateRecord read = HardStateRecord.decodeOrNull(slot);
        if (read != null) {
            assertEquals(read, HardStateRecord.decodeOrNull(read.encode()));
        }
    }

    private static void assertMark(byte[] slot) {
        DurabilityMark read = DurabilityMark.decodeOrNull(slot);
        if (read != null) {
            assertEquals(read, DurabilityMark.decodeOrNull(read.encode()));
        }
    }

    private static byte[] sealed(int kind, byte[] record) {
        byte[] key = switch (kind) {
            case ENTRY -> ENTRY_KEY;
            case LOG_START -> KeyLayout.LOG_START;
            case CONFIGURATION -> KeyLayout.CONFIGURATION;
            case HEADER -> HEADER_KEY;
            case HARD_STATE -> new byte[] {'H'};
            case MARK -> new byte[] {'M'};
            default -> new byte[0];
        };
        if (kind == IDENTITY) {
            String text = new String(record, StandardCharsets.ISO_8859_1);
            int at = text.indexOf("checksum ");
            return at < 0 ? record : IdentityFile.withChecksum(text.substring(0, at));
        }
        // Slots are read from their beginning up to the size of their record, whatever follows.
        byte[] sound = kind == HARD_STATE
                ? Arrays.copyOf(record, new HardStateRecord(1, HardState.INITIAL).encode().length)
                : kind == MARK
                        ? Arrays.copyOf(record, new DurabilityMark(1, 1, 1, true).encode().length)
                        : record.clone();
        if (sound.length >= RecordChecksum.BYTES) {
            RecordChecksum.close(key, sound);
        }
        return sound;
    }

    private static byte[] of(int kind, byte[] record) {
        byte[] bytes = new byte[1 + record.length];
        bytes[0] = (byte) kind;
        System.arraycopy(record, 0, bytes, 1, record.length);
        return bytes;
    }
}
