package dev.seaworthy.sim.application;

import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.typed.Query;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Passes everything on to another evaluator, so that a subclass can change a part. */
public class ForwardingEvaluator implements Evaluator {
    private final Evaluator inner;

    public ForwardingEvaluator(Evaluator inner) {
        this.inner = inner;
    }

    /** Changes how an evaluator prepares its queries; null for null. */
    public static Evaluator aroundQueries(Evaluator inner, Function<Supplier<Query>, Query> wrapper) {
        return inner == null
                ? null
                : new ForwardingEvaluator(inner) {
                    @Override
                    public Query prepare(byte[] query, EvaluationListener failures) {
                        return wrapper.apply(() -> inner.prepare(query, failures));
                    }
                };
    }

    /** A query that runs an action on its worker first. */
    public static Query before(Runnable action, Query query) {
        return new Query() {
            @Override
            public byte[] answer() {
                action.run();
                return query.answer();
            }

            @Override
            public long progress() {
                return query.progress();
            }

            @Override
            public void cancel() {
                query.cancel();
            }

            @Override
            public byte[] timeOut() {
                return query.timeOut();
            }
        };
    }

    /** A query that ends at once, as every job of the simulator does. */
    public static Query queryOf(Supplier<byte[]> answer) {
        return new Query() {
            @Override
            public byte[] answer() {
                return answer.get();
            }

            @Override
            public long progress() {
                return 0;
            }

            @Override
            public void cancel() {}

            @Override
            public byte[] timeOut() {
                return answer.get();
            }
        };
    }

    @Override
    public boolean hasCommands() {
        return inner.hasCommands();
    }

    @Override
    public boolean awaitsCall(int version) {
        return inner.awaitsCall(version);
    }

    @Override
    public boolean isSuspended() {
        return inner.isSuspended();
    }

    @Override
    public long schemaIndex() {
        return inner.schemaIndex();
    }

    @Override
    public long outboxIndex() {
        return inner.outboxIndex();
    }

    @Override
    public void onLeadership(boolean leads) {
        inner.onLeadership(leads);
    }

    @Override
    public Optional<byte[]> answerFor(Principal sender, byte[] stored) {
        return inner.answerFor(sender, stored);
    }

    @Override
    public long timeoutNanos() {
        return inner.timeoutNanos();
    }

    @Override
    public Batch begin(Basis basis, EvaluationListener failures) {
        return inner.begin(basis, failures);
    }

    @Override
    public Query prepare(byte[] query, EvaluationListener failures) {
        return inner.prepare(query, failures);
    }

    /** The same for a batch, which may be begun as late as it is opened. */
    public static class ForwardingBatch implements Batch {
        private final Supplier<Batch> source;
        private Batch inner;

        public ForwardingBatch(Supplier<Batch> source) {
            this.source = source;
        }

        @Override
        public void open(List<Pending> pending) {
            inner = source.get();
            inner.open(pending);
        }

        @Override
        public byte[] evaluate(Call call) {
            return inner.evaluate(call);
        }

        @Override
        public boolean awaitsUpgrade() {
            return inner != null && inner.awaitsUpgrade();
        }

        @Override
        public void close() {
            Optional.ofNullable(inner).ifPresent(Batch::close);
        }

        @Override
        public long progress() {
            return 0;
        }

        @Override
        public void cancel() {
            Optional.ofNullable(inner).ifPresent(Batch::cancel);
        }

        @Override
        public byte[] timeOut() {
            return inner.timeOut();
        }
    }
}
