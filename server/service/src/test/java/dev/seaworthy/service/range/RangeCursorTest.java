package dev.seaworthy.service.range;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.service.protocol.EtcdErrors;
import io.grpc.StatusRuntimeException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cursor over three pairs, each of which fills a batch, that are deleted after the first batch. */
class RangeCursorTest {
    private final KvStateMachine store = new KvStateMachine();
    private final RangeCursor cursor;

    RangeCursorTest() {
        for (byte key = 1; key <= 3; key++) {
            apply(new Put(new byte[] {key}, new byte[RangeCursor.BATCH_BYTES], false));
        }
        cursor = new RangeCursor(Range.of(KeyRange.all()), store.view(), 3, store::view);
        assertEquals(List.of(2L), nextRevisions());
        apply(new DeleteRange(KeyRange.all(), false));
    }

    private void apply(KvCommand command) {
        store.apply(store.lastApplied() + 1, 0, KvCodec.encode(command));
    }

    private List<Long> nextRevisions() {
        return cursor.next().getKvsList().stream().map(KeyValue::getModRevision).toList();
    }

    @Test
    void continuesAtItsRevisionAfterItsViewIsReclaimed() {
        cursor.releaseView();
        assertEquals(List.of(3L), nextRevisions());
        cursor.releaseView();
        assertEquals(List.of(4L), nextRevisions());
    }

    @Test
    void failsIfItsViewIsReclaimedAndItsRevisionIsCompacted() {
        apply(new Compact(store.revision()));
        assertEquals(List.of(3L), nextRevisions());
        cursor.releaseView();
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, cursor::next);
        assertEquals(EtcdErrors.COMPACTED, failure.getStatus());
    }

    @Test
    void failsWithARetryableErrorIfItsViewIsReclaimedWhileASnapshotIsLoaded() {
        store.unloadPairs();
        cursor.releaseView();
        StatusRuntimeException failure = assertThrows(StatusRuntimeException.class, cursor::next);
        assertEquals(EtcdErrors.TIMED_OUT, failure.getStatus());
    }
}
