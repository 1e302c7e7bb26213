package dev.seaworthy.sim.group;

import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** An application in memory whose commands take time or throw when a fault says so. */
record FaultyApplication(GroupApplication inner, ReplicaMonitor replica) implements GroupApplication {
    @Override
    public StateMachine stateMachine() {
        return new Machine(inner.stateMachine(), replica);
    }

    @Override
    public List<ReplicaExtension> extensions() {
        return inner.extensions();
    }

    @Override
    public int capabilities() {
        return inner.capabilities();
    }

    @Override
    public void close() {
        inner.close();
    }

    private record Machine(StateMachine inner, ReplicaMonitor replica) implements StateMachine, IncrementalWork {
        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            if (replica.mustThrow) {
                replica.hasThrown = true;
                throw new IllegalStateException("an injected failure");
            }
            replica.process.budget.spend(replica.group.commandNanos);
            return inner.apply(index, timeNanos, command);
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
        }

        @Override
        public SnapshotLoader snapshotLoader() {
            return IncrementalWork.of(inner).snapshotLoader();
        }

        @Override
        public boolean sharesArrays() {
            return inner.sharesArrays();
        }
    }
}
