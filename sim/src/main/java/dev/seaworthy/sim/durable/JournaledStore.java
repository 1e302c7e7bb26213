package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The key-value store as a durable state machine, with which the simulator tests the engine. Commands also set timers
 * and publish events, which leave the store as it is. Not thread safe.
 */
public final class JournaledStore implements DurableStateMachine {
    private static final int TIMERS = 5;

    private final int version;
    private final KvStateMachine working = new KvStateMachine();
    private final KvStateMachine committed = new KvStateMachine();
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private final Journal journal;

    private JournaledStore(Path directory, int version) throws IOException {
        this.version = version;
        journal = new Journal(directory, new Committed(committed));
        working.restore(journal.copyOfContent());
    }

    /** Its code in version 2, optionally after an upgrade from version 1. */
    public static ApplicationCode.Durable code(boolean upgrades) {
        return new ApplicationCode.Durable(
                directory -> new JournaledStore(directory, 2),
                upgrades ? directory -> new JournaledStore(directory, 1) : null,
                machine -> ((JournaledStore) machine).committed.digest().toString());
    }

    private record Committed(KvStateMachine store) implements Journal.Content {
        @Override
        public SnapshotView snapshot() {
            return store.snapshot();
        }

        @Override
        public void restore(DataInputStream snapshot) throws IOException {
            store.restore(snapshot);
        }

        @Override
        public void replay(DataInputStream commands) throws IOException {
            while (commands.available() > 0) {
                store.apply(commands.readLong(), commands.readLong(), Encodable.readBytes(commands));
            }
        }
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws IOException {
        DataOutputStream out = new DataOutputStream(batch);
        out.writeLong(context.index());
        out.writeLong(context.timeNanos());
        Encodable.writeBytes(out, command);
        String timerId = "t" + context.index() % TIMERS;
        if (context.index() % 3 == 0) {
            context.schedule(timerId, Duration.ofMillis(context.timeNanos() % 1_000));
        } else if (context.clusterVersion() > 1) {
            context.cancel(timerId);
        }
        return working.apply(context.index(), context.timeNanos(), command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        context.publish(timerId, new byte[] {(byte) context.index()});
    }

    @Override
    public byte[] query(byte[] query) {
        return committed.query(query);
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        journal.commit(batch.toByteArray(), slot, record);
        batch.reset();
    }

    @Override
    public byte[] readRecord(int slot) {
        return journal.readRecord(slot);
    }

    @Override
    public void sync() throws IOException {
        journal.sync(committed.lastApplied());
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        return journal.checkpoint(directory);
    }

    @Override
    public void close() {
        // No file stays open.
    }
}
