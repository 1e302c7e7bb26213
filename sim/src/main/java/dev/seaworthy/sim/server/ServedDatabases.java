package dev.seaworthy.sim.server;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.sim.durable.FileImage;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import dev.seaworthy.storage.state.StateDirectory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files of the durable applications of a served run, and the application in memory that they must equal. That one
 * also informs the oracles, because a database applies commands before its replica does. Not thread safe.
 */
public final class ServedDatabases {
    private final Environment world;
    private final CounterMachine counter = new CounterMachine();
    private final ApplicationStateMachine reference;

    // By the index of a command.
    private final Map<Long, byte[]> results = new TreeMap<>();
    private final Map<Long, byte[]> states = new TreeMap<>();

    private long reachedIndex;

    /** Null until a process starts. */
    private Path root;

    public ServedDatabases(Environment world) {
        this.world = world;
        reference = new ApplicationStateMachine(
                new PublishingCounter(counter, world, ApplicationSpec.NEWEST_VERSION, /* reports= */ true),
                world.spec().application().toLimits());
        states.put(0L, stateOf(reference, counter.query(new byte[0])));
    }

    /** The files on a machine's current disk. */
    public StateDirectory filesOf(int node) {
        return filesIn(node + "-" + world.member(node).diskId());
    }

    StateDirectory filesIn(String disk) {
        root = root == null ? Workspace.createRoot() : root;
        return new StateDirectory(root.resolve(disk).resolve(StateDirectory.NAME), path -> {});
    }

    /** Whether a database has the count, timers, events and version that follow from its last command. */
    boolean isCorrect(Database database) {
        while (reachedIndex < database.lastCommand()) {
            execute(world.committedEntry(reachedIndex + 1));
        }
        byte[] count = ((DurableCounter) database.machine()).query(new byte[0]);
        return Arrays.equals(states.get(database.lastCommand()), stateOf(database.application(), count));
    }

    /** The count after the last committed command that any database has had. */
    public long count() {
        return ByteBuffer.wrap(counter.query(new byte[0])).getLong();
    }

    /** Returns the result of the application; null for another entry. */
    byte[] execute(LogEntry entry) {
        reachedIndex = entry.index();
        if (entry.kind() == EntryKind.COMMAND && CompositeStateMachine.APPLICATION.matches(entry.payload())) {
            byte[] command = CompositeStateMachine.APPLICATION.remove(entry.payload());
            results.put(entry.index(), reference.apply(entry.index(), entry.timeNanos(), command));
            states.put(entry.index(), stateOf(reference, counter.query(new byte[0])));
        }
        return results.get(entry.index());
    }

    private static byte[] stateOf(ApplicationStateMachine application, byte[] count) {
        return Encodable.toBytes(out -> {
            out.write(count);
            out.write(Encodable.toBytes(application.view()));
        });
    }

    /** Returns the result of a command, which a replica lacks if its database had the command already. */
    public byte[] resultOf(long index, byte[] ofReplica) {
        return ofReplica.length == 0 ? results.getOrDefault(index, ofReplica) : ofReplica;
    }

    /** Deletes all files. */
    public void close() {
        if (root != null) {
            FileImage.delete(root);
        }
    }
}
