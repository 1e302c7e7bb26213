package dev.seaworthy.server.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Manifest;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.server.api.MaintenanceRequest.Checkpoint;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupLoaderTest {
    private static final long SESSION_INDEX = 1;
    private static final long GAP_FIRST = 4;
    private static final long GAP_LAST = 5;

    @TempDir
    Path home;

    private final List<Long> applied = new ArrayList<>();

    /** An empty database that only records the indexes of its commands. */
    private final class Machine implements DurableStateMachine {
        @Override
        public byte[] apply(CommandContext context, byte[] command) {
            applied.add(context.index());
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public void commit(int slot, byte[] record) {}

        @Override
        public byte[] readRecord(int slot) {
            return null;
        }

        @Override
        public void sync() {}

        @Override
        public CheckpointWriter checkpoint(Path directory) {
            return CheckpointWriter.DONE;
        }

        @Override
        public void close() {}
    }

    @Test
    void databaseThatEndsBeforeAGapGetsTheCommandsUpToItAndNoLaterOnes() throws IOException {
        Checkpoint database = new Checkpoint(new Manifest(0, 0, 0, List.of()), home);
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        new GroupBackup(1, 1, 7, List.of(1L), new EntryId(1, GAP_LAST + 2), /* stale= */ true)
                .write(
                        new GroupBackup.Content(Optional.empty(), 0, Optional.of(database)),
                        null,
                        index -> List.of(entry(index == GAP_FIRST ? GAP_LAST + 1 : index)),
                        backup);

        new BackupLoader(ApplicationLimits.DEFAULT, 0, /* acceptsDamagedDatabase= */ false)
                .onDisk(
                        new ByteArrayInputStream(backup.toByteArray()),
                        new StateDirectory(home.resolve("state")),
                        directory -> new Machine(),
                        ReplicaImage.DatabaseInstaller.NONE);

        assertEquals(List.of(2L, 3L), applied);
    }

    private static LogEntry entry(long index) {
        SessionCommand command = index == SESSION_INDEX
                ? new SessionCommand.Open(7)
                : new SessionCommand.Execute(SESSION_INDEX, index - SESSION_INDEX, new byte[1]);
        return new LogEntry(
                index, 1, EntryKind.COMMAND, index, new ApplicationCommand.Submit(1, command.encode()).encode());
    }
}
