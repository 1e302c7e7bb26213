package dev.seaworthy.kv.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.KvReply.TransactionReply;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.WrittenKeys;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LargeTransactionTest {
    private final KvStateMachine machine = new KvStateMachine();
    private int keys;

    @Test
    void transactionsAtTheLimitsNeedNotBeEnabled() {
        for (Transaction transaction : List.of(puts(128), nested(4), wide(8, 127))) {
            assertFalse(transaction.isLarge());
            assertInstanceOf(TransactionReply.class, apply(transaction));
        }
    }

    @Test
    void largeTransactionsAreMalformedUntilTheLogEnablesThem() {
        List<KvCommand> large = List.of(
                puts(129),
                of(List.of(puts(129))),
                nested(5),
                nested(KvLimits.LARGE_DEPTH_MAX),
                wide(8, 128),
                new UserCommand(new Identity("ann", 1), puts(129)));
        for (KvCommand command : large) {
            assertEquals(new Refusal(1, 0, Reason.MALFORMED), apply(command));
        }
        enable();
        for (KvCommand command : large) {
            assertInstanceOf(TransactionReply.class, apply(command));
        }
        assertEquals(1 + large.size(), machine.revision());
    }

    @Test
    void largeTransactionsHaveLimitsToo() {
        assertThrows(IllegalArgumentException.class, () -> nested(KvLimits.LARGE_DEPTH_MAX + 1));
        List<KvOperation> tooMany =
                Collections.nCopies(KvLimits.LARGE_OPERATIONS_IN_ALL_MAX + 1, Range.of(KeyRange.all()));
        assertThrows(IllegalArgumentException.class, () -> of(tooMany));
    }

    @Test
    void snapshotAndDigestRecordWhetherLargeTransactionsAreEnabled() throws IOException {
        KvStateMachine other = new KvStateMachine();
        other.apply(1, 0, new byte[0]);
        byte[] disabled = snapshot(other);
        enable();
        assertNotEquals(other.digest(), machine.digest());
        assertEquals(2, disabled[0]);
        assertEquals(6, snapshot(machine)[0], "release 0.2.0 reads versions up to 5");

        other.restore(new ByteArrayInputStream(snapshot(machine)));
        assertTrue(other.hasLargeTransactions());
        assertEquals(machine.digest(), other.digest());
        other.restore(new ByteArrayInputStream(disabled));
        assertFalse(other.hasLargeTransactions());
    }

    @Test
    void putConflictsExactlyWithTheDeletionsThatContainItsKey() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            byte[] key = {(byte) random.nextInt(16)};
            List<KvOperation> operations = new ArrayList<>();
            boolean deleted = false;
            for (int i = random.nextInt(7); i > 0; i--) {
                byte[] end = random.nextInt(4) == 0 ? new byte[0] : new byte[] {(byte) random.nextInt(16)};
                KeyRange range = new KeyRange(new byte[] {(byte) random.nextInt(16)}, end);
                deleted |= range.contains(key);
                DeleteRange delete = new DeleteRange(range, false);
                operations.add(random.nextBoolean() ? delete : of(List.of(delete)));
            }
            operations.add(random.nextInt(operations.size() + 1), new Put(key, key, false));
            assertEquals(deleted, WrittenKeys.repeatIn(of(operations)), operations::toString);
        }
    }

    private void enable() {
        machine.apply(machine.lastApplied() + 1, 0, KvCodec.encodeEnableLargeTransactions());
    }

    private KvReply apply(KvCommand command) {
        return KvCodec.decodeReply(machine.apply(machine.lastApplied() + 1, 0, KvCodec.encode(command)));
    }

    private static byte[] snapshot(KvStateMachine of) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        of.snapshot().writeTo(out);
        return out.toByteArray();
    }

    private Transaction puts(int count) {
        List<KvOperation> operations = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            operations.add(new Put(("k" + keys++).getBytes(StandardCharsets.UTF_8), new byte[1], false));
        }
        return of(operations);
    }

    private Transaction nested(int depth) {
        return depth == 1 ? puts(1) : of(List.of(nested(depth - 1)));
    }

    private Transaction wide(int transactions, int putsEach) {
        List<KvOperation> operations = new ArrayList<>();
        for (int i = 0; i < transactions; i++) {
            operations.add(puts(putsEach));
        }
        return of(operations);
    }

    private static Transaction of(List<KvOperation> operations) {
        return new Transaction(List.of(), operations, List.of());
    }
}
