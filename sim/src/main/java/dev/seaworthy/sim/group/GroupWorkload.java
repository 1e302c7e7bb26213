package dev.seaworthy.sim.group;

import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.server.repair.ServiceCommands;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.io.IOException;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The clients and relays of a service that is divided among all groups of a run. They take the place of the clients
 * that call one group each. Not thread safe.
 */
public interface GroupWorkload extends AutoCloseable {
    /** A subject that has such a workload. */
    interface Source {
        /** Null if it has none. */
        GroupWorkload workloadOf(HostCluster cluster);
    }

    /** Its groups are 1 to this one. */
    int groups();

    /** The correct answers of one group. */
    Specification specificationOf(GroupGhost group);

    /** By group, the relays of a process that starts. */
    LongFunction<OutboxListener> relaysOf(HostProcess process);

    /** Runs the scripts of one client for about this time. */
    void addClient(long forNanos, DrawSequence draws, Runnable done);

    /** A group has committed a command, after which this instance has its state. */
    void onExecuted(GroupGhost group, StateMachine state);

    /**
     * How the operator's procedures reach the service. Its calls {@linkplain dev.seaworthy.sim.world.World#runBlocking
     * block}.
     */
    ServiceCommands commands();

    /** Checks the backups of all groups, in order, that the operator takes for consistent. */
    void onSaved(List<byte[]> backups, DrawSequence draws) throws IOException;

    /** All groups are about to be replaced, or have been. Meanwhile, they have no common state. */
    void setRestoring(boolean isRestoring);

    /** The faults have ended. Continues when the clients have ended, and the service has done its remaining work. */
    void settle(Runnable then);

    @Override
    void close();
}
