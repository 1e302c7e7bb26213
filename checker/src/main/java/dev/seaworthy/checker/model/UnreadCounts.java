package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import java.util.NavigableMap;

/**
 * A {@link Counter} for one history in which it never decreases. It refuses to leave or to skip a count that some read
 * has yet to see, so that the search meets a dead end at once.
 *
 * @param reads how many saw each count
 */
record UnreadCounts(Counter counter, NavigableMap<Long, Integer> reads)
        implements Model<UnreadCounts.State>, Analysis.Eager {
    record State(long count, int readsLeft) {}

    @Override
    public String name() {
        return counter.name();
    }

    @Override
    public State initial() {
        return at(counter.initial());
    }

    private State at(long count) {
        return new State(count, reads.getOrDefault(count, 0));
    }

    @Override
    public State step(State state, Operation operation) {
        Long count = counter.step(state.count(), operation);
        if (count == null || count == state.count()) {
            return count == null ? null : new State(count, state.readsLeft() - (Counter.isRead(operation) ? 1 : 0));
        }
        Long nextRead = reads.higherKey(state.count());
        if (state.readsLeft() == 0 && (nextRead == null || count <= nextRead)) {
            return at(count);
        }
        return operation.isInfo() ? state : null;
    }

    @Override
    public boolean isEager(Operation operation) {
        return counter.isReadOnly(operation);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return false;
    }

    @Override
    public Object kindOf(Operation operation) {
        return counter.kindOf(operation);
    }
}
