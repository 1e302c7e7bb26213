package dev.seaworthy.sim.member;

import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.world.World;

/** The simulated cluster as the liveness oracle sees it. */
record ClusterSnapshot(World world, MemberCluster cluster, Clients simulated) implements LivenessOracle.Snapshot {

    @Override
    public int nodes() {
        return world.scenario().nodes();
    }

    @Override
    public int leader() {
        return cluster.oracles.leader();
    }

    @Override
    public int clients() {
        return simulated.size();
    }

    @Override
    public long waitsSince(int client) {
        return cluster.served == null
                ? simulated.client(client).waitsSince()
                : cluster.served.clients.waitsSince(client);
    }

    @Override
    public boolean clientsDone() {
        return cluster.served == null
                ? simulated.areDone() && (cluster.application == null || cluster.application.finish())
                : cluster.served.finishClients();
    }

    @Override
    public boolean mustRest(int node) {
        return cluster.oracles.isMember(node);
    }

    @Override
    public long operatorWaitsSince() {
        return cluster.operatorDriver.operator.waitsSince();
    }

    @Override
    public boolean operatorDone() {
        return cluster.operatorDriver.operator.isDone();
    }

    @Override
    public long committedIndex() {
        return cluster.oracles.committedIndex();
    }

    @Override
    public LivenessOracle.NodeState node(int id) {
        SimNode node = cluster.node(id);
        return new LivenessOracle.NodeState(
                node.appliedIndex(),
                node.isUp() && node.core().isHalted(),
                cluster.oracles.isRecovering(id),
                world.outcomes().oldestPendingRequest(id),
                cluster.oracles.logEntries(id),
                world.machine(id).heldBudget(),
                node.storage.blobs().count());
    }

    @Override
    public StateDigest digest(int node) {
        return cluster.node(node).isUp() ? cluster.node(node).process().stateDigest() : new StateDigest(0, 0);
    }
}
