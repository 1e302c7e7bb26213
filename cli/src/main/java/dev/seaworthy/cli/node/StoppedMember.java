package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.service.application.UserMachine;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.DurableReplay;
import dev.seaworthy.service.backup.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.Directories;
import dev.seaworthy.storage.Inspection;
import dev.seaworthy.storage.Inspector;
import dev.seaworthy.storage.StoppedReplica;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.RuntimeMarker;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the state at the end of a stopped member's log, including entries that may never have been committed. */
public final class StoppedMember {
    private StoppedMember() {}

    static CompositeStateMachine emptyState(UserMachine machine) {
        return new CompositeStateMachine(
                records -> {}, machine instanceof UserMachine.InMemory inMemory ? inMemory.machine() : null);
    }

    static EntryId replay(
            StoppedReplica files,
            UserMachine machine,
            CompositeStateMachine state,
            Path databaseCopy,
            ByteProgress progress) {
        if (machine instanceof UserMachine.Durable durable) {
            return DurableReplay.replay(files, state, durable.factory(), databaseCopy, progress);
        }
        EntryId last = MemberData.replay(files, state, progress);
        if (state.databaseIndex() > 0 || (!state.hasApplicationState() && DurableReplay.hasDatabase(files.data()))) {
            throw new BadInputException(
                    files.data() + " has a durable state machine: name its factory with --state-machine");
        }
        return last;
    }

    /**
     * Writes that state as a backup.
     *
     * @param stateMachine the value of {@code --state-machine}, or null
     * @throws BadInputException if the log is damaged, because the backup would lack acknowledged writes
     */
    public static void save(Path data, String stateMachine, Path file, ByteProgress progress) throws IOException {
        StoreIdentity identity = DataDirectory.identityOf(data);
        RuntimeMarker.require(data, RuntimeMarker.SERVER);
        Inspection found = Inspector.inspect(data);
        if (found.verdict() instanceof Verdict.Amnesia amnesia) {
            throw new BadInputException("cannot read " + data + ": " + amnesia.why()
                    + ". Use another survivor. Without one, try 'seaworthy recover --accept-damage'");
        }
        if (found.hardState().diverged()) {
            throw new BadInputException("the member in " + data + " has halted because it differed from the majority."
                    + " Use another member, or 'seaworthy recover --accept-damage'");
        }
        if (found.verdict() instanceof Verdict.Damaged || found.hardState().recovering()) {
            throw new BadInputException(
                    "the log in " + data + " has lost entries, as 'seaworthy storage inspect' shows."
                            + " Use another survivor, or 'seaworthy recover --accept-damage'");
        }
        UserMachine machine = StateMachineClass.instantiate(stateMachine);
        CompositeStateMachine state = emptyState(machine);
        Path database = file.resolveSibling(file.getFileName() + ".state");
        Directories.delete(database);
        try (FileOutputStream out = new FileOutputStream(file.toFile())) {
            Directories.keepPrivate(file);
            EntryId last = StoppedReplica.read(data, log -> replay(log, machine, state, database, progress));
            if (last.index() == 0) {
                throw new BadInputException(data + " has no entries: use another survivor");
            }
            Optional<Checkpoint> files = state.databaseIndex() == 0
                    ? Optional.empty()
                    : Optional.of(new Checkpoint(
                            new Manifest(
                                    0,
                                    state.databaseIndex(),
                                    last.index(),
                                    new StateDirectory(database).list(database)),
                            database));
            SnapshotView view = state.snapshot();
            Backup.of(identity.clusterId(), identity.member().nodeId(), last, view, files)
                    .writeTo(new BufferedOutputStream(progress.writing("saving", out)), view, files);
            out.getChannel().force(true);
        } finally {
            Directories.delete(database);
        }
    }
}
