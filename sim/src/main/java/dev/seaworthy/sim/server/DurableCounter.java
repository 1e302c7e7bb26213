package dev.seaworthy.sim.server;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.sim.durable.InjectedFailure;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A counter in one file. Only a sync and some commits write it, so the end of a process loses the other transactions.
 * Not thread safe.
 */
final class DurableCounter implements DurableStateMachine {
    private static final String FILE = "counter";
    private static final int COMMITS_PER_WRITE = 3;

    private final InMemoryStateMachine counter;
    private final Path file;
    private final BooleanSupplier failsCheckpoint;
    private final Map<Integer, byte[]> records = new TreeMap<>();
    private int commits;

    /** @param counter has applied nothing */
    private DurableCounter(InMemoryStateMachine counter, Path directory, BooleanSupplier failsCheckpoint)
            throws IOException {
        this.counter = counter;
        this.failsCheckpoint = failsCheckpoint;
        file = directory.resolve(FILE);
        if (Files.exists(file)) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
            counter.restore(in);
            while (in.available() > 0) {
                records.put(in.readInt(), Encodable.readBytes(in));
            }
        }
    }

    static DurableCounter open(Environment world, int version, Path directory, BooleanSupplier failsCheckpoint)
            throws IOException {
        return new DurableCounter(
                new PublishingCounter(new CounterMachine(), world, version, /* reports= */ false),
                directory,
                failsCheckpoint);
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        return counter.apply(context, command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws Exception {
        counter.onTimer(context, timerId);
    }

    /** A simulated batch takes effect at one moment, so no query sees a part of it. */
    @Override
    public byte[] query(byte[] query) {
        return counter.query(query);
    }

    @Override
    public int version() {
        return counter.version();
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        records.put(slot, record);
        if (++commits % COMMITS_PER_WRITE == 0) {
            sync();
        }
    }

    @Override
    public byte[] readRecord(int slot) {
        return records.get(slot);
    }

    @Override
    public void sync() throws IOException {
        Files.write(file, encode());
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) {
        byte[] pinned = encode();
        return () -> {
            Files.write(directory.resolve(FILE), pinned);
            if (failsCheckpoint.getAsBoolean()) {
                throw new InjectedFailure();
            }
        };
    }

    private byte[] encode() {
        return Encodable.toBytes(out -> {
            counter.snapshot().writeTo(out);
            for (Map.Entry<Integer, byte[]> record : records.entrySet()) {
                out.writeInt(record.getKey());
                Encodable.writeBytes(out, record.getValue());
            }
        });
    }

    @Override
    public void close() {
        // No file stays open.
    }
}
