package dev.seaworthy.sim.server;

import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.LogReplay;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.sim.durable.FileImage;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.storage.repair.IntactCopy;
import dev.seaworthy.storage.state.StateDirectory;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/**
 * What {@code snapshot restore} or {@code recover} gives to the founders of a new cluster.
 *
 * @param database the files of a durable application
 * @param isRestored whether it comes from a backup
 */
public record FounderData(
        CompositeStateMachine state, FoundingState.Start start, FileImage database, boolean isRestored) {
    /** The last entry that the state includes. */
    public EntryId last() {
        return start.last();
    }

    /** Like the command, this does not have the code of the application. */
    public static FounderData ofBackup(MaintenanceRequest.Captured backup) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        state.restore(new ByteArrayInputStream(Encodable.toBytes(backup.view()::writeTo)));
        FileImage database =
                backup.checkpoint().map(it -> FileImage.read(it.directory())).orElse(FileImage.EMPTY);
        return new FounderData(state, FoundingState.Start.after(backup.last()), database, /* isRestored= */ true);
    }

    public static FounderData ofSurvivor(Environment world, IntactCopy copy) throws IOException {
        CompositeStateMachine state =
                new ServedState(world, ApplicationSpec.NEWEST_VERSION, null, /* reports= */ false).machine;
        LogReplay replay = new LogReplay(copy, state, new Operator() {});
        StateDirectory scratch =
                world.databases() == null ? null : world.databases().filesIn("recovery");
        EntryId last = scratch == null
                ? replay.inMemory()
                : replay.withDatabase(
                        directory -> DurableCounter.open(world, ApplicationSpec.NEWEST_VERSION, directory, () -> false),
                        scratch,
                        world.spec().application().toLimits());
        FileImage database = scratch == null ? FileImage.EMPTY : FileImage.read(scratch.current());
        return new FounderData(state, FoundingState.Start.after(last), database, /* isRestored= */ false);
    }

    /** Changes the state as the command does. */
    public FounderData found(Renumbering numbers, long revisionBump) {
        FoundingState.Start founded = isRestored
                ? FoundingState.restore(state, last(), numbers, revisionBump)
                : FoundingState.recover(state, last(), numbers, revisionBump);
        return new FounderData(state, founded, database, isRestored);
    }
}
