package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertThrows;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.engine.formation.Promise;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A member's first start, writes, snapshots, rotations and restarts. No interruption may cost an acknowledged write.
 */
final class MemberLife implements Trial {
    private static final int STEPS = 24;
    private static final FormationState PROMISED =
            new FormationState(10, Optional.of(new Promise(5, SweptMember.ALONE.voters())));

    private final Random random;
    private final boolean isDurable;
    private final LogStoreKind kind;
    private final boolean forms;
    private boolean isFormatted;
    private boolean hasPromised;
    private int acknowledged;

    private MemberLife(Random random) {
        this.random = random;
        isDurable = random.nextBoolean();
        kind = random.nextInt(3) == 0 ? LogStoreKind.SEGMENTS : LogStoreKind.LEVELDB;
        forms = random.nextBoolean();
    }

    static Trial.Setup setUp(Random unused) throws IOException {
        return new Trial.Setup("an empty disk", Layouts.newMachine(), MemberLife::new);
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        if (!isFormatted && Files.notExists(data.resolve(Layout.IDENTITY))) {
            format(data);
            isFormatted = true;
        }
        while (acknowledged < STEPS) {
            try (SweptMember member = new SweptMember(data, isDurable)) {
                do {
                    assertTrue(member.steps() >= acknowledged, "an acknowledged write is lost");
                    member.step(random);
                    acknowledged = member.steps();
                } while (acknowledged < STEPS && random.nextInt(12) > 0);
            }
        }
    }

    private void format(Path data) {
        Consumer<Path> init = path -> DataDirectory.init(path, SweptMember.IDENTITY, SweptMember.ALONE, kind);
        if (!forms) {
            init.accept(data);
            return;
        }
        assertTrue(FormationDirectory.isUnformed(data));
        try (FormationDirectory formation = FormationDirectory.open(data)) {
            assertEquals(hasPromised ? Optional.of(PROMISED) : formation.read(), formation.read());
            formation.write(PROMISED);
            hasPromised = true;
            formation.complete(init);
        }
    }

    /** An interrupted first start is not taken for a member that has lost its data. */
    @Override
    public void checkInterrupted(SimFileSystem files) {
        Path data = Layouts.dataOf(files);
        if (Files.notExists(data.resolve(Layout.IDENTITY))) {
            StoreException refusal =
                    assertThrows(StoreException.class, () -> DataDirectory.identityOf(data), "no identity");
            assertTrue(!(refusal instanceof AmnesiaException), refusal::toString);
        }
    }

    /** A sole member that reports damage is recovered by its operator, with every acknowledged write. */
    @Override
    public void checkLostByte(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        if (Files.notExists(data.resolve(Layout.IDENTITY))) {
            return;
        }
        if (Inspector.verify(data).isDamaged()) {
            ObedientOperator operator = new ObedientOperator();
            Optional<Remedy> deadEnd =
                    operator.run(files, () -> SweptMember.recover(data, SweptMember.machine(isDurable), 0, operator));
            if (deadEnd.isPresent()) {
                assertEquals(0, acknowledged, deadEnd.toString());
                return;
            }
        }
        assertTrue(SweptMember.stepsIn(data, isDurable) >= acknowledged, "an acknowledged write is lost");
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        Inspection found = Inspector.verify(Layouts.dataOf(files));
        assertTrue(!found.isDamaged(), found.verdict()::toString);
        assertEquals(acknowledged, SweptMember.stepsIn(Layouts.dataOf(files), isDurable));
    }
}
