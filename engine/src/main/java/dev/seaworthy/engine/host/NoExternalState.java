package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.util.function.Consumer;

/** The external state of a replica whose state machine holds everything. */
enum NoExternalState implements ExternalState {
    INSTANCE;

    @Override
    public void start(ExtensionHost host) {}

    @Override
    public boolean prepare(LogEntry next, Iterable<LogEntry> entries) {
        return true;
    }

    @Override
    public boolean query(byte[] query, ReadOutcome.Listener listener) {
        return false;
    }

    @Override
    public boolean isBacklogged() {
        return false;
    }

    @Override
    public void beforeSnapshot(Runnable save) {
        save.run();
    }

    @Override
    public void catchUp(SnapshotMeta snapshot, long senderTerm, Consumer<Boolean> listener) {
        listener.accept(true);
    }
}
