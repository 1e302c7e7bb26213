package dev.seaworthy.junit.typed;

import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.LeaderStamp;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CompleteDigest;
import dev.seaworthy.sim.application.ForwardingEvaluator;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.runtime.CallObserver;
import dev.seaworthy.typed.runtime.Definition;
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
import java.util.function.Supplier;

/**
 * A service whose calls are checked.
 *
 * <p>A specification must see only committed calls. Each outcome therefore carries its {@link EvaluatedCall}, which
 * every replica repeats and checks when it applies it. That also finds rules that are not deterministic.
 *
 * <p>A specification has no snapshots, so with one, a snapshot also has all entries, and a replica that restores it
 * repeats them. Not thread safe.
 */
final class CheckedMachine implements InMemoryStateMachine, EvaluatingHandler, CompleteDigest {
    /** The kinds of entries in the history. */
    private static final int COMMAND = 0;

    private static final int TIMER = 1;
    private static final int OUTCOME = 2;

    /** Null for the code before an upgrade, which is not checked. */
    private final Supplier<CallChecker> checkers;

    private final boolean keepsHistory;
    private final ByteArrayOutputStream history = new ByteArrayOutputStream();
    private MemoryMachine machine;
    private CallChecker checker;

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

    CheckedMachine(Definition definition, Supplier<CallChecker> checkers, boolean keepsHistory) {
        this.checkers = checkers;
        this.keepsHistory = keepsHistory;
        reset(definition);
    }

    static CheckedMachine unchecked(Definition definition) {
        return new CheckedMachine(definition, null, false);
    }

    /** A script names its caller in its request, which a server does not trust. */
    static byte[] withCallerOfScript(byte[] authenticated) {
        byte[] request = AuthenticatedRequest.decode(authenticated).bytes();
        return AuthenticatedRequest.decode(request).caller().isEmpty() ? authenticated : request;
    }

    MemoryMachine machine() {
        return machine;
    }

    Definition definition() {
        return machine.definition();
    }

    private void reset(Definition definition) {
        checker = checkers == null ? null : checkers.get();
        machine = new MemoryMachine(definition, checker == null ? CallObserver.NONE : checker);
    }

    @Override
    public Evaluator evaluator() {
        return new ForwardingEvaluator(machine.evaluator()) {
            @Override
            public Batch begin(Basis basis, EvaluationListener failures) {
                return EvaluatedCall.recording(super.begin(basis, failures), basis, checker == null);
            }

            // The specification cannot wait for a worker, because it changes with the next entry.
            @Override
            public Query prepare(byte[] query, EvaluationListener failures) {
                byte[] refusal = machine.refusalOfRoute(
                        AuthenticatedRequest.decode(withCallerOfScript(query)).bytes());
                byte[] answer = refusal == null ? query(query) : refusal;
                return queryOf(() -> answer);
            }
        };
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) throws IOException {
        byte[] bytes = outcome.readAllBytes();
        remember(context, OUTCOME, out -> Encodable.writeBytes(out, bytes));
        EvaluatedCall call = EvaluatedCall.decode(bytes);
        EvaluatedCall.Repetition repeated = checker == null ? null : call.repeatOn(machine);
        byte[] reply = machine.applyOutcome(context, timerId, new ByteArrayInputStream(call.outcome()));
        if (repeated != null) {
            repeated.check(checker, machine.state());
        }
        return reply;
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws IOException {
        remember(context, COMMAND, out -> Encodable.writeBytes(out, command));
        return explained(() -> machine.apply(context, AuthenticatedRequest.decode(command)));
    }

    @Override
    public void onTimer(CommandContext context, String timerId) throws IOException {
        remember(context, TIMER, out -> Encodable.writeString(out, timerId));
        explained(() -> {
            machine.onTimer(context, timerId);
            return null;
        });
    }

    private static byte[] explained(Supplier<byte[]> call) {
        try {
            return call.get();
        } catch (RulesFailedException e) {
            throw CallChecker.bug(e.invocation(), e.getCause());
        }
    }

    private void remember(CommandContext context, int kind, Encodable call) throws IOException {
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
        out.writeByte(kind);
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
            switch (in.readByte()) {
                case TIMER -> onTimer(context, Encodable.readString(in));
                case OUTCOME -> applyOutcome(context, null, new ByteArrayInputStream(Encodable.readBytes(in)));
                default -> apply(context, Encodable.readBytes(in));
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
        reset(machine.definition());
        history.reset();
        repeat(new DataInputStream(new ByteArrayInputStream(Encodable.readBytes(new DataInputStream(in)))));
        machine.restore(in);
    }

    @Override
    public boolean restoresInBackground() {
        return machine.restoresInBackground();
    }

    @Override
    public byte[] query(byte[] query) {
        return explained(() -> machine.query(AuthenticatedRequest.decode(withCallerOfScript(query))));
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
