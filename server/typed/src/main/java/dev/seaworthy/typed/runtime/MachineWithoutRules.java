package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.EvaluatingHandler;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.engine.machine.IncompatibleStateException;

/** What the state machines of tools share: they accept every version and outcomes, and run no call. */
abstract class MachineWithoutRules implements InMemoryStateMachine, EvaluatingHandler, Evaluator {
    /** The two higher ones mean that the code cannot use outcomes. */
    private static final int VERSION = Integer.MAX_VALUE - 2;

    @Override
    public byte[] apply(CommandContext context, byte[] command) {
        throw needsCode(context);
    }

    @Override
    public void onTimer(CommandContext context, String timerId) {
        throw needsCode(context);
    }

    private static IncompatibleStateException needsCode(CommandContext context) {
        return new IncompatibleStateException(
                context.stamp().isPresent()
                        ? "the log has commands as in release 0.5.0, which only the service's own code can apply: use"
                                + " a backup of the running cluster, or for a member one of 'seaworthy snapshot save"
                                + " --data' with --state-machine"
                        : "the log has the commands of a state machine that is no typed service: only its own code can"
                                + " apply them, which 'seaworthy snapshot save --data' takes with --state-machine");
    }

    @Override
    public int version() {
        return VERSION;
    }

    @Override
    public byte[] query(byte[] query) {
        throw noRules();
    }

    @Override
    public Evaluator evaluator() {
        return this;
    }

    @Override
    public boolean hasCommands() {
        throw noRules();
    }

    @Override
    public long schemaIndex() {
        throw noRules();
    }

    @Override
    public long timeoutNanos() {
        throw noRules();
    }

    @Override
    public Evaluator.Batch begin(Evaluator.Basis basis, EvaluationListener listener) {
        throw noRules();
    }

    @Override
    public Evaluator.Query prepare(byte[] query, EvaluationListener listener) {
        throw noRules();
    }

    static UnsupportedOperationException noRules() {
        return new UnsupportedOperationException("a state machine without rules cannot serve a replica");
    }
}
