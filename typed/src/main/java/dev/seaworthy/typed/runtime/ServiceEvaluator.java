package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.typed.store.State;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Evaluates the calls and the queries of one replica. */
record ServiceEvaluator(Dispatcher dispatcher, Function<CallControl, StateView> states, CallObserver observer)
        implements Evaluator {
    @Override
    public boolean hasCommands() {
        return dispatcher.hasCommands();
    }

    @Override
    public long schemaIndex() {
        return dispatcher.schemaIndex();
    }

    @Override
    public boolean awaitsCall(int version) {
        return dispatcher.awaitsCall(version);
    }

    @Override
    public long outboxIndex() {
        return dispatcher.outboxIndex();
    }

    @Override
    public long timeoutNanos() {
        return TimeUnit.NANOSECONDS.convert(dispatcher.definition.options.callTimeout());
    }

    @Override
    public Batch begin(Basis basis, Consumer<CallFailure> failures) {
        return new CallBatch(this, basis, failures);
    }

    @Override
    public Query prepare(byte[] query, Consumer<CallFailure> failures) {
        return new QueryTask(this, query, failures);
    }

    /** What batches and queries have in common. */
    abstract static class ServiceTask implements Task {
        final Definition definition;
        final CallControl control = new CallControl();
        final StateView view;
        private final CallObserver observer;
        private final Consumer<CallFailure> failures;

        /** That of the state which was opened. */
        volatile long position;

        ServiceTask(ServiceEvaluator evaluator, Consumer<CallFailure> failures) {
            definition = evaluator.dispatcher.definition;
            view = evaluator.states.apply(control);
            observer = evaluator.observer;
            this.failures = failures;
        }

        @Override
        public long progress() {
            return control.progress();
        }

        @Override
        public void cancel() {
            control.cancel(definition);
        }

        @Override
        public byte[] timeOut() {
            CallFailure failure = control.timeOut(definition);
            failures.accept(failure);
            return Reply.ofRefusal(position, Reply.REFUSED, failure.description());
        }

        /** What a call does after its cancellation is no failure of its own. */
        void report(ContainedCall call, Execution.Result result) {
            boolean isAnswered = call.execution != null && (call.failure == null || result.thrown() != null);
            if (call.failure != null && !control.isCancelled()) {
                failures.accept(call.failure);
                if (call.execution != null) {
                    observer.onFailed(call.execution.invocation(), call.failure, isAnswered);
                }
            }
            if (isAnswered) {
                observer.onAnswered(call.execution, result);
            }
        }
    }

    private static final class QueryTask extends ServiceTask implements Query {
        private final byte[] query;

        QueryTask(ServiceEvaluator evaluator, byte[] query, Consumer<CallFailure> failures) {
            super(evaluator, failures);
            this.query = query;
        }

        @Override
        public byte[] answer() {
            try {
                State state = view.open();
                position = state.position();
                ContainedCall call = new ContainedCall(definition, control, AuthenticatedRequest.decode(query), null);
                Execution.Result result = call.run(state, null, request -> null);
                report(call, result);
                return result.reply();
            } finally {
                view.close();
            }
        }
    }
}
