package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.Certainty;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreRoomTest {
    private static final byte[] KEY = "a".getBytes(StandardCharsets.UTF_8);

    private final KvStateMachine store = new KvStateMachine();
    private final StoreRoom room = new StoreRoom(store::view, 10_000);
    private long index;

    private void apply(KvCommand command) {
        store.apply(++index, 0, KvCodec.encode(command));
    }

    private void refuses(KvCommand command) {
        StatusRuntimeException refusal = assertThrows(StatusRuntimeException.class, () -> room.require(command));
        assertEquals(EtcdErrors.NO_SPACE, refusal.getStatus());
        assertTrue(refusal.getTrailers().containsKey(Certainty.NOT_EXECUTED));
    }

    @Test
    void aFullStoreTakesNothingButWhatMakesRoom() {
        Put put = new Put(KEY, new byte[1_000], false);
        while (store.view().footprint() <= 10_000) {
            room.require(put);
            apply(put);
        }
        assertTrue(index > 5, "puts: " + index);
        DeleteRange delete = new DeleteRange(KeyRange.single(KEY), false);
        refuses(put);
        refuses(new Transaction(
                List.of(), List.of(delete), List.of(new Transaction(List.of(), List.of(put), List.of()))));
        assertDoesNotThrow(() -> room.require(new Transaction(List.of(), List.of(delete), List.of())));
        assertDoesNotThrow(() -> room.require(delete));
        Compact compaction = new Compact(store.view().revision());
        assertDoesNotThrow(() -> room.require(compaction));
        apply(compaction);
        assertDoesNotThrow(() -> room.require(put));
    }

    @Test
    void leasesTakeRoomToo() {
        apply(new LeaseCommand.Enable());
        for (long id = 1; id <= 100; id++) {
            apply(new LeaseCommand.Grant(id, 60));
        }
        refuses(new LeaseCommand.Grant(101, 60));
        assertDoesNotThrow(() -> room.require(new LeaseCommand.Renew(List.of(1L))));
    }
}
