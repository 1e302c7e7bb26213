package dev.seaworthy.checker;

import dev.seaworthy.checker.anomaly.MicroOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The isolation levels by their definitions, for tiny histories. It tries every selection of the transactions of
 * unknown outcome, and every order in which they can start and commit. It knows nothing of dependencies.
 */
record IsolationDefinitions(IsolationLevel level) {
    /** By key, its values in the order of their commits. */
    private record Store(Map<Object, List<Object>> versions) {
        Store with(Operation transaction) {
            Map<Object, List<Object>> after = new LinkedHashMap<>(versions);
            for (Object part : MicroOperation.allOf(transaction)) {
                if (MicroOperation.of(part) != MicroOperation.READ) {
                    List<Object> longer = new ArrayList<>(after.getOrDefault(MicroOperation.key(part), List.of()));
                    longer.add(MicroOperation.value(part));
                    after.put(MicroOperation.key(part), longer);
                }
            }
            return new Store(after);
        }

        List<Object> of(Object key) {
            return versions.getOrDefault(key, List.of());
        }
    }

    boolean holds(History history) {
        return continues(
                history.operations().stream().filter(it -> !it.isFail()).toList(), List.of(new Store(Map.of())));
    }

    /** @param states the one after each commit so far */
    private boolean continues(List<Operation> left, List<Store> states) {
        if (left.stream().noneMatch(Operation::isOk)) {
            return true;
        }
        for (Operation next : left) {
            List<Operation> rest = left.stream().filter(it -> !it.equals(next)).toList();
            List<Store> longer = new ArrayList<>(states);
            longer.add(states.get(states.size() - 1).with(next));
            if (rest.stream().noneMatch(it -> mustPrecede(it, next))
                    && canCommit(next, states)
                    && continues(rest, longer)) {
                return true;
            }
        }
        return false;
    }

    private boolean mustPrecede(Operation one, Operation other) {
        return level == IsolationLevel.STRICT_SERIALIZABLE
                ? one.precedes(other)
                : level == IsolationLevel.STRONG_SESSION_SERIALIZABLE
                        && one.isOk()
                        && one.process() == other.process()
                        && one.index() < other.index();
    }

    private boolean canCommit(Operation transaction, List<Store> states) {
        Store last = states.get(states.size() - 1);
        return switch (level) {
            case READ_COMMITTED -> readsFit(transaction, states, last);
            case SNAPSHOT_ISOLATION ->
                states.stream()
                        .anyMatch(it ->
                                isFirstCommitter(transaction, it, last) && readsFit(transaction, List.of(it), last));
            default -> readsFit(transaction, List.of(last), last);
        };
    }

    private static boolean isFirstCommitter(Operation transaction, Store snapshot, Store last) {
        return MicroOperation.allOf(transaction).stream()
                .filter(part -> MicroOperation.of(part) != MicroOperation.READ)
                .map(MicroOperation::key)
                .allMatch(key -> snapshot.of(key).equals(last.of(key)));
    }

    /** Each read sees one of the states. After a write to its key, it sees the last state with the own writes. */
    private static boolean readsFit(Operation transaction, List<Store> states, Store last) {
        List<?> parts = MicroOperation.allOf(transaction);
        for (int i = 0; i < parts.size() && transaction.isOk(); i++) {
            Object part = parts.get(i);
            Store own = last.with(transaction.withEnd(parts.subList(0, i), transaction.completion(), Outcome.OK));
            Object key = MicroOperation.key(part);
            List<Store> visible = own.of(key).equals(last.of(key)) ? states : List.of(own);
            if (MicroOperation.of(part) == MicroOperation.READ
                    && visible.stream().noneMatch(it -> shows(it.of(key), MicroOperation.value(part)))) {
                return false;
            }
        }
        return true;
    }

    /** An empty list is never read as nil here. */
    private static boolean shows(List<Object> versions, Object seen) {
        return seen instanceof List
                ? versions.equals(seen)
                : seen.equals(versions.isEmpty() ? Keyword.ABSENT : versions.get(versions.size() - 1));
    }
}
