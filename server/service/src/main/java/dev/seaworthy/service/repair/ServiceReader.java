package dev.seaworthy.service.repair;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.service.backup.BackupContent;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the tables of a typed service from a backup or a stopped data directory, which stay as they are. It needs none
 * of the user's code, and accepts no damage. Internal: not part of the supported API.
 */
@ApiStatus.Internal
public record ServiceReader(Convertible service, ScratchFolder scratch, BackupProgress progress) {
    /**
     * Returns the directory of a closed database or a checkpoint with those tables, in the scratch folder.
     *
     * @param group required for a folder of groups and for the directory of a host
     * @throws IOException if the source cannot be read, is damaged, or has no such tables
     * @throws StoreException for the same in a data directory, if that is in use, or if the group does not fit
     */
    public Path read(Path source, OptionalLong group) throws IOException {
        if (group.isPresent() && group.getAsLong() <= GroupCatalog.GROUP_ID) {
            throw new StoreException("the groups of services begin at 1: correct --group");
        } else if (Files.notExists(source)) {
            throw new NoSuchFileException(source.toString());
        } else if (BackupFiles.isAt(source)) {
            return unpack(BackupFiles.selectGroup(source, group, progress).file());
        } else if (!Files.isDirectory(source)) {
            requireNoGroup(source, group);
            return unpack(source);
        }
        try {
            return HostDirectory.isOfHost(source) ? readHost(source, group) : readMember(source, group);
        } catch (RefusalException e) {
            if (e.remedy() instanceof Remedy.Accept loss) {
                throw damaged(source, e.why(), loss.option);
            }
            throw e;
        }
    }

    private Path unpack(Path file) throws IOException {
        return BackupContent.read(file, scratch, progress).unpack(service);
    }

    private Path readMember(Path data, OptionalLong group) throws IOException {
        StateDirectory files = new StateDirectory(scratch.newPath());
        try (StoppedMember member = new StoppedMember(data, List.of(), operator(warning -> {}))) {
            requireNoGroup(data, group);
            member.readService(service, files);
        }
        return files.current();
    }

    private Path readHost(Path data, OptionalLong group) throws IOException {
        long id = group.orElseThrow(
                () -> new StoreException(data + " belongs to a host of many groups: name one with --group"));
        Operator strict = operator(warning -> {
            throw damaged(data, warning, "--group " + id);
        });
        Path file = scratch.newPath();
        new GroupSave(Optional.of(id), /* allowStale= */ true, strict).fromDirectory(data, file);
        Path database = unpack(file);
        Files.delete(file);
        return database;
    }

    private static void requireNoGroup(Path source, OptionalLong group) {
        if (group.isPresent()) {
            throw new StoreException(source + " is not from a host, and has no groups: omit --group");
        }
    }

    private static StoreException damaged(Path data, String why, String option) {
        return new StoreException(why + ". Read another copy, or the backup that 'seaworthy snapshot save FILE"
                + " --allow-stale --data " + data + " " + option + "' makes of what is intact");
    }

    private Operator operator(Consumer<String> warnings) {
        return new Operator() {
            @Override
            public void add(String step, long count) {
                progress.add(step, count);
            }

            @Override
            public void onWarning(String warning) {
                warnings.accept(warning);
            }
        };
    }
}
