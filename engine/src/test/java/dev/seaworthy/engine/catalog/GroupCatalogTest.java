package dev.seaworthy.engine.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.catalog.CatalogCommand.Create;
import dev.seaworthy.engine.catalog.CatalogCommand.Delete;
import dev.seaworthy.engine.catalog.CatalogCommand.FinishMove;
import dev.seaworthy.engine.catalog.CatalogCommand.Move;
import dev.seaworthy.engine.catalog.GroupOutcome.Cause;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the catalog's state machine and its formats. */
class GroupCatalogTest {
    private static final Member A = new Member(1, 0xA);
    private static final Member B = new Member(2, 0xB);
    private static final int LIMIT = 2;
    private static final GroupOutcome DONE = new GroupOutcome.Done();

    /** Creates the groups 7 and 8 on A, begins to move 7 to B, reports an outdated move, and deletes 8. */
    private static final String BATCH = "01" + "0000000000000001000000000000000a" + "0000000000000003"
            + "0000000000000004" + "0005"
            + "43" + "0000000000000007" + "01" + "0000000000000001000000000000000a" + "00000002"
            + "43" + "0000000000000008" + "01" + "0000000000000001000000000000000a" + "00000002"
            + "4d" + "0000000000000007" + "01" + "0000000000000002000000000000000b" + "00000002"
            + "46" + "0000000000000007" + "0000000000000001"
            + "44" + "0000000000000008";

    /** The state after that batch. */
    private static final String SNAPSHOT = "01" + "0000000000000004" + "00000001"
            + "0000000000000007" + "0000000000000003" + "01" + "00000000000000010000000000000001" + "00000002"
            + "0000000000000001000000000000000a" + "0000000000000001" + "00"
            + "0000000000000002000000000000000b" + "0000000000000003" + "01" + "01"
            + "00000001" + "0000000000000008"
            + "00000001" + "0000000000000001000000000000000a" + "0000000000000003" + "0000000000000004"
            + "00000005" + "0000000000";

    private static final String HOST_A = "0000000000000001000000000000000a";
    private static final String HOST_B = "0000000000000002000000000000000b";
    private static final String RECORD = HOST_A + "000170" + "000163" + "00017a";
    private static final String DRAIN = HOST_A + "0000000000000002" + "01";

    /** One command of each kind about hosts. */
    private static final String HOST_BATCH = "01" + HOST_A + "0000000000000001" + "0000000000000001" + "0005"
            + "48" + RECORD
            + "50" + "01" + DRAIN + "00000003" + "00000004"
            + "4c" + "0000000000000002" + "56" + "0000000000000001" + "01" + HOST_B + "00000002" + "0000000000000001"
            + "55" + HOST_B
            + "45" + "0000000000000001";

    private static final String HOST_TABLE = "0000000000000002" + "00000001" + RECORD + "00000001" + DRAIN + "00000001"
            + "0000000000000001" + "01" + "00" + "00000003" + "00000004" + "00000000";

    private final List<Long> changed = new ArrayList<>();
    private final GroupCatalog catalog = new GroupCatalog(changed::add);
    private long sequence;

    @Test
    void conditionalMoveIsRefusedAfterAnotherMove() {
        execute(new Create(1, List.of(A), LIMIT));
        long seen = catalog.placement(1).version();

        assertEquals(DONE, execute(new Move(1, List.of(A, B), LIMIT, seen)));
        assertEquals(refused(1, Cause.PLACEMENT_CHANGED), execute(new Move(1, List.of(B), LIMIT, seen)));
        assertEquals(List.of(A.nodeId(), B.nodeId()), catalog.placement(1).hosts());
    }

    @Test
    void batchAndSnapshotOfFormatOneKeepTheirBytes() throws IOException {
        byte[] batch = HexFormat.of().parseHex(BATCH);
        assertEquals(BATCH, HexFormat.of().formatHex(CatalogBatch.decode(batch).encode()));
        catalog.apply(1, 0, batch);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        catalog.snapshot().writeTo(out);
        assertEquals(SNAPSHOT, HexFormat.of().formatHex(out.toByteArray()));
    }

    @Test
    void restoreBringsBackTombstonesCountsAndOutcomes() throws IOException {
        catalog.restore(new ByteArrayInputStream(HexFormat.of().parseHex(SNAPSHOT)));
        assertEquals(List.of(7L, 8L), changed);
        assertEquals(
                5,
                catalog.outcomes(CatalogBatch.decode(HexFormat.of().parseHex(BATCH)))
                        .size());
        assertEquals(refused(8, Cause.GROUP_DELETED), execute(new Create(8, List.of(A), LIMIT)));
        assertEquals(DONE, execute(new Create(9, List.of(A), LIMIT)));
        assertEquals(refused(10, Cause.TOO_MANY_GROUPS), execute(new Create(10, List.of(A), LIMIT)));
    }

