package dev.seaworthy.sim.typed;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.application.CompleteDigest;
import dev.seaworthy.sim.application.ForwardingEvaluator;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.typed.runtime.MemoryMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Production's state machine of a service, in which a call can hang, or that lacks outcomes as release 0.5.0 did. Not
 * thread safe.
 */
public record ServiceInMemory(MemoryMachine machine, boolean hasOutcomes)
        implements InMemoryStateMachine, EvaluatingHandler, CompleteDigest {
    private static final String HANGING = Cells.Action.HANG.name();

    @Override
    public Evaluator evaluator() {
        return hasOutcomes ? new Hanging(machine.evaluator()) : null;
    }

    /** A simulated job cannot block, so it ends with an exception that the replica does not learn of in time. */
    private static final class Hanging extends ForwardingEvaluator {
        Hanging(Evaluator inner) {
            super(inner);
        }

        @Override
        public Batch begin(Basis basis, EvaluationListener failures) {
            Batch batch = super.begin(basis, failures);
            return new ForwardingBatch(() -> batch) {
                @Override
                public byte[] evaluate(Call call) {
                    if (call.request() != null
                            && !call.timedOut()
                            && new String(call.request(), StandardCharsets.UTF_8).contains(HANGING)) {
                        failures.onFailure(SimEvaluation.HANG);
                        throw new IllegalStateException("a call that hangs has not timed out");
                    }
                    return super.evaluate(call);
                }
            };
        }
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
        return machine.applyOutcome(context, timerId, outcome);
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        return machine.apply(context, new AuthenticatedRequest("", command));
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        machine.onTimer(context, timerId);
    }

    @Override
    public byte[] query(byte[] query) {
        return machine.query(query);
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
    public SnapshotView snapshot() {
        return machine.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        machine.restore(in);
    }

    @Override
    public boolean restoresInBackground() {
        return machine.restoresInBackground();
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
