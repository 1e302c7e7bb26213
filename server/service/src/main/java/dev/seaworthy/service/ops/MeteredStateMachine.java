package dev.seaworthy.service.ops;

import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.DoubleConsumer;

/** Measures how long a state machine takes to apply commands. */
final class MeteredStateMachine implements StateMachine, IncrementalWork {
    private static final double NANOS = 1e9;

    private final StateMachine inner;
    private final IncrementalWork work;
    private final DoubleConsumer appliedSeconds;

    /** The time spent on the steps of the next command. */
    private long preparedNanos;

    MeteredStateMachine(StateMachine inner, DoubleConsumer appliedSeconds) {
        this.inner = inner;
        this.appliedSeconds = appliedSeconds;
        work = IncrementalWork.of(inner);
    }

    @Override
    public boolean prepare(long index, long timeNanos, byte[] command) {
        long begun = System.nanoTime();
        boolean complete = work.prepare(index, timeNanos, command);
        preparedNanos += System.nanoTime() - begun;
        return complete;
    }

    @Override
    public boolean needsCleanup() {
        return work.needsCleanup();
    }

    @Override
    public void cleanUp() {
        work.cleanUp();
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        long begun = System.nanoTime();
        byte[] result = inner.apply(index, timeNanos, command);
        appliedSeconds.accept((preparedNanos + System.nanoTime() - begun) / NANOS);
        preparedNanos = 0;
        return result;
    }

    @Override
    public byte[] query(byte[] query) {
        return inner.query(query);
    }

    @Override
    public SnapshotView snapshot() {
        return inner.snapshot();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        inner.restore(in);
        preparedNanos = 0;
    }

    @Override
    public SnapshotLoader snapshotLoader() {
        // Asked for only when a snapshot replaces the command that is being prepared.
        preparedNanos = 0;
        return work.snapshotLoader();
    }

    @Override
    public long lastApplied() {
        return inner.lastApplied();
    }

    @Override
    public boolean sharesArrays() {
        return inner.sharesArrays();
    }
}
