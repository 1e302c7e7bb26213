package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.repair.MemberRecovery;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A sole member has typed tables, and an intact log with all that it has written. One file of its database or its
 * snapshot is damaged. The recovered member must pass a scan and a backup, and the operator must hear of each lost row.
 */
final class TableRepair implements Trial {
    private static final UserMachine TABLES = new UserMachine.Durable(TableLedger.FACTORY);
    private static final char IMPORTED = 'e';

    /** No block of a simulated table has more. */
    private static final int ROWS_PER_BLOCK_MAX = 6;

    private enum Origin {
        /** The log has everything. */
        NEW,
        /** It has every command, but not the imported keys. */
        FROM_ETCD,
        /** Nothing shows that it has every command. */
        FROM_BACKUP
    }

    private record Survivor(Origin origin, int steps, boolean hasDamagedSnapshot, Damage damage) {}

    private final Survivor survivor;
    private final Random ids;
    private final ObedientOperator operator = new ObedientOperator();

    private TableRepair(Survivor survivor, Random ids) {
        this.survivor = survivor;
        this.ids = ids;
    }

    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path data = Layouts.dataOf(files);
        Origin origin = Origin.values()[Math.min(2, random.nextInt(4))];
        found(data, origin);
        int steps = 0;
        for (int starts = 2 + random.nextInt(2); starts > 0; starts--) {
            try (SweptMember member = new SweptMember(data, TABLES)) {
                for (int left = 2 + random.nextInt(14); left > 0; left--, steps++) {
                    member.commit(0);
                    if (random.nextInt(8) == 0) {
                        member.takeSnapshot();
                    }
                }
            }
        }
        boolean ofSnapshot = random.nextInt(origin == Origin.FROM_BACKUP ? 8 : 2) == 0;
        Path folder = data.resolve(ofSnapshot ? Layout.SNAPSHOTS : StateDirectory.NAME);
        Survivor survivor = new Survivor(origin, steps, ofSnapshot, new Damage(folder, 1, random));
        return new Trial.Setup(survivor.toString(), files.synced(), it -> new TableRepair(survivor, it));
    }

    private static void found(Path data, Origin origin) {
        if (origin == Origin.NEW) {
            InitialState.format(data, SweptMember.IDENTITY, SweptMember.ALONE, LogStoreKind.LEVELDB);
            return;
        }
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        var _ = state.apply(1, 0, SweptMember.put(IMPORTED, 1, 0));
        new MemberData(
                        SweptMember.IDENTITY,
                        SweptMember.ALONE,
                        FoundingState.Start.after(new EntryId(1, origin == Origin.FROM_ETCD ? 1 : 9)),
                        state)
                .writeTo(data, LogStoreKind.LEVELDB);
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        MemberRecovery recovery = new MemberRecovery(
                Layouts.dataOf(files),
                List.of(),
                TABLES,
                SweptMember.NUMBERS,
                0,
                () -> 1L + ids.nextInt(1 << 30),
                operator);
        assertEquals(Optional.empty(), operator.run(files, () -> recovery.run(Optional.empty())));
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        try (SweptMember member = new SweptMember(Layouts.dataOf(files), TABLES)) {
            member.checkBackup(Layouts.homeOf(files).resolve("backup"));
            checkRows(member.valuesOf(SweptMember.COMMANDS));
            boolean isNew = survivor.origin() == Origin.NEW;
            if (isNew || !survivor.hasDamagedSnapshot() || !operator.accepts(Remedy.Accept.DAMAGE)) {
                assertEquals(Values.upTo(SweptMember.KEYS, survivor.steps()), member.valuesOf(SweptMember.KEYS));
                assertEquals(Values.upTo(IMPORTED, isNew ? 0 : 1), member.valuesOf(IMPORTED));
            }
        }
    }

    private void checkRows(String rows) {
        if (!operator.accepts(Remedy.Accept.DAMAGED_DATABASE)) {
            assertEquals(Values.upTo(SweptMember.COMMANDS, survivor.steps()), rows);
            return;
        }
        assertTrue(
                survivor.origin() == Origin.FROM_BACKUP && !survivor.hasDamagedSnapshot(),
                "a loss had to be accepted, although every command is intact");
        List<String> lost = IntStream.rangeClosed(1, survivor.steps())
                .mapToObj(it -> Values.of(SweptMember.COMMANDS, it))
                .filter(it -> !rows.contains(it))
                .toList();
        if (survivor.damage().isOneBitOfTable()) {
            assertTrue(lost.size() <= ROWS_PER_BLOCK_MAX, () -> "readable rows are lost: " + lost);
            String warnings = operator.warnings.toString();
            assertTrue(lost.stream().allMatch(warnings::contains), () -> lost + " are lost, but " + warnings);
        }
    }
}