    @Test
    void repeatedAndOvertakenBatchesAreNotExecuted() {
        execute(new Create(1, List.of(A), LIMIT));
        CatalogBatch moveToB = new CatalogBatch(A, 1, 1, List.of(new Move(1, List.of(B), LIMIT)));
        CatalogBatch lateDelete = new CatalogBatch(A, 1, 2, List.of(new Delete(1)));
        CatalogBatch moveBack = new CatalogBatch(A, 2, 1, List.of(new Move(1, List.of(A), LIMIT)));
        for (CatalogBatch batch : List.of(moveToB, moveBack, moveBack, moveToB, lateDelete)) {
            catalog.apply(1, 0, batch.encode());
        }
        assertEquals(3, catalog.version());
        assertEquals(List.of(1L), catalog.placement(1).hosts());
        assertNull(catalog.outcomes(lateDelete));
    }

    @Test
    void onlyTheReportOfTheNewestMoveRetiresReplicas() {
        execute(new Create(1, List.of(A), LIMIT));
        execute(new Move(1, List.of(B), LIMIT));
        long replaced = catalog.placement(1).version();
        execute(new Move(1, List.of(A), LIMIT));
        execute(new FinishMove(1, replaced));
        assertTrue(catalog.placement(1).moving());
        assertEquals(2, catalog.placement(1).replicas().size());
        execute(new FinishMove(1, catalog.placement(1).version()));
        assertFalse(catalog.placement(1).moving());
        assertNull(catalog.placement(1).replicaOn(B));
    }

    @Test
    void hostThatGetsAGroupBackGetsANewReplicaWithoutAVote() {
        execute(new Create(1, List.of(A), LIMIT));
        Member founder = catalog.placement(1).replicaOn(A).member();
        execute(new Move(1, List.of(B), LIMIT));
        execute(new FinishMove(1, catalog.placement(1).version()));
        execute(new Move(1, List.of(A), LIMIT));
        Member successor = catalog.placement(1).replicaOn(A).member();
        assertTrue(successor.diskId() > founder.diskId());
        assertEquals(Configuration.NONE, catalog.placement(1).initialConfiguration(successor));
    }

    @Test
    void fullHostTakesAGroupAgainAfterADeletion() {
        execute(new Create(1, List.of(A), LIMIT));
        execute(new Create(2, List.of(A), LIMIT));
        execute(new Create(3, List.of(B), LIMIT));
        assertEquals(refused(3, Cause.TOO_MANY_GROUPS), execute(new Move(3, List.of(A, B), LIMIT)));
        assertEquals(DONE, execute(new Move(2, List.of(A, B), LIMIT)));
        execute(new Delete(1));
        assertEquals(DONE, execute(new Move(3, List.of(A, B), LIMIT)));
    }

    @Test
    void planRefusesMovesBeyondItsLimitAndForOtherGoals() {
        execute(new Create(1, List.of(A), LIMIT));
        execute(new Create(2, List.of(A), LIMIT));
        execute(new HostCommand.BeginPlan(new HostTable.Drain(A, 0, true), 1, 2));
        HostCommand second = plannedMove(2);

        assertEquals(DONE, execute(plannedMove(1)));
        assertNotEquals(DONE, execute(second));
        execute(new FinishMove(1, catalog.placement(1).version()));
        execute(new HostCommand.Undrain(A));
        assertNotEquals(DONE, execute(second));
        assertEquals(DONE, execute(plannedMove(2)));
        assertEquals(new HostTable.Plan(false, 1, 2, 1), catalog.hosts().plan());
    }

    @Test
    void hostsAndTheirPlanKeepTheirBytes() throws IOException {
        execute(new Create(1, List.of(A), LIMIT));
        CatalogBatch batch = new CatalogBatch(
                A,
                1,
                1,
                List.of(
                        new HostCommand.Register(new HostRecord(A, "p", "c", "z")),
                        new HostCommand.BeginPlan(new HostTable.Drain(A, 2, true), 3, 4),
                        new HostCommand.PlannedMove(2, new Move(1, List.of(B), LIMIT, 1)),
                        new HostCommand.Undrain(B),
                        new HostCommand.EndPlan(1)));
        catalog.apply(2, 0, batch.encode());
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        catalog.snapshot().writeTo(snapshot);
        GroupCatalog restored = new GroupCatalog(groupId -> {});
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertEquals(HOST_BATCH, HexFormat.of().formatHex(batch.encode()));
        assertEquals(batch, CatalogBatch.decode(batch.encode()));
        assertEquals(HOST_TABLE, HexFormat.of().formatHex(restored.hosts().encode()));
        assertEquals(catalog.placement(1), restored.placement(1));
    }

    private HostCommand plannedMove(long groupId) {
        return new HostCommand.PlannedMove(
                catalog.hosts().version(),
                new Move(groupId, List.of(B), LIMIT, catalog.placement(groupId).version()));
    }

    private GroupOutcome execute(CatalogCommand command) {
        CatalogBatch batch = new CatalogBatch(B, 1, ++sequence, List.of(command));
        catalog.apply(sequence, 0, batch.encode());
        return catalog.outcomes(batch).get(0);
    }

    private static GroupOutcome refused(long groupId, Cause cause) {
        return new GroupOutcome.Refused(groupId, cause);
    }
}
