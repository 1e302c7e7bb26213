package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The key-value store as a durable state machine, with which the simulator tests the engine. Commands also set timers
 * and publish events, which leave the store as it is.
 *
 * <p>Its journal is a snapshot followed by transactions. Some syncs begin a new one under another name. Only the
 * simulator decides what is durable, so this class never forces a file. Not thread safe.
 */
public final class JournaledStore implements DurableStateMachine {
    private static final int JOURNAL_TRANSACTIONS_MAX = 12;
    private static final int TIMERS = 5;

    private final int version;
    private final KvStateMachine working = new KvStateMachine();
    private final KvStateMachine committed = new KvStateMachine();
    private final TreeMap<Integer, byte[]> records = new TreeMap<>();
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private Path journal;
    private int transactions;

    private JournaledStore(Path directory, int version) throws IOException {
        this.version = version;
        Path folder = Files.createDirectories(directory.resolve("journals"));
        // The same on all members, so that a transfer has something to reuse.
        Files.writeString(directory.resolve("format"), "1");
        List<Path> journals = FileImage.children(folder);
        journal = journals.isEmpty() ? Files.write(folder.resolve("0"), snapshot()) : journals.get(0);
        load();
    }

    /** Its code in version 2, optionally after an upgrade from version 1. */
    public static ApplicationCode.Durable code(boolean upgrades) {
        return new ApplicationCode.Durable(
                directory -> new JournaledStore(directory, 2),
                upgrades ? directory -> new JournaledStore(directory, 1) : null,
                machine -> ((JournaledStore) machine).committed.digest().toString());
    }

    private void load() throws IOException {
        byte[] bytes = Files.readAllBytes(journal);
        DataInputStream in = stream(bytes);
        committed.restore(stream(Encodable.readBytes(in)));
        for (int left = in.available(); left > 0; left = in.available()) {
            try {
                replay(in);
            } catch (EOFException torn) {
                Files.write(journal, Arrays.copyOf(bytes, bytes.length - left));
            }
        }
        working.restore(stream(Encodable.toBytes(committed.snapshot()::writeTo)));
    }

    private void replay(DataInputStream transaction) throws IOException {
        DataInputStream commands = stream(Encodable.readBytes(transaction));
        records.put(transaction.readInt(), Encodable.readBytes(transaction));
        while (commands.available() > 0) {
            committed.apply(commands.readLong(), commands.readLong(), Encodable.readBytes(commands));
        }
        transactions++;
    }

    private static byte[] transaction(byte[] commands, int slot, byte[] record) {
        return Encodable.toBytes(out -> {
            Encodable.writeBytes(out, commands);
            out.writeInt(slot);
            Encodable.writeBytes(out, record);
        });
    }

    private byte[] snapshot() {
        return Encodable.toBytes(out -> {
            Encodable.writeBytes(out, Encodable.toBytes(committed.snapshot()::writeTo));
            for (Map.Entry<Integer, byte[]> record : records.entrySet()) {
                out.write(transaction(new byte[0], record.getKey(), record.getValue()));
            }
        });
    }

    private static DataInputStream stream(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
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
        byte[] transaction = transaction(batch.toByteArray(), slot, record);
        batch.reset();
        Files.write(journal, transaction, StandardOpenOption.APPEND);
        replay(stream(transaction));
    }

    @Override
    public byte[] readRecord(int slot) {
        return records.get(slot);
    }

    @Override
    public void sync() throws IOException {
        if (transactions > JOURNAL_TRANSACTIONS_MAX) {
            Files.delete(journal);
            journal = Files.write(journal.resolveSibling(Long.toString(committed.lastApplied())), snapshot());
            transactions = 0;
        }
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        FileImage pinned = FileImage.read(journal.getParent().getParent());
        return () -> pinned.writeTo(directory);
    }

    @Override
    public void close() {
        // No file stays open.
    }
}
