package dev.seaworthy.sim.group;

import dev.seaworthy.engine.digest.DigestSource;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotLoader;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/** A state machine in memory whose commands take time or throw when a fault says so. */
record FaultyStateMachine(StateMachine inner, ReplicaMonitor replica)
        implements StateMachine, IncrementalWork, DigestSource.Provider {
    static GroupApplication installIn(GroupApplication application, ReplicaMonitor replica) {
        return application.withStateMachine(new FaultyStateMachine(application.stateMachine(), replica));
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        if (replica.mustThrow) {
            replica.onInjectedFailure();
            throw new IllegalStateException("an injected failure");
        }
        replica.process.budget.spend(replica.group.commandNanos);
        return inner.apply(index, timeNanos, command);
    }

    @Override
    public DigestSource digestSource() {
        return replica.service()
                .divergences()
                .onStarting(replica.process.machine.id, DigestSource.of(inner), replica.process.digests.policy());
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
