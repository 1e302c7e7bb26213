package dev.seaworthy.sweep;

import static dev.seaworthy.sweep.Checks.assertEquals;
import static dev.seaworthy.sweep.Checks.assertThrows;
import static dev.seaworthy.sweep.Checks.assertTrue;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.repair.GroupUpload;
import dev.seaworthy.service.repair.ServiceReader;
import dev.seaworthy.service.repair.StoppedMember;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.sweep.Checks.Executable;
import dev.seaworthy.sweep.fs.SimFileSystem;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.ScratchMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/**
 * The tools for typed services meet state machines of bytes, and sources that do not fit their options. Each use is
 * refused, and changes nothing. Only the move into a group works for bytes, too.
 */
final class ServiceToolMistakes {
    private static final long GROUP = 1;
    private static final long UNKNOWN_GROUP = 99;
    private static final Convertible ANY_SERVICE = ScratchMachine.anyService(OutcomeListener.NONE);

    private final Path home;
    private final ScratchFolder scratch;
    private final ServiceReader reader;

    private ServiceToolMistakes(Path home, ScratchFolder scratch) {
        this.home = home;
        this.scratch = scratch;
        reader = new ServiceReader(ANY_SERVICE, scratch, BackupProgress.NONE);
    }

    static void makeAll(Random random) throws IOException {
        SimFileSystem member = Layouts.newMachine();
        try (ScratchFolder scratch = new ScratchFolder(Layouts.homeOf(member))) {
            new ServiceToolMistakes(Layouts.homeOf(member), scratch).onMember(Layouts.dataOf(member), random);
        }
        SimFileSystem host = HostHistory.build(random).machines().get(0).synced();
        try (ScratchFolder scratch = new ScratchFolder(Layouts.homeOf(host))) {
            new ServiceToolMistakes(Layouts.homeOf(host), scratch).onHost(Layouts.dataOf(host));
        }
    }

    private void onMember(Path data, Random random) throws IOException {
        boolean isDurable = random.nextBoolean();
        SweptMember.build(data, isDurable, random);
        try (SweptMember running = new SweptMember(data, isDurable)) {
            running.commit(0);
        }
        int steps = SweptMember.stepsIn(data, isDurable);
        Path backup = home.resolve("backup");
        try (StoppedMember stopped = new StoppedMember(data, List.of(), new ObedientOperator())) {
            refuseAll(List.of(() -> stopped.saveWithoutRules(ANY_SERVICE, home.resolve("none"))));
            stopped.save(SweptMember.machine(isDurable), backup);
        }
        GroupRestore toGroup = new GroupRestore(GROUP, List.of(1L), /* replace= */ false);
        refuseAll(List.of(
                () -> read(home.resolve("missing"), OptionalLong.empty()),
                () -> read(data, OptionalLong.of(GroupCatalog.GROUP_ID)),
                () -> read(data, OptionalLong.of(GROUP)),
                () -> read(data, OptionalLong.empty()),
                () -> read(backup, OptionalLong.of(GROUP)),
                () -> read(backup, OptionalLong.empty()),
                () -> upload(backup, new GroupRestore(null, null, false), true, null),
                () -> upload(backup, new GroupRestore(GROUP, null, false), true, null),
                () -> upload(backup, toGroup, /* acceptsStoreLoss= */ false, null),
                () -> upload(backup, toGroup, true, ANY_SERVICE)));

        Path moved = upload(backup, toGroup, true, null).backups().get(0).file();
        assertEquals(
                GROUP,
                BackupFiles.verify(moved, BackupProgress.NONE)
                        .backups()
                        .get(0)
                        .head()
                        .groupId());
        assertEquals(steps, SweptMember.stepsIn(data, isDurable));
    }

    private void onHost(Path data) throws IOException {
        Path all = home.resolve("backups");
        Path one = home.resolve("group");
        Path catalog = home.resolve("catalog");
        save(data, Optional.empty(), all);
        save(data, Optional.of(GROUP), one);
        save(data, Optional.of(GroupCatalog.GROUP_ID), catalog);
        Set<String> before = MemberRepair.contentsIn(all);
        GroupRestore inPlace = new GroupRestore(null, null, /* replace= */ true);
        refuseAll(List.of(
                () -> read(data, OptionalLong.empty()),
                () -> read(all, OptionalLong.empty()),
                () -> read(all, OptionalLong.of(UNKNOWN_GROUP)),
                () -> read(one, OptionalLong.of(UNKNOWN_GROUP)),
                () -> read(catalog, OptionalLong.empty()),
                () -> read(data, OptionalLong.of(GROUP)),
                () -> read(all, OptionalLong.of(GROUP)),
                () -> upload(all, inPlace, false, ANY_SERVICE)));

        assertEquals(one, upload(one, inPlace, false, null).backups().get(0).file());
        assertEquals(
                catalog,
                upload(catalog, inPlace, false, ANY_SERVICE).backups().get(0).file());
        assertEquals(before, MemberRepair.contentsIn(all));
    }

    /** As the command does, to which tables without a position are no service. */
    private void read(Path source, OptionalLong group) throws IOException {
        ScratchMachine tables = ScratchMachine.open(reader.read(source, group), OutcomeListener.NONE);
        long position = tables.state().position();
        tables.close();
        if (position == 0) {
            throw new StoreException(source + " has no typed service");
        }
    }

    private static void save(Path data, Optional<Long> group, Path target) throws IOException {
        new GroupSave(group, /* allowStale= */ true, new ObedientOperator()).fromDirectory(data, target);
    }

    /** @param suspender null unless the service is to be suspended */
    private BackupFiles upload(Path backup, GroupRestore restore, boolean acceptsStoreLoss, Convertible suspender)
            throws IOException {
        return new GroupUpload(restore, acceptsStoreLoss, Optional.ofNullable(suspender), BackupProgress.NONE)
                .prepare(backup, scratch);
    }

    /** A command prints these kinds of exceptions without a stack trace. */
    private static void refuseAll(List<Executable> mistakes) {
        for (int i = 0; i < mistakes.size(); i++) {
            Exception refusal = assertThrows(Exception.class, mistakes.get(i), "mistake " + i);
            assertTrue(
                    refusal instanceof StoreException
                            || refusal instanceof IOException
                            || refusal instanceof IncompatibleStateException,
                    refusal::toString);
        }
    }
}
