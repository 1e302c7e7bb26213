package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CompleteDigest;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.ViolationException;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.Execution;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.RulesFailedException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A service whose calls are checked. A specification has no snapshots, so with one, a snapshot also has all commands
 * and timers, and a replica that restores it repeats them. Not thread safe.
 */
final class CheckedMachine implements InMemoryStateMachine, CompleteDigest {
    private final Supplier<BiConsumer<Execution, Execution.Result>> checkers;
    private final boolean keepsHistory;
    private final ByteArrayOutputStream history = new ByteArrayOutputStream();
    private MemoryMachine machine;

    /** The context of a repeated call, whose timers and events the engine already has. */
    private record Repetition(long index, long timeNanos, int clusterVersion, Optional<LeaderStamp> stamp)
            implements CommandContext {
        @Override
        public int commandVersion() {
            return clusterVersion;
        }

        @Override
        public void schedule(String timerId, Duration delay) {}

        @Override
        public void cancel(String timerId) {}

        @Override
        public void publish(String topic, byte[] payload) {}
    }

    CheckedMachine(
            Definition definition, Supplier<BiConsumer<Execution, Execution.Result>> checkers, boolean keepsHistory) {
        this.checkers = checkers;
        this.keepsHistory = keepsHistory;
        machine = new MemoryMachine(definition, checkers.get());
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws IOException {
        remember(context, false, out -> Encodable.writeBytes(out, command));
        return explained(() -> machine.apply(context, command));
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws IOException {
        remember(context, true, out -> Encodable.writeString(out, timerId));
        explained(() -> {
            machine.onTimer(context, timerId);
            return null;
        });
    }

    private static byte[] explained(Supplier<byte[]> call) {
        try {
            return call.get();
        } catch (RulesFailedException e) {
            throw new ViolationException(
                    MonitoredMachine.ANSWERS,
                    "THREW",
                    CallFormatter.format(e.invocation()) + " threw " + Stacks.describe(e.getCause())
                            + (e.getCause() instanceof UnsupportedOperationException
                                    ? ". A collection that was read is unmodifiable: change a copy, and put that"
                                    : ". If that is a business error, declare it in the interface,"
                                            + " or throw RejectedException"),
                    e.getCause());
        }
    }

    private void remember(CommandContext context, boolean isTimer, Encodable call) throws IOException {
        DataOutputStream out = new DataOutputStream(keepsHistory ? history : OutputStream.nullOutputStream());
        out.writeLong(context.index());
        out.writeLong(context.timeNanos());
        out.writeInt(context.clusterVersion());
        out.writeBoolean(context.stamp().isPresent());
        if (context.stamp().isPresent()) {
            out.writeLong(context.stamp().get().term());
            out.writeLong(context.stamp().get().epochMillis());
            Encodable.writeString(out, context.stamp().get().schema());
        }
        out.writeBoolean(isTimer);
        call.writeTo(out);
    }

    private void repeat(DataInputStream in) throws IOException {
        while (in.available() > 0) {
            CommandContext context = new Repetition(
                    in.readLong(),
                    in.readLong(),
                    in.readInt(),
                    in.readBoolean()
                            ? Optional.of(new LeaderStamp(in.readLong(), in.readLong(), Encodable.readString(in)))
                            : Optional.empty());
            if (in.readBoolean()) {
                onTimer(context, Encodable.readString(in));
            } else {
                apply(context, Encodable.readBytes(in));
            }
        }
    }

    @Override
    public SnapshotView snapshot() {
        byte[] calls = history.toByteArray();
        SnapshotView state = machine.snapshot();
        return out -> {
            Encodable.writeBytes(new DataOutputStream(out), calls);
            state.writeTo(out);
        };
    }

    @Override
    public void restore(InputStream in) throws IOException {
        machine = new MemoryMachine(machine.definition(), checkers.get());
        history.reset();
        repeat(new DataInputStream(new ByteArrayInputStream(Encodable.readBytes(new DataInputStream(in)))));
        machine.restore(in);
    }

    @Override
    public byte[] query(byte[] query) {
        return explained(() -> machine.query(query));
    }

    @Override
    public int version() {
        return machine.version();
    }

    @Override
    public boolean usesStamps(int clusterVersion) {
        return machine.usesStamps(clusterVersion);
    }

    @Override
    public String stampSchema(int clusterVersion) {
        return machine.stampSchema(clusterVersion);
    }

    @Override
    public StateDigest digest() {
        return machine.digest();
    }

    @Override
    public String toString() {
        return machine.dump();
    }
}
