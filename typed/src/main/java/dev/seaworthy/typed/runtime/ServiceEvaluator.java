package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.StateStatistics;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.Query;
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
    public boolean isSuspended() {
        return dispatcher.gauges.isSuspended();
    }

    @Override
    public StateStatistics statistics() {
        return dispatcher.gauges.statistics();
    }

    @Override
    public long timeoutNanos() {
        return TimeUnit.NANOSECONDS.convert(dispatcher.definition.options.callTimeout());
    }

    @Override
    public Batch begin(Basis basis, EvaluationListener listener) {
        return new CallBatch(this, basis, listener);
    }

    @Override
    public Query prepare(byte[] query, EvaluationListener listener) {
        return new QueryTask(this, query, listener);
    }

    /** What batches and queries have in common. */
    abstract static class ServiceTask implements Task {
        final Dispatcher replica;
        final Definition definition;
        final CallControl control = new CallControl();
        final StateView view;
        private final CallObserver observer;
        private final EvaluationListener listener;

        /** That of the state which was opened. */
        volatile long position;

        /** Gets the end of the current call. */
        private volatile Consumer<EvaluationListener.Ending> measured = ending -> {};

        ServiceTask(ServiceEvaluator evaluator, EvaluationListener listener) {
            replica = evaluator.dispatcher;
            definition = replica.definition;
            view = evaluator.states.apply(control);
            observer = evaluator.observer;
            this.listener = listener;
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
            listener.onFailure(failure);
            measured.accept(EvaluationListener.Ending.FAILED);
            return Reply.ofRefusal(position, Reply.REFUSED, failure.description());
        }

        Execution.Result runAndReport(
                ContainedCall call, State state, StateDigest seed, ContainedCall.Precondition precondition) {
            measured = listener.onCall(call.method);
            Execution.Result result = call.run(state, seed, precondition);
            if (!control.isCancelled()) {
                measured.accept(call.endingOf(result));
            }
            report(call, result);
            return result;
        }

        /** What a call does after its cancellation is no failure of its own. */
        void report(ContainedCall call, Execution.Result result) {
            boolean isAnswered = call.execution != null && (call.failure == null || result.thrown() != null);
            if (call.failure != null && !control.isCancelled()) {
                listener.onFailure(call.failure);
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

        QueryTask(ServiceEvaluator evaluator, byte[] query, EvaluationListener listener) {
            super(evaluator, listener);
            this.query = query;
        }

        @Override
        public byte[] answer() {
            try {
                State state = view.open();
                position = state.position();
                ContainedCall call = new ContainedCall(replica, control, AuthenticatedRequest.decode(query), null);
                return runAndReport(call, state, null, request -> null).reply();
            } finally {
                view.close();
            }
        }
    }
}
