package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.MonitoredMachine;
import dev.seaworthy.sim.application.RecordedMachine;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.kernel.DrawSequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** Opens the applications of one disk's replicas, and keeps the databases of the durable ones across restarts. */
public final class HostApplications implements GroupApplication.Factory {
    private final HostCluster cluster;
    private final SimHost machine;
    private final Map<ReplicaId, DurableReplica> databases = new LinkedHashMap<>();

    HostApplications(HostCluster cluster, SimHost machine) {
        this.cluster = cluster;
        this.machine = machine;
    }

    @Override
    public void retainOnly(List<ReplicaId> replicas, LongPredicate wasRemoved) {
        machine.lifeCycle.onLeftoversDeleted(
                id -> !replicas.contains(id) && wasRemoved.test(id.member().diskId()));
        databases.keySet().retainAll(replicas);
    }

    @Override
    public void prepare(ReplicaId id, Runnable ready) {
        if (cluster.groupOf(id).durable == null) {
            ready.run();
        } else {
            databaseOf(id).prepare(ready);
        }
    }

    public DurableReplica databaseOf(ReplicaId id) {
        return databases.computeIfAbsent(
                id, key -> new DurableReplica(cluster.world, machine, cluster.groupOf(id), () -> databases.remove(id)));
    }

    /** The replicas that have a database. */
    public Set<ReplicaId> owners() {
        return databases.keySet();
    }

    @Override
    public GroupApplication open(ReplicaId id, Consumer<Runnable> tasks) {
        try {
            return openMonitored(id, tasks);
        } catch (RuntimeException | Error e) {
            cluster.world.onThrown(e);
            throw e;
        }
    }

    private GroupApplication openMonitored(ReplicaId id, Consumer<Runnable> tasks) {
        ReplicaMonitor replica = machine.process.replicas.get(id.groupId());
        GroupGhost group = replica.group;
        if (group.durable != null) {
            return databases.get(id).open(replica, tasks);
        }
        StateMachine own = machine.runsPreviousCode
                ? ((ApplicationCode.InMemory) cluster.subject.application())
                        .previous()
                        .get()
                : group.newStateMachine();
        if (!(cluster.subject instanceof StoreSubject)) {
            own = monitored(own, replica);
        }
        if (group.hasSessions) {
            ApplicationStateMachine application = new ApplicationStateMachine(own, group.limits);
            replica.state = application;
            replica.application = application;
            return FaultyStateMachine.installIn(
                    machine.process.applications.add(id.groupId(), application, tasks, () -> {}), replica);
        }
        replica.state = (Digested) own;
        return FaultyStateMachine.installIn(GroupApplication.of(own), replica);
    }

    /** Adds the checks that name a user's mistake. */
    private StateMachine monitored(StateMachine own, ReplicaMonitor replica) {
        MonitoredMachine monitored = new MonitoredMachine(own, "n" + machine.id, replica.group)
                .reportingCallsTo(cluster.world.probes()::onCalled);
        replica.description = monitored::describe;
        if (cluster.subject.application() == null) {
            return monitored;
        }
        replica.recorded = new RecordedMachine(
                own, monitored, cluster.subject.application().upgrades());
        return replica.recorded;
    }

    @Override
    public void delete(ReplicaId id) {
        if (databases.containsKey(id)) {
            databases.get(id).delete();
        }
    }

    @Override
    public void close() {
        databases.values().forEach(replica -> replica.database.close());
    }

    void onProcessEnded(boolean powerFails) {
        databases.values().forEach(database -> database.end(powerFails));
    }

    void loseFiles(DrawSequence draws) {
        databases.values().forEach(replica -> replica.database.loseFiles(draws));
    }
}
