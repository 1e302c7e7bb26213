package dev.seaworthy.kv.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A store that is built from another one's history is that store. */
class StoreBuilderTest {
    private static final int CHANGES = 400;

    @Test
    void aStoreBuiltFromItsOwnHistoryIsTheSame() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            KvStateMachine store = written(new Random(seed), seed % 4 == 0 ? 0 : 1 + 60 * (seed % 4));
            KvStateMachine built = built(store.view());
            assertEquals(digest(store), digest(built), "seed " + seed);
            KvStateMachine restored = new KvStateMachine();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            built.snapshot().writeTo(bytes);
            restored.restore(new ByteArrayInputStream(bytes.toByteArray()));
            assertEquals(digest(store), digest(restored), "seed " + seed);
            assertEquals(
                    store.view().keysOf(7).size(), restored.view().keysOf(7).size());
        }
    }

    private static KvReply digest(KvStateMachine store) {
        return store.view().query(new HashAt(store.revision()));
    }

    private static KvStateMachine written(Random random, long compaction) {
        KvStateMachine store = new KvStateMachine();
        List<KvCommand> commands = new ArrayList<>(List.of(new LeaseCommand.Enable(), new LeaseCommand.Grant(7, 60)));
        for (int i = 0; i < CHANGES; i++) {
            byte[] key = key("k" + random.nextInt(30));
            commands.add(
                    random.nextInt(4) == 0
                            ? new DeleteRange(KeyRange.prefix(key), false)
                            : new Put(key, key("v" + i), false, random.nextInt(5) == 0 ? 7 : 0, false));
        }
        if (compaction > 0) {
            commands.add(new Compact(compaction));
        }
        for (int i = 0; i < commands.size(); i++) {
            KvReply reply = KvCodec.decodeReply(store.apply(i + 1, 0, KvCodec.encode(commands.get(i))));
            assertEquals(false, reply instanceof KvReply.Refusal, () -> "refused: " + reply);
        }
        return store;
    }

    private static KvStateMachine built(StoreView from) {
        StoreBuilder draft = new StoreBuilder(from.compacted());
        from.leases().forEach(lease -> draft.addLease(lease.id(), lease.ttlSeconds()));
        if (from.compacted() > 0) {
            from.visit(KeyRange.all(), from.compacted(), draft::put);
        }
        from.visitEvents(from.compacted() + 1, event -> {
            if (event.isDelete()) {
                draft.delete(event.key(), event.revision());
            } else {
                draft.put(event.after());
            }
        });
        return draft.finish();
    }

    @Test
    void aBumpedStoreHasThePairsAndLeasesButNoHistory() throws IOException {
        StoreView before = written(new Random(1), 61).view();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        StoreBuilder.withBumpedRevision(before, 1000).snapshot().writeTo(bytes);
        KvStateMachine bumped = new KvStateMachine();
        bumped.restore(new ByteArrayInputStream(bytes.toByteArray()));

        assertEquals(before.revision() + 1000, bumped.revision());
        assertEquals(bumped.revision(), bumped.compactedRevision());
        assertEquals(0, bumped.pastSize());
        assertEquals(pairs(before), pairs(bumped.view()));
        assertEquals(before.leases(), bumped.view().leases());
        assertEquals(before.keysOf(7).size(), bumped.view().keysOf(7).size());
        assertThrows(IllegalArgumentException.class, () -> StoreBuilder.withBumpedRevision(before, Long.MAX_VALUE));
    }

    private static List<KeyValue> pairs(StoreView store) {
        List<KeyValue> pairs = new ArrayList<>();
        store.visit(KeyRange.all(), store.revision(), pairs::add);
        return pairs;
    }

    @Test
    void aKeyWhoseLeaseIsMissingStays() {
        StoreBuilder draft = new StoreBuilder(0);
        draft.put(new KeyValue(key("a"), key("1"), 2, 2, 1, 99));
        StoreView store = draft.finish().view();
        assertEquals(1, store.keysOf(99).size());
        assertEquals(Lease.TTL_SECONDS_MAX, store.lease(99).ttlSeconds());
    }

    @Test
    void impossibleHistoriesAreRefused() {
        StoreBuilder draft = new StoreBuilder(0);
        draft.put(pair("a", 5, 5, 1));
        refused(draft, pair("a", 5, 5, 1));
        refused(draft, pair("b", 4, 4, 1));
        refused(draft, pair("b", 1, 6, 2));
        refused(draft, pair("b", 7, 6, 1));
        refused(draft, pair("b", 6, 6, 2));
        refused(draft, pair("b", 5, 6, 1));
        assertThrows(IllegalArgumentException.class, () -> draft.addLease(0, 5));
        draft.addLease(1, 5);
        assertThrows(IllegalArgumentException.class, () -> draft.addLease(1, 5));
    }

    private static void refused(StoreBuilder draft, KeyValue pair) {
        assertThrows(IllegalArgumentException.class, () -> draft.put(pair));
    }

    private static KeyValue pair(String key, long created, long modified, long version) {
        return new KeyValue(key(key), key("v"), created, modified, version);
    }

    private static byte[] key(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
