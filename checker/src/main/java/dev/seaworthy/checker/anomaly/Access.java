package dev.seaworthy.checker.anomaly;

import dev.seaworthy.checker.Operation;
import java.util.ArrayList;
import java.util.List;

/** What one transaction did to one key. */
final class Access {
    /** The number of the transaction in the graph. */
    final int node;

    final Operation transaction;

    /** What the key held before the transaction; null if it does not reveal that. */
    Object read;

    /** The values that it wrote or appended, in order. */
    List<Object> written = List.of();

    Access(int node, Operation transaction) {
        this.node = node;
        this.transaction = transaction;
    }

    void write(Object value) {
        if (written.isEmpty()) {
            written = new ArrayList<>(1);
        }
        written.add(value);
    }

    Object lastWritten() {
        return written.get(written.size() - 1);
    }

    @Override
    public String toString() {
        return Words.id(transaction);
    }
}
