package dev.seaworthy.typed.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.CallFailure;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.HeapUsage;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.evaluation.StateStatistics;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.typed.Query;
import dev.seaworthy.typed.store.State;
import java.util.Optional;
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
    public HeapUsage heapUsage() {
        return dispatcher.gauges.heapUsage();
    }

    @Override
    public long stateBytesMax() {
        return dispatcher.definition.options.stateBytesMax();
    }

    @Override
    public void onLeadership(boolean leads) {
        dispatcher.indexes.onLeadership(leads);
    }

    @Override
    public byte[] backgroundQuery() {
        return dispatcher.indexes.hasUncheckedRows() ? IndexAdministration.CHECK.getBytes(UTF_8) : null;
    }

    @Override
    public Optional<byte[]> answerFor(Principal sender, byte[] stored) {
        return ReplyOwner.unmark(stored, sender);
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
        final IndexVerifier.Check indexes;
        private final CallObserver observer;
        private final EvaluationListener listener;

        /** Null until it is opened. */
        private volatile State applied;

        /** Gets the end of the current call. */
        private volatile Consumer<EvaluationListener.Ending> measured = ending -> {};

        ServiceTask(ServiceEvaluator evaluator, EvaluationListener listener) {
            replica = evaluator.dispatcher;
            definition = replica.definition;
            view = evaluator.states.apply(control);
            indexes = replica.indexes.checkOf(() -> applied, control);
            observer = evaluator.observer;
            this.listener = listener;
        }

        State openState() {
            applied = view.open();
            return applied;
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
            return Reply.ofRefusal(applied == null ? 0 : applied.position(), Reply.REFUSED, failure.description());
        }

        Execution.Result runAndReport(
                ContainedCall call, State state, StateDigest seed, ContainedCall.Admission admission) {
            measured = listener.onCall(call.method);
            Execution.Result result = call.run(state, seed, admission);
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
            if (result.isPostponed()) {
                listener.onPostponed(call.method, result.postponement());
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
                ContainedCall call = new ContainedCall(this, AuthenticatedRequest.decode(query), null);
                return runAndReport(call, openState(), null, ContainedCall.Admission.ALL)
                        .reply();
            } finally {
                view.close();
            }
        }
    }
}
