package dev.seaworthy.diagnosis;

import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.SeededSimulation;
import dev.seaworthy.sim.testing.Simulation;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;

/** A user's counter, in which tests plant mistakes. Each command also sets a timer of one day. */
class Tally implements InMemoryStateMachine {
    static final Call ADD = Call.command("add", bytes(1)).with(1).answering(Tally::number);
    static final Call READ = Call.query("read", new byte[0]).answering(Tally::number);

    long count;

    static byte[] bytes(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    static Simulation simulation(Supplier<? extends StateMachine> machines) {
        return Simulation.of(machines)
                .workload(turn -> turn.chance(70) ? ADD : READ)
                .clients(2, 20)
                .seeds(1, 2)
                .onWarning(warning -> {});
    }

    static SeededSimulation simulation(Supplier<? extends StateMachine> machines, boolean inGroups) {
        return inGroups
                ? GroupSimulation.of(machines)
                        .workload(turn -> turn.chance(70) ? ADD : READ)
                        .groupsAtMost(1)
                        .seeds(1, 1)
                        .onWarning(warning -> {})
                : simulation(machines);
    }

    /** Called at the beginning of each callback. */
    void enter(String callback) {}

    long amount(byte[] command) {
        return 1;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        enter("apply");
        context.schedule("day", Duration.ofDays(1));
        count += amount(command);
        return bytes(count);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        enter("onTimer");
    }

    @Override
    public byte[] query(byte[] query) {
        enter("query");
        return bytes(count);
    }

    @Override
    public SnapshotView snapshot() {
        enter("snapshot");
        byte[] state = bytes(count);
        return out -> {
            enter("writeTo");
            out.write(state);
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        enter("restore");
        count = number(in.readAllBytes());
    }
}
