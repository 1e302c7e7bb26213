package dev.seaworthy.checker.anomaly;

import static dev.seaworthy.checker.anomaly.Words.id;
import static dev.seaworthy.checker.anomaly.Words.value;

import dev.seaworthy.checker.Anomaly;
import dev.seaworthy.checker.AnomalyKind;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks that a queue with unique values, in any order, neither invents, repeats nor loses one. Not thread-safe. */
public final class QueueContents {
    private final Map<Object, Operation> enqueues;
    private final Map<Object, Operation> dequeues = new LinkedHashMap<>();

    /** @param enqueues by value */
    public QueueContents(Map<Object, Operation> enqueues) {
        this.enqueues = enqueues;
    }

    /** By value; complete if {@link #check} has found nothing. */
    public Map<Object, Operation> dequeues() {
        return dequeues;
    }

    /** @param all the dequeues that may have taken effect, in order of invocation */
    public Optional<Anomaly> check(List<Operation> all, Supplier<List<Operation>> failed) {
        List<Operation> empty = new ArrayList<>();
        for (Operation dequeue : all.stream().filter(Operation::isOk).toList()) {
            Object value = Keyword.absentIfNull(dequeue.output());
            String saw = id(dequeue) + " dequeued " + value(value);
            if (value.equals(Keyword.ABSENT)) {
                empty.add(dequeue);
            } else if (!enqueues.containsKey(value) || dequeue.precedes(enqueues.get(value))) {
                return Optional.of(failed.get().stream()
                        .filter(it -> value.equals(it.input()) && !dequeue.precedes(it))
                        .findFirst()
                        .map(it -> AnomalyKind.G1A.of(
                                saw + ", although its enqueue, " + id(it) + ", failed." + Words.failedAdvice(it),
                                dequeue,
                                it))
                        .orElse(AnomalyKind.GARBAGE_READ.of(saw + ", which was not enqueued before that.", dequeue)));
            } else if (dequeues.putIfAbsent(value, dequeue) != null) {
                Operation first = dequeues.get(value);
                return Optional.of(
                        AnomalyKind.DUPLICATE_DELIVERY.of(saw + ", and so did " + id(first) + '.', dequeue, first));
            }
        }
        return checkEmpty(empty, all.stream().filter(Operation::isInfo).toList());
    }

    private Optional<Anomaly> checkEmpty(List<Operation> empty, List<Operation> unknown) {
        ArrayDeque<Operation> later = enqueues.values().stream()
                .filter(Operation::isOk)
                .sorted(Comparator.comparingLong(Operation::completion))
                .collect(Collectors.toCollection(ArrayDeque::new));
        List<Operation> neverDequeued = new ArrayList<>();
        Operation takenLast = null;
        for (Operation dequeue : empty) {
            while (!later.isEmpty() && later.peek().precedes(dequeue)) {
                Operation enqueue = later.remove();
                Operation taken = dequeues.get(enqueue.input());
                if (taken == null) {
                    neverDequeued.add(enqueue);
                } else if (takenLast == null || taken.invocation() > takenLast.invocation()) {
                    takenLast = taken;
                }
            }
            int lost = neverDequeued.size();
            if (takenLast != null && dequeue.precedes(takenLast)) {
                Operation enqueue = enqueues.get(takenLast.output());
                String sentence = id(dequeue) + " found the queue empty after " + id(enqueue) + " had enqueued "
                        + value(enqueue.input()) + ", and before " + id(takenLast) + " dequeued that.";
                return Optional.of(AnomalyKind.STALE_READ.of(sentence, dequeue, enqueue, takenLast));
            } else if (lost > unknown.size() || lost > 0 && dequeue.precedes(unknown.get(lost - 1))) {
                String sentence = id(dequeue) + " found the queue empty, but no dequeue has returned what "
                        + Words.ids(neverDequeued)
                        + " had enqueued, and too few have an unknown outcome to explain that.";
                neverDequeued.add(0, dequeue);
                return Optional.of(AnomalyKind.LOST_ELEMENT.of(sentence, neverDequeued.toArray(Operation[]::new)));
            }
        }
        return Optional.empty();
    }
}
