package dev.seaworthy.diagnosis;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.Simulation;
import dev.seaworthy.sim.testing.StateDump;
import dev.seaworthy.sim.testing.Workload;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Keeps a {@link Tally} in one file, which each commit replaces. */
final class DurableTally implements DurableStateMachine {
    private static final String FILE = "tally";

    private final Tally tally;
    private final Path file;
    private final TreeMap<Integer, byte[]> records = new TreeMap<>();
    private long committed;

    private DurableTally(Tally tally, Path directory) throws IOException {
        this.tally = tally;
        tally.enter("open");
        file = directory.resolve(FILE);
        if (Files.exists(file)) {
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
            committed = in.readLong();
            tally.count = committed;
            while (in.available() > 0) {
                records.put(in.readInt(), Encodable.readBytes(in));
            }
        }
    }

    static SeededSimulation simulation(Supplier<Tally> tallies, boolean inGroups) {
        DurableStateMachine.Factory factory = directory -> new DurableTally(tallies.get(), directory);
        StateDump dump = machine -> Long.toString(((DurableTally) machine).committed);
        Workload workload = turn -> turn.chance(70) ? Tally.ADD : Tally.READ;
        return inGroups
                ? GroupSimulation.ofDurable(factory, dump)
                        .workload(workload)
                        .groupsAtMost(1)
                        .seeds(1, 1)
                        .withoutScratchChecks()
                : Simulation.ofDurable(factory, dump)
                        .workload(workload)
                        .clients(2, 40)
                        .seeds(1, 3)
                        .withoutScratchChecks();
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        return tally.apply(context, command);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        tally.onTimer(context, timerId);
    }

    @Override
    public byte[] query(byte[] query) {
        tally.enter("query");
        return Tally.bytes(committed);
    }

    @Override
    public void commit(int slot, byte[] record) throws IOException {
        tally.enter("commit");
        committed = tally.count;
        records.put(slot, record);
        write(file);
    }

    private void write(Path to) throws IOException {
        Files.write(to, Encodable.toBytes(out -> {
            out.writeLong(committed);
            for (Map.Entry<Integer, byte[]> record : records.entrySet()) {
                out.writeInt(record.getKey());
                Encodable.writeBytes(out, record.getValue());
            }
        }));
    }

    @Override
    public byte[] readRecord(int slot) {
        tally.enter("readRecord");
        return records.get(slot);
    }

    @Override
    public void sync() {
        tally.enter("sync");
    }

    @Override
    public CheckpointWriter checkpoint(Path directory) throws IOException {
        tally.enter("checkpoint");
        write(directory.resolve(FILE));
        return () -> {};
    }

    @Override
    public void close() {
        tally.enter("close");
    }
}
