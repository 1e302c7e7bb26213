package dev.seaworthy.node;

import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaService;
import dev.seaworthy.engine.host.Transport;
import dev.seaworthy.engine.host.WorkBudget;
import java.nio.ByteBuffer;

/** Stands in a node without a service, and passes everything to the replica. */
final class NoService implements ReplicaService {
    private Replica replica;

    @Override
    public void start(Replica started, Transport transport, long now) {
        replica = started;
    }

    @Override
    public void receive(ByteBuffer frame) {
        replica.receive(frame);
    }

    @Override
    public void run(long now, WorkBudget budget) {
        replica.run(now, budget);
    }

    @Override
    public long nextDeadlineNanos() {
        return replica.nextDeadlineNanos();
    }

    @Override
    public void stop() {}
}
