package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Scenario;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Commits records of all slots and sizes that production may use, on an instance of its own. The small limits of a run
 * reach only the first slots, and records of a few kilobytes. Stateless.
 */
public final class RecordContract {
    /** On both sides of the limits of signed and unsigned bytes and shorts. */
    private static final List<Integer> SLOTS = List.of(0, 1, 127, 128, 255, 256, 257, 32_767, 32_768, 65_535);

    private static final int UNUSED_SLOT = 512;
    private static final int SMALL_BYTES = 300;

    /** Beyond the limits of 16 and of 24 bits. */
    private static final int LARGE_BYTES = (1 << 16) + 1;

    private static final int HUGE_BYTES = (1 << 24) + 1;
    private static final int SEEDS_PER_HUGE_RECORD = 100;

    private RecordContract() {}

    /** The size of a run's largest record, in bytes; 0 unless it is a user's. Huge ones take long, and so are rare. */
    public static int recordBytesOf(Scenario scenario) {
        if (!scenario.profile().startsWith(ApplicationScenarios.OF_USER)) {
            return 0;
        }
        return Math.floorMod(scenario.seed(), SEEDS_PER_HUGE_RECORD) == 2 ? HUGE_BYTES : LARGE_BYTES;
    }

    /** Reports the first mistake, if there is one. */
    static void check(Workspace workspace, int recordBytes) {
        Path directory = workspace.newDirectory();
        try {
            FileImage.EMPTY.writeTo(directory);
            use(workspace, directory, machine -> {
                for (int slot : SLOTS) {
                    machine.commit(slot, record(slot, SMALL_BYTES));
                }
            });
            use(workspace, directory, machine -> {
                checkSlots(workspace, machine);
                machine.commit(0, record(-1, recordBytes));
                machine.commit(1, record(-2, SMALL_BYTES / 2));
            });
            use(workspace, directory, machine -> {
                checkReplaced(workspace, machine, 1, record(-2, SMALL_BYTES / 2));
                checkReplaced(workspace, machine, 0, record(-1, recordBytes));
            });
        } catch (Exception e) {
            workspace.reportFailure(
                    e, "in commit or readRecord, with slots up to 65,535 and a record of ", recordBytes, " bytes");
        } finally {
            FileImage.delete(directory.getParent());
        }
    }

    private interface Use {
        void with(DurableStateMachine machine) throws Exception;
    }

    /** Records are read only after opening. */
    private static void use(Workspace workspace, Path directory, Use use) throws Exception {
        DurableStateMachine machine = workspace.code.current().open(directory);
        try {
            use.with(machine);
            machine.sync();
        } finally {
            machine.close();
        }
    }

    private static void checkSlots(Workspace workspace, DurableStateMachine machine) throws Exception {
        for (int slot : SLOTS) {
            byte[] found = machine.readRecord(slot);
            for (int other : SLOTS) {
                if (other != slot && Arrays.equals(found, record(other, SMALL_BYTES))) {
                    Mistake.RECORD_SLOTS_CONFUSED.report(
                            workspace.sink, "readRecord(", slot, ") returns the record of slot ", other);
                }
            }
            checkUnchanged(workspace, slot, found, record(slot, SMALL_BYTES));
        }
        if (machine.readRecord(UNUSED_SLOT) != null) {
            Mistake.RECORD_SLOTS_CONFUSED.report(
                    workspace.sink, "readRecord(", UNUSED_SLOT, ") is not null, although that slot was never used");
        }
    }

    private static void checkReplaced(Workspace workspace, DurableStateMachine machine, int slot, byte[] last)
            throws Exception {
        byte[] found = machine.readRecord(slot);
        if (Arrays.equals(found, record(slot, SMALL_BYTES))) {
            Mistake.RECORD_NOT_REPLACED.report(
                    workspace.sink, "readRecord(", slot, ") returns the first of two records of that slot");
        }
        checkUnchanged(workspace, slot, found, last);
    }

    private static void checkUnchanged(Workspace workspace, int slot, byte[] found, byte[] committed) {
        if (!Arrays.equals(found, committed)) {
            Mistake.RECORD_CHANGED.report(
                    workspace.sink,
                    "after a commit of ",
                    committed.length,
                    " bytes, readRecord(",
                    slot,
                    ") returns ",
                    found == null ? "null" : found.length + " bytes that differ");
        }
    }

    /** Has every value of a byte, so that it is no valid text. */
    private static byte[] record(int number, int bytes) {
        byte[] record = new byte[bytes];
        for (int i = 0; i < bytes; i++) {
            record[i] = (byte) (i < Integer.BYTES ? number >> (i * Byte.SIZE) : i);
        }
        return record;
    }
}
