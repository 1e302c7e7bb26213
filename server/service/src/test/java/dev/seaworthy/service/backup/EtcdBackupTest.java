package dev.seaworthy.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.compaction.NewClusterMarker;
import dev.seaworthy.server.recovery.FoundingState;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdBackupTest {
    private static final int PUTS = 1_000;
    private static final long COMPACTED = 800;

    private final StoreView store = compactedStore();

    private static StoreView compactedStore() {
        Random random = new Random(1);
        KvStateMachine machine = new KvStateMachine();
        for (int index = 1; index <= PUTS; index++) {
            byte[] key = {(byte) random.nextInt(256)};
            byte[] value = new byte[random.nextInt(10) == 0 ? 9_000 : 20];
            machine.apply(index, 0, KvCodec.encode(new Put(key, value, false)));
        }
        machine.apply(PUTS + 1, 0, KvCodec.encode(new Compact(COMPACTED)));
        return machine.view();
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 20_000, 1 << 30})
    void pairsComeInOrderOfRevisionsWithAnyBatchSize(long batchBytes) {
        List<KeyValue> expected = new ArrayList<>();
        store.visit(KeyRange.all(), COMPACTED, expected::add);
        expected.sort(Comparator.comparingLong(KeyValue::modRevision));
        List<KeyValue> visited = new ArrayList<>();
        PairsByRevision.visit(store, COMPACTED, batchBytes, visited::add);
        assertEquals(expected, visited);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void backupIsReadWithItsHistoryItsOriginAndItsDefaultCompaction(boolean isNew, @TempDir Path home)
            throws IOException {
        EntryId last = new EntryId(3, 2_000);
        EtcdBackup backup = new EtcdBackup(store, new BackupOrigin(7, 2, last, isNew));
        Path file = home.resolve("backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            backup.writeTo(out);
        }
        assertEquals(backup.bytes(), Files.size(file));

        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        assertEquals(new Backup(7, 2, last, backup.bytes() - Backup.CHECKSUM_BYTES), Backup.read(file, state));
        assertEquals(store.query(new HashAt(0)), state.store().view().query(new HashAt(0)));
        FoundingState.removeMembers(state);
        assertEquals(isNew, NewClusterMarker.isIn(state.directory()));
    }
}
