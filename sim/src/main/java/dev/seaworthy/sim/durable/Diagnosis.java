package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.Mistake;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds out why an instance differs from the reference. It repeats the log on new instances, and adds one circumstance
 * of that instance at a time: its code, its restart, its batches, its queries. The first that makes a difference is the
 * cause. Not thread safe.
 */
final class Diagnosis {
    /** A random choice may equal the reference's by chance. */
    private static final int DETERMINISM_REPEATS = 8;

    /** Each includes those before it. */
    private enum Circumstance {
        NONE(Mistake.NONDETERMINISTIC),
        CODE(Mistake.UNGATED_VERSION),
        RESTART(Mistake.STATE_NOT_STORED),
        BATCHES(Mistake.BATCH_NOT_VISIBLE),
        QUERIES(Mistake.QUERY_CHANGED_STATE);

        private final Mistake mistake;

        Circumstance(Mistake mistake) {
            this.mistake = mistake;
        }

        boolean includes(Circumstance other) {
            return compareTo(other) >= 0;
        }
    }

    private final ReferenceDatabase reference;
    private final DurableStateMachine.Factory factory;
    private final long openedIndex;

    /** By the index at which it was opened or ended a batch, the queries that the instance then answered. */
    private final TreeMap<Long, List<byte[]>> history = new TreeMap<>();

    /** Follows an instance whose records ended at this index when it was opened. */
    Diagnosis(ReferenceDatabase reference, DurableStateMachine.Factory factory, long openedIndex) {
        this.reference = reference;
        this.factory = factory;
        this.openedIndex = openedIndex;
        onBatch(openedIndex);
    }

    void onBatch(long lastIndex) {
        history.put(lastIndex, new ArrayList<>());
    }

    void onQuery(byte[] query) {
        history.lastEntry().getValue().add(query.clone());
    }

    /** Empty if no repetition differs from the reference. */
    Optional<Mistake> cause() {
        return Stream.concat(
                        Collections.nCopies(DETERMINISM_REPEATS, Circumstance.NONE).stream(),
                        Arrays.stream(Circumstance.values()))
                .filter(this::differs)
                .map(circumstance -> circumstance.mistake)
                .findFirst();
    }

    private boolean differs(Circumstance circumstance) {
        Workspace workspace = reference.workspace;
        try {
            return !workspace.onCopy(
                    circumstance.includes(Circumstance.CODE) ? factory : workspace.code.current(),
                    FileImage.EMPTY,
                    database -> repeat(database, circumstance));
        } catch (Exception notThrownByTheReference) {
            return true;
        }
    }

    /** Returns whether everything was right. */
    private boolean repeat(ScratchDatabase database, Circumstance circumstance) throws Exception {
        long previous = 0;
        for (Map.Entry<Long, List<byte[]>> step : history.entrySet()) {
            List<Execution> commands = reference.log.between(previous, step.getKey());
            previous = step.getKey();
            int size = previous > openedIndex && circumstance.includes(Circumstance.BATCHES) ? commands.size() : 1;
            for (int from = 0; from < commands.size(); from += size) {
                if (!apply(database, commands.subList(from, from + size))) {
                    return false;
                }
            }
            if (previous == openedIndex && circumstance.includes(Circumstance.RESTART)) {
                database.reopen();
            }
            if (circumstance.includes(Circumstance.QUERIES)) {
                for (byte[] query : step.getValue()) {
                    database.machine().query(query.clone());
                }
            }
        }
        return database.machine().state().equals(reference.stateAt(previous));
    }

    private boolean apply(ScratchDatabase database, List<Execution> batch) throws Exception {
        database.apply(batch.stream().map(Execution::entry).toList());
        return reference.isRight(database.content())
                && batch.stream()
                        .allMatch(right -> right.calls()
                                .equals(database.machine()
                                        .takeCalls(right.entry().index())));
    }
}
