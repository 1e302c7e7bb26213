package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertTrue;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.CheckpointArchive;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.service.repair.MemberRecovery;
import dev.seaworthy.service.repair.StoppedMember;
import dev.seaworthy.storage.AmnesiaException;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/** The last member of a cluster has up to two damaged files. The operator does what {@code storage inspect} advises. */
final class MemberRepair implements Trial {
    private record Survivor(boolean isDurable, int steps, Damage damage, Set<String> contents) {}

    private record Config(Path path) implements MemberRecovery.ConfigFile {
        @Override
        public byte[] contentFor(StoreIdentity member) {
            return member.toString().getBytes(ISO_8859_1);
        }
    }

    private final Survivor survivor;
    private final Random ids;
    private final boolean hasConfig;
    private final boolean prefersBackup;
    private final ObedientOperator operator = new ObedientOperator();

    /** The directory that is to serve; null if the operator has given up. */
    private String result;

    private MemberRepair(Survivor survivor, Random random) {
        this.survivor = survivor;
        ids = random;
        hasConfig = random.nextBoolean();
        prefersBackup = random.nextInt(4) == 0;
    }

    static Trial.Setup setUp(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path data = Layouts.dataOf(files);
        boolean isDurable = random.nextBoolean();
        String description = SweptMember.build(data, isDurable, random) + Layouts.vary(files, random);
        Files.write(configOf(files).path(), configOf(files).contentFor(SweptMember.IDENTITY));
        int steps = SweptMember.stepsIn(Layouts.dataOf(files.restart()), isDurable);
        Damage damage = new Damage(data, (1 + random.nextInt(5)) / 2, random);
        if (random.nextInt(6) == 0) {
            files.remountReadOnly(data);
            description += ", read-only";
        }
        checkInspection(data, damage);
        // A service manager has tried to start it, which cuts the log and sets snapshots aside.
        for (int starts = random.nextInt(3); starts > 0; starts--) {
            description += starts(data, isDurable) ? ", started" : ", refused";
        }
        Layouts.giveToNode(data);
        Survivor survivor = new Survivor(isDurable, steps, damage, contentsIn(data));
        return new Trial.Setup(description + ", " + damage, files.synced(), it -> new MemberRepair(survivor, it));
    }

    /** {@code storage verify} changes nothing, and invents no damage. */
    private static void checkInspection(Path data, Damage damage) throws IOException {
        Set<String> before = contentsIn(data);
        boolean isDamaged;
        try {
            isDamaged = Inspector.verify(data).isDamaged();
        } catch (AmnesiaException e) {
            isDamaged = true;
        }
        assertTrue(!isDamaged || !damage.isNone(), "damage is invented");
        assertEquals(before, contentsIn(data));
    }

    private static boolean starts(Path data, boolean isDurable) {
        try {
            new SweptMember(data, isDurable).close();
            return true;
        } catch (IOException | StoreException refused) {
            return false;
        }
    }

    private static Config configOf(SimFileSystem files) {
        return new Config(Layouts.homeOf(files).resolve("config"));
    }

