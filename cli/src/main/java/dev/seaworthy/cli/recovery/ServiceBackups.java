package dev.seaworthy.cli.recovery;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.machine.IncompatibleStateException;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.backup.BackupContent;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.typed.runtime.Exchanges;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.Regrouping;
import dev.seaworthy.typed.runtime.ScratchMachine;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the typed services in the backups of groups. Each is unpacked in the folder for temporary files, one at a time.
 */
public record ServiceBackups(BackupFiles files, BackupProgress progress) {
    /** Decides whether a regrouping may go on. */
    interface Review {
        void check(Regrouping regrouping);
    }

    private List<BackupFiles.Item> groups() {
        return files.backups().stream().filter(it -> it.head().groupId() > 0).toList();
    }

    private ScratchMachine open(BackupFiles.Item item, ScratchFolder scratch) throws IOException {
        Path database = BackupContent.ofGroup(item.file(), scratch, progress)
                .unpack(ScratchMachine.anyService(OutcomeListener.NONE));
        return ScratchMachine.open(database, OutcomeListener.NONE);
    }

    private void read(BackupFiles.Item item, Consumer<State> reader) throws IOException {
        try (ScratchFolder scratch = ScratchFolder.ofSystem()) {
            ScratchMachine tables = open(item, scratch);
            try {
                reader.accept(tables.state());
            } finally {
                tables.close();
            }
        }
    }

    /** Opens all groups at once, which takes disk space for all. */
    public <T> T readAll(Function<List<State>, T> reader) throws IOException {
        List<ScratchMachine> open = new ArrayList<>();
        try (ScratchFolder scratch = ScratchFolder.ofSystem()) {
            try {
                for (BackupFiles.Item item : groups()) {
                    open.add(open(item, scratch));
                }
                return reader.apply(open.stream().map(ScratchMachine::state).toList());
            } finally {
                open.forEach(ScratchMachine::close);
            }
        }
    }

    /** What the groups have sent each other. It is empty for a folder whose groups are known to agree. */
    public Exchanges exchanges(Consumer<String> warnings) throws IOException {
        Exchanges exchanges = new Exchanges();
        for (BackupFiles.Item item :
                BackupFiles.isMarkedConsistent(files.path()) ? List.<BackupFiles.Item>of() : groups()) {
            try {
                read(item, state -> exchanges.add(item.head().groupId(), state));
            } catch (FileSystemException | StoreException e) {
                warnings.accept("the calls of group " + item.head().groupId() + " to other groups were not checked: "
                        + e.getMessage());
            } catch (IOException | IllegalArgumentException | IllegalStateException noService) {
                // The checksum is right, so this is another state machine, or a log that only the user's code can
                // apply.
            }
        }
        return exchanges;
    }

    /** Writes the backups of another number of groups into the scratch folder. */
    BackupFiles regroup(int groups, ScratchFolder scratch, Review review) throws IOException {
        List<BackupFiles.Item> old = groups();
        Path sorted = scratch.newPath();
        Directories.create(sorted);
        ScratchMachine pairs = ScratchMachine.open(sorted, OutcomeListener.NONE);
        try {
            Regrouping regrouping =
                    new Regrouping(pairs, old.size(), new KeyRouter(groups), System.currentTimeMillis());
            for (BackupFiles.Item item : old) {
                try {
                    read(item, state -> regrouping.add(item.head().groupId(), state));
                } catch (IOException | IncompatibleStateException e) {
                    throw new IOException(item.file() + " cannot be read as a typed service: " + e.getMessage(), e);
                }
            }
            regrouping.finish();
            review.check(regrouping);
            List<BackupFiles.Item> items =
                    new ArrayList<>(List.of(files.backups().getFirst()));
            for (int id = 1; id <= groups; id++) {
                items.add(write(regrouping, id, old.get((id - 1) % old.size()), groups, scratch.newPath()));
            }
            return new BackupFiles(files.path(), items, List.of());
        } finally {
            pairs.close();
            Directories.delete(sorted);
        }
    }

    /** The term is the number of groups, by which a repeated restore tells its own backups from others. */
    private BackupFiles.Item write(Regrouping regrouping, long groupId, BackupFiles.Item like, int groups, Path file)
            throws IOException {
        try (OutputStream out = progress.writing("writing group " + groupId, Files.newOutputStream(file))) {
            GroupBackup head = new GroupBackup(
                            like.head().clusterId(), 0, groupId, like.hosts(), new EntryId(groups, 1), false)
                    .writeLog(() -> regrouping.logOf(groupId), out);
            out.flush();
            return new BackupFiles.Item(file, head, like.hosts(), Files.size(file), head.last());
        }
    }
}
