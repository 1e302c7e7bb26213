package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.seaworthy.service.backup.InitialState;
import dev.seaworthy.service.repair.MemberRecovery;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.directory.DataReplacement;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Several stopped members of one cluster are read together. Two have a flipped bit in different entries, so only both
 * together have all. A third one may have followed a deposed leader, whose entries a later snapshot contradicts.
 */
final class JointRepair implements Trial {
    private static final int STEPS = 32;

    /** So many bytes lie between the two damaged entries that no block of a file has both. */
    private static final int PADDING_BYTES = 2_000;

    private final boolean isDurable;
    private final List<String> others;
    private final Random ids;
    private final ObedientOperator operator = new ObedientOperator();

    private JointRepair(boolean isDurable, List<String> others, Random ids) {
        this.isDurable = isDurable;
        this.others = others;
        this.ids = ids;
    }

    static Trial.Setup setUp(Random random) throws IOException {
        return random.nextInt(3) == 0 ? JointSave.setUp(random) : setUpMembers(random);
    }

    private static Trial.Setup setUpMembers(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        boolean isDurable = random.nextBoolean();
        List<String> others = random.nextBoolean() ? List.of("second") : List.of("second", "deposed");
        int snapshotStep = 2 + random.nextInt(3);
        List<Integer> damagedSteps = new ArrayList<>(List.of(snapshotStep + 1 + random.nextInt(3), STEPS));
        Collections.shuffle(damagedSteps, random);
        for (Path data : List.of(Layouts.dataOf(files), Layouts.homeOf(files).resolve("second"))) {
            try (SweptMember member = create(data, isDurable, random)) {
                for (int step = 1; step <= STEPS; step++) {
                    member.commit(PADDING_BYTES);
                    if (step == snapshotStep) {
                        member.takeSnapshot();
                    }
                }
            }
            flip(data, Values.of(SweptMember.KEYS, damagedSteps.removeFirst()));
        }
        try (SweptMember deposed = create(Layouts.homeOf(files).resolve("deposed"), isDurable, random)) {
            deposed.commit(PADDING_BYTES);
            deposed.appendVoidEntries(20);
        }
        return new Trial.Setup(
                others + (isDurable ? ", durable" : ""), files.synced(), it -> new JointRepair(isDurable, others, it));
    }

    private static SweptMember create(Path data, boolean isDurable, Random random) throws IOException {
        LogStoreKind kind = random.nextBoolean() ? LogStoreKind.LEVELDB : LogStoreKind.SEGMENTS;
        InitialState.format(data, SweptMember.IDENTITY, SweptMember.ALONE, kind);
        return new SweptMember(data, isDurable);
    }

    private static void flip(Path data, String value) throws IOException {
        for (Path file : Layouts.filesIn(data)) {
            byte[] bytes = Files.readAllBytes(file);
            int at = new String(bytes, ISO_8859_1).indexOf(value);
            if (at >= 0) {
                bytes[at] ^= 1;
                Files.write(file, bytes);
            }
        }
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        // If only the last steps were interrupted, the others belong to another cluster now, and are to be left out.
        boolean isReplaced = !DataReplacement.isUnderWay(data)
                && !DataDirectory.identityOf(data).equals(SweptMember.IDENTITY);
        MemberRecovery recovery = new MemberRecovery(
                data,
                isReplaced
                        ? List.of()
                        : others.stream().map(Layouts.homeOf(files)::resolve).toList(),
                SweptMember.machine(isDurable),
                SweptMember.NUMBERS,
                0,
                () -> 1L + ids.nextInt(1 << 30),
                operator);
        assertEquals(Optional.empty(), operator.run(files, () -> recovery.run(Optional.empty())));
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        assertEquals(STEPS, SweptMember.stepsIn(Layouts.dataOf(files), isDurable));
    }
}