    static Set<String> contentsIn(Path folder) throws IOException {
        Set<String> contents = new TreeSet<>();
        for (Path file : Layouts.filesIn(folder)) {
            if (Files.size(file) > 0) {
                contents.add(Files.size(file) + ":" + Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @Override
    public void run(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        result = null;
        Optional<Remedy> remedy =
                Optional.of(prefersBackup ? new Remedy.SaveAndRestore(data, false) : new Remedy.RecoverMember(data));
        if (remedy.get() instanceof Remedy.RecoverMember) {
            remedy = follow(files, () -> recover(files));
        }
        if (remedy.orElse(null) instanceof Remedy.SaveAndRestore) {
            remedy = follow(files, () -> saveAndRestore(files));
        }
        remedy.ifPresent(it -> assertEquals(new Remedy.UseOtherCopy(), it));
    }

    /** Only the damage may have removed the runtime's marker, not the repair. */
    private Optional<Remedy> follow(SimFileSystem files, ObedientOperator.Command command) throws IOException {
        Optional<Remedy> remedy = operator.run(files, command);
        if (remedy.orElse(null) instanceof Remedy.WriteMarker(Path file, String runtime)) {
            assertTrue(survivor.damage().concerns(file), "the repair has lost the runtime's marker");
            Directories.replace(file, runtime.getBytes(UTF_8));
            return operator.run(files, command);
        }
        return remedy;
    }

    private void recover(SimFileSystem files) throws IOException {
        for (boolean confirms : List.of(false, true)) {
            operator.confirms = confirms;
            MemberRecovery recovery = new MemberRecovery(
                    Layouts.dataOf(files),
                    List.of(),
                    SweptMember.machine(survivor.isDurable()),
                    SweptMember.NUMBERS,
                    0,
                    () -> 1L + ids.nextInt(1 << 30),
                    operator);
            assertEquals(
                    confirms,
                    recovery.run(hasConfig ? Optional.of(configOf(files)) : Optional.empty())
                            .isPresent());
        }
        result = Layouts.dataOf(files).toString();
    }

    private void saveAndRestore(SimFileSystem files) throws IOException {
        Path file = Layouts.homeOf(files).resolve("salvaged");
        Path target = file.resolveSibling("restored");
        if (Files.notExists(file)) {
            try (StoppedMember member = new StoppedMember(Layouts.dataOf(files), List.of(), operator)) {
                member.save(SweptMember.machine(survivor.isDurable()), BackupFiles.partOf(file));
            }
            Directories.rename(BackupFiles.partOf(file), file);
        }
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = Backup.read(file, state);
        Directories.delete(target);
        FoundingState.Start start = FoundingState.restore(state, backup.last(), SweptMember.NUMBERS, 0);
        new MemberData(SweptMember.IDENTITY, SweptMember.ALONE, start, state)
                .writeTo(
                        target,
                        LogStoreKind.LEVELDB,
                        folder -> CheckpointArchive.extract(file, backup, folder, operator),
                        operator);
        result = target.toString();
    }

    /** No member starts from a mixture, and no file of the survivor is gone. */
    @Override
    public void checkInterrupted(SimFileSystem files) throws IOException {
        Path data = Layouts.dataOf(files);
        assertTrue(contentsIn(data.getParent()).containsAll(survivor.contents()), "a file of the survivor is gone");
        if (!survivor.damage().concernsDatabase() && starts(data, survivor.isDurable())) {
            try {
                checkServed(data);
            } catch (DamagedStoreException refused) {
                // LevelDB meets a damaged block only when it compacts, which may be at the second start.
                if (!survivor.damage().concernsTable() || data.toString().equals(result)) {
                    throw refused;
                }
            }
        }
    }

    @Override
    public void check(SimFileSystem files) throws IOException {
        checkInterrupted(files.restart());
        if (result == null) {
            assertEquals(
                    0,
                    survivor.damage().intactCount(SweptMember.KEYS)
                            + survivor.damage().intactCount(SweptMember.COMMANDS),
                    "a dead end");
            return;
        }
        Path data = files.getPath(result);
        if (data.equals(Layouts.dataOf(files))) {
            Layouts.checkOwnedByNode(data);
        }
        checkServed(data);
        if (hasConfig) {
            assertEquals(
                    DataDirectory.identityOf(data).toString(),
                    Files.readString(configOf(files).path()));
        }
    }

    private void checkServed(Path data) throws IOException {
        try (SweptMember member = new SweptMember(data, survivor.isDurable())) {
            operator.checkKept(
                    member.valuesOf(SweptMember.KEYS), SweptMember.KEYS, survivor.steps(), survivor.damage());
            operator.checkKept(
                    member.valuesOf(SweptMember.COMMANDS), SweptMember.COMMANDS, survivor.steps(), survivor.damage());
            assertTrue(
                    member.valuesOf(Values.UNCOMMITTED).isEmpty()
                            || !survivor.damage().isNone(),
                    "a truncated entry is back");
        }
    }
}
