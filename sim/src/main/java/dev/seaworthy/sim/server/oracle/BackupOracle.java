package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Checks what the commands for backups make of a run's final state: {@code snapshot status}, {@code restore} with and
 * without a revision bump, and the conversion from a history of changes, as etcd keeps it. Stateless.
 */
record BackupOracle(ViolationSink sink, CommittedLog log) {
    static final String BACKUP = "Backup";

    private static final int REVISION_BUMP = 1_000;

    /** @param state has applied the whole log */
    void check(CompositeStateMachine state) {
        try {
            byte[] backup = Encodable.toBytes(state.snapshot()::writeTo);
            expect("WRONG_SUMMARY", StateSummary.of(state), StateSummary.read(new ByteArrayInputStream(backup)));
            // Like the command, this process does not have the code of the application.
            CompositeStateMachine restored = new CompositeStateMachine(records -> {});
            restored.restore(new ByteArrayInputStream(backup));
            if (!Arrays.equals(backup, Encodable.toBytes(restored.snapshot()::writeTo))) {
                sink.report(BACKUP, "CHANGED_BY_RESTORE", "a backup of the final state changes when it is restored");
            }
            checkHashes(restored.store());
            checkHistory(restored.store().view());
            checkBump(restored.store().view());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void checkHashes(KvStateMachine store) {
        for (long revision : new long[] {0, store.revision(), store.compactedRevision() + 1}) {
            HashAt query = new HashAt(revision);
            expect(
                    "WRONG_HASH",
                    log.reference().query(query),
                    KvCodec.decodeReply(store.query(KvCodec.encodeQuery(query))));
        }
    }

    private void checkHistory(StoreView store) {
        StoreBuilder draft = new StoreBuilder(store.compacted());
        store.leases().forEach(lease -> draft.addLease(lease.id(), lease.ttlSeconds()));
        store.visit(KeyRange.all(), Math.max(1, store.compacted()), draft::put);
        store.visitEvents(store.compacted() + 1, event -> {
            if (event.isDelete()) {
                draft.delete(event.key(), event.revision());
            } else {
                draft.put(event.after());
            }
        });
        StoreView rebuilt = draft.finish().view();
        expect("WRONG_HISTORY", store.query(new HashAt(0)), rebuilt.query(new HashAt(0)));
        expect("WRONG_LEASE_KEYS", keysByLease(store), keysByLease(rebuilt));
    }

    private void checkBump(StoreView store) {
        StoreView bumped = StoreBuilder.withBumpedRevision(store, REVISION_BUMP).view();
        long revision = store.revision() + REVISION_BUMP;
        expect(
                "WRONG_BUMP",
                List.of(
                        revision,
                        revision,
                        pairsOf(store),
                        store.leases(),
                        store.auth().users()),
                List.of(
                        bumped.revision(),
                        bumped.compacted(),
                        pairsOf(bumped),
                        bumped.leases(),
                        bumped.auth().users()));
    }

    private static List<KeyValue> pairsOf(StoreView store) {
        List<KeyValue> pairs = new ArrayList<>();
        store.visit(KeyRange.all(), store.revision(), pairs::add);
        return pairs;
    }

    private static List<String> keysByLease(StoreView store) {
        return store.leases().stream()
                .map(lease -> lease.id() + ": "
                        + Arrays.deepToString(store.keysOf(lease.id()).toArray()))
                .sorted()
                .toList();
    }

    private void expect(String code, Object expected, Object actual) {
        if (!Objects.equals(expected, actual)) {
            sink.report(BACKUP, code, "a backup of the final state gives " + actual + " instead of " + expected);
        }
    }
}
