package dev.seaworthy.checker.explain;

import dev.seaworthy.checker.History;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.RegisterAction;
import dev.seaworthy.checker.consistency.ValueModels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds a failed operation whose effect an observer has seen. Usually, a timeout was recorded as a failure.
 *
 * @param candidates the failed writes of the partition that were invoked in time, as if their outcome were unknown
 */
record FailedWrites(Model<?> model, List<Operation> candidates) {
    static FailedWrites before(Operation observer, History history, Model<?> model) {
        return new FailedWrites(
                model,
                history.failedWrites(model, model.partitionOf(observer)).stream()
                        .filter(it -> !observer.precedes(it))
                        .toList());
    }

    /** The last that would have left a value, for the models of {@link ValueModels}. */
    Optional<Operation> writerOf(Object value) {
        return candidates.stream()
                .filter(it -> ValueModels.actionOf(it).produces(value))
                .reduce((first, second) -> second);
    }

    /** The same after another operation. Any cas can fail, so only a plain write is suspicious. */
    Optional<Operation> plainWriterOf(Object value, Operation after) {
        return writerOf(value)
                .filter(it -> ValueModels.actionOf(it).kind() == RegisterAction.Kind.WRITE)
                .filter(it -> after == null || it.index() > after.index());
    }

    /** The first with which these operations no longer have a result {@linkplain Model#fromNowhere from nowhere}. */
    Optional<Operation> originFor(List<Operation> operations) {
        int tooFew = 0;
        int enough = candidates.size() + 1;
        while (enough - tooFew > 1) {
            int count = (tooFew + enough) >>> 1;
            List<Operation> all = new ArrayList<>(operations);
            all.addAll(candidates.subList(0, count));
            all.sort(Comparator.comparingInt(Operation::index));
            if (model.fromNowhere(all).isPresent()) {
                tooFew = count;
            } else {
                enough = count;
            }
        }
        return enough > candidates.size() ? Optional.empty() : Optional.of(candidates.get(enough - 1));
    }
}
