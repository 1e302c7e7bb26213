package dev.seaworthy.sim.member;

import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.world.World;
import java.util.Optional;

/** The simulated cluster as the liveness oracle sees it. */
final class ClusterSnapshot implements LivenessOracle.Snapshot {
    private final World world;
    private final MemberCluster cluster;
    private final Clients clients;

    ClusterSnapshot(MemberCluster cluster, Clients clients) {
        this.cluster = cluster;
        world = cluster.world();
        this.clients = clients;
    }

    @Override
    public int nodes() {
        return world.scenario().nodes();
    }

    @Override
    public int leader() {
        return cluster.oracles().leader();
    }

    @Override
    public int clients() {
        return clients.size();
    }

    @Override
    public long waitsSince(int client) {
        return cluster.served() == null
                ? clients.client(client).waitsSince()
                : cluster.served().clients().waitsSince(client);
    }

    @Override
    public boolean clientsDone() {
        return cluster.served() == null
                ? clients.areDone()
                        && (cluster.application() == null
                                || cluster.application().finish())
                : cluster.served().finishClients();
    }

    @Override
    public boolean mustRest(int node) {
        return cluster.oracles().isMember(node);
    }

    @Override
    public String pendingRequest(int node) {
        return world.outcomes().oldestPendingRequest(node);
    }

    @Override
    public boolean halted(int node) {
        return cluster.node(node).isUp() && cluster.node(node).core().isHalted();
    }

    @Override
    public boolean recovering(int node) {
        return cluster.oracles().isRecovering(node);
    }

    @Override
    public long logEntries(int node) {
        return cluster.oracles().logEntries(node);
    }

    @Override
    public int snapshots(int node) {
        return cluster.node(node).storage().blobs().count();
    }

    @Override
    public long operatorWaitsSince() {
        return cluster.operatorDriver().waitsSince();
    }

    @Override
    public boolean operatorDone() {
        return cluster.operatorDriver().isDone();
    }

    @Override
    public long committedIndex() {
        return cluster.oracles().committedIndex();
    }

    @Override
    public long appliedIndex(int node) {
        return cluster.node(node).appliedIndex();
    }

    @Override
    public long digestHigh(int node) {
        return cluster.node(node).isUp()
                ? cluster.node(node).process().stateDigest().high()
                : 0;
    }

    @Override
    public long digestLow(int node) {
        return cluster.node(node).isUp()
                ? cluster.node(node).process().stateDigest().low()
                : 0;
    }

    @Override
    public Optional<String> heldBudget(int node) {
        return world.machine(node).heldBudget();
    }
}
