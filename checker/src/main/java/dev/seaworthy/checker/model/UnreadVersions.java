package dev.seaworthy.checker.model;

import dev.seaworthy.checker.Analysis;
import dev.seaworthy.checker.Keyword;
import dev.seaworthy.checker.Model;
import dev.seaworthy.checker.Operation;
import dev.seaworthy.checker.anomaly.MicroOperation;
import dev.seaworthy.checker.anomaly.VersionOrder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A {@link MultiRegister} for one history whose written values are unique. It refuses to overwrite a version that some
 * transaction has yet to read, and forgets one that all have read. The search therefore meets a dead end at once, and
 * its state depends only on which transactions it has placed.
 */
record UnreadVersions(Object initialValue, VersionOrder.ReaderCounts readers)
        implements Model<ValueMap>, Analysis.Eager {
    private record Version(Object value, int readersLeft) {
        static final Version READ_BY_ALL = new Version(Keyword.ABSENT, 0);

        static Version of(Object value, int readersLeft) {
            return readersLeft == 0 ? READ_BY_ALL : new Version(value, readersLeft);
        }
    }

    @Override
    public String name() {
        return "multi-register";
    }

    @Override
    public ValueMap initial() {
        return ValueMap.EMPTY;
    }

    /** By register, the first or the last part that touches it; only writes count as the last. */
    private static Map<Object, Object> parts(Operation transaction, boolean first) {
        Map<Object, Object> parts = new LinkedHashMap<>();
        for (Object part : MicroOperation.allOf(transaction)) {
            if (first) {
                parts.putIfAbsent(MicroOperation.key(part), part);
            } else if (MicroOperation.of(part) == MicroOperation.WRITE) {
                parts.put(MicroOperation.key(part), part);
            }
        }
        return parts;
    }

    @Override
    public ValueMap step(ValueMap state, Operation operation) {
        ValueMap next = state;
        for (Object part : parts(operation, true).values()) {
            if (MicroOperation.of(part) == MicroOperation.READ) {
                Version current = current(next, MicroOperation.key(part));
                if (current.readersLeft() == 0 || !current.value().equals(MicroOperation.value(part))) {
                    return null;
                }
                next = next.with(MicroOperation.key(part), Version.of(current.value(), current.readersLeft() - 1));
            }
        }
        for (Object part : parts(operation, false).values()) {
            if (current(next, MicroOperation.key(part)).readersLeft() > 0) {
                return null;
            }
            next = next.with(MicroOperation.key(part), Version.of(MicroOperation.value(part), readersOf(part)));
        }
        return next;
    }

    private Version current(ValueMap state, Object register) {
        return (Version) state.get(register, Version.of(initialValue, readers.of(register, initialValue)));
    }

    private int readersOf(Object write) {
        return readers.of(MicroOperation.key(write), MicroOperation.value(write));
    }

    /** Only a blind write that is read can block other writes which might have come first. */
    @Override
    public boolean isEager(Operation operation) {
        Map<Object, Object> first = parts(operation, true);
        return parts(operation, false).values().stream()
                .allMatch(write -> readersOf(write) == 0
                        || MicroOperation.of(first.get(MicroOperation.key(write))) == MicroOperation.READ);
    }

    @Override
    public boolean isReadOnly(Operation operation) {
        return false;
    }

    @Override
    public long memoryBytes(ValueMap state) {
        return 600;
    }
}
