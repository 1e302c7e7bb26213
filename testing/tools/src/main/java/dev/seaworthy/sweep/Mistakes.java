package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertThrows;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.formation.FormationState;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogMigration;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.FormationDirectory;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.directory.IdentityFile;
import dev.seaworthy.storage.directory.Inspector;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.sweep.Checks.Executable;
import dev.seaworthy.sweep.fs.SimFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Commands that an operator gives for the wrong directory, or at the wrong time. Each is refused, and loses nothing.
 */
final class Mistakes {
    private Mistakes() {}

    static void makeAll(Random random) throws IOException {
        SimFileSystem files = Layouts.newMachine();
        Path data = Layouts.dataOf(files);
        boolean isDurable = random.nextBoolean();
        SweptMember.build(data, isDurable, random);
        int steps;
        try (SweptMember running = new SweptMember(data, isDurable)) {
            steps = running.steps();
            refuseAll(commandsOn(data));
            refuseAll(List.of(() -> new SweptMember(data, isDurable)));
        }
        Set<String> before = MemberRepair.contentsIn(data);
        StoreIdentity other = new StoreIdentity(8, new Member(2, 20));
        refuseAll(List.of(
                () -> DataDirectory.open(data, other),
                () -> DataDirectory.init(data, SweptMember.IDENTITY, SweptMember.ALONE),
                () -> DataDirectory.init(data.resolveSibling("new"), other, SweptMember.ALONE),
                () -> FormationDirectory.open(data),
                () -> HostDirectory.open(data, SweptMember.IDENTITY),
                () -> RuntimeMarker.require(data, RuntimeMarker.NODE),
                () -> recover(data, SweptMember.machine(isDurable), Long.MAX_VALUE)));
        assertEquals(before, MemberRepair.contentsIn(data));
        assertEquals(steps, SweptMember.stepsIn(data, isDurable));
        onOtherFolders(Layouts.homeOf(files));
        onOldNode(data.resolveSibling("old"), random);
        ServiceToolMistakes.makeAll(random);
    }

    /** Up to release 0.3.0, a {@code RaftNode} did not mark its directory. A server must still leave it alone. */
    private static void onOldNode(Path data, Random random) {
        DataDirectory.init(data, SweptMember.IDENTITY, SweptMember.ALONE);
        byte[] content = new byte[random.nextInt(50)];
        try (DataDirectory node = DataDirectory.open(data, SweptMember.IDENTITY)) {
            List<LogEntry> entries = List.of(
                    new LogEntry(1, 1, EntryKind.NOOP, new byte[0]), new LogEntry(2, 1, EntryKind.COMMAND, content));
            node.log().write(new StorageBatch(1, new HardState(1, null, 0, false), 0, null, entries));
            if (random.nextBoolean()) {
                SnapshotMeta _ =
                        node.snapshots().save(new EntryId(1, 2), 0, 0, SweptMember.ALONE, out -> out.write(content));
            }
        }
        refuseAll(List.of(() -> new SweptMember(data, false), () -> recover(data, SweptMember.machine(false), 0)));
        RuntimeMarker.require(data, RuntimeMarker.NODE);
    }

    private static void onOtherFolders(Path home) throws IOException {
        Files.createDirectory(home.resolve("empty"));
        Files.writeString(Files.createDirectory(home.resolve("documents")).resolve("letter"), "text");
        Files.writeString(home.resolve("file"), "text");
        SweptCluster.format(home.resolve("host"), 1, 1, LogStoreKind.LEVELDB);
        try (FormationDirectory forming = FormationDirectory.open(home.resolve("forming"))) {
            forming.write(new FormationState(10, Optional.empty()));
        }
        for (String name : List.of("newer", "custom", "unused")) {
            DataDirectory.init(home.resolve(name), SweptMember.IDENTITY, SweptMember.ALONE);
        }
        Path identity = home.resolve("newer").resolve(Layout.IDENTITY);
        Files.write(
                identity,
                IdentityFile.withChecksum(
                        Files.readString(identity).replaceFirst("\\d+", "99").replaceFirst(".*\n\\z", "")));
        LogMigration.migrate(home.resolve("custom"), Migration.CUSTOM);
        Set<String> before = MemberRepair.contentsIn(home);
        for (String name : List.of("missing", "empty", "documents", "file", "host", "forming", "newer", "custom")) {
            refuseAll(commandsOn(home.resolve(name)));
        }
        refuseAll(List.of(() -> recover(home.resolve("unused"), SweptMember.machine(false), 0)));
        assertTrue(MemberRepair.contentsIn(home).containsAll(before));
    }

    private static List<Executable> commandsOn(Path data) {
        return List.of(
                () -> DataDirectory.open(data, SweptMember.IDENTITY),
                () -> Inspector.verify(data),
                // A host can have either built-in store, but no other.
                data.endsWith("host")
                        ? () -> LogMigration.migrate(data, Migration.CUSTOM)
                        : () -> LogMigration.migrate(data, LogStoreKind.SEGMENTS),
                () -> recover(data, SweptMember.machine(false), 0));
    }

    private static void recover(Path data, UserMachine machine, long revisionBump) throws IOException {
        SweptMember.recover(data, machine, revisionBump, new ObedientOperator());
    }

    static void refuseAll(List<Executable> mistakes) {
        for (int i = 0; i < mistakes.size(); i++) {
            assertThrows(StoreException.class, mistakes.get(i), "mistake " + i);
        }
    }
}
