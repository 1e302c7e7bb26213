package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.QueryQueue;
import dev.seaworthy.engine.host.ExtensionHost;
import java.util.Objects;

/** Answers the queries of a {@link QueryQueue} from the open database. */
record DatabaseQueries(
        ExtensionHost host,
        DatabaseHandle database,
        BatchApplier batches,
        DamageHandler damage,
        DurableObserver observer)
        implements QueryQueue.Source {
    @Override
    public Evaluator evaluator() {
        return batches.evaluator();
    }

    @Override
    public boolean hasOutcomes() {
        return batches.view().hasOutcomes();
    }

    @Override
    public byte[] answer(byte[] query) throws Exception {
        return Objects.requireNonNull(
                        database.get().machine().query(query), "query returned null: return an empty array instead")
                .clone();
    }

    @Override
    public long visibleIndex() throws Exception {
        return database.get().visibleIndex();
    }

    @Override
    public boolean onFailure(Throwable cause) {
        boolean isReplaced = damage.onFailure("answering a query", cause);
        if (!isReplaced) {
            observer.onFailure("answering a query", cause, false);
        }
        return isReplaced;
    }

    @Override
    public void onExpired() {
        host.probe(DurableProbe.QUERY_EXPIRED);
    }
}
