package dev.seaworthy.sim;

import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.oracle.LivenessOracle;

/** The simulated cluster as the liveness oracle sees it. */
final class ClusterSnapshot implements LivenessOracle.Snapshot {
    private final World world;
    private final Clients clients;

    ClusterSnapshot(World world, Clients clients) {
        this.world = world;
        this.clients = clients;
    }

    @Override
    public int nodes() {
        return world.scenario().nodes();
    }

    @Override
    public int leader() {
        return world.oracles().leader();
    }

    @Override
    public int clients() {
        return clients.size();
    }

    @Override
    public long waitsSince(int client) {
        return world.served() == null
                ? clients.client(client).waitsSince()
                : world.served().clients().waitsSince(client);
    }

    @Override
    public boolean clientsDone() {
        return world.served() == null
                ? clients.areDone()
                        && (world.application() == null || world.application().finish())
                : world.served().finishClients();
    }

    @Override
    public boolean mustRest(int node) {
        return world.oracles().isMember(node);
    }

    @Override
    public String pendingRequest(int node) {
        return world.outcomes().oldestPendingRequest(node);
    }

    @Override
    public boolean halted(int node) {
        return world.node(node).isUp() && world.node(node).core().isHalted();
    }

    @Override
    public boolean recovering(int node) {
        return world.oracles().isRecovering(node);
    }

    @Override
    public long logEntries(int node) {
        return world.oracles().logEntries(node);
    }

    @Override
    public int snapshots(int node) {
        return world.node(node).storage().blobs().count();
    }

    @Override
    public long operatorWaitsSince() {
        return world.operatorDriver().waitsSince();
    }

    @Override
    public boolean operatorDone() {
        return world.operatorDriver().isDone();
    }

    @Override
    public long committedIndex() {
        return world.oracles().committedIndex();
    }

    @Override
    public long appliedIndex(int node) {
        return world.node(node).appliedIndex();
    }

    @Override
    public long digestHigh(int node) {
        return world.node(node).isUp()
                ? world.node(node).process().stateDigest().high()
                : 0;
    }

    @Override
    public long digestLow(int node) {
        return world.node(node).isUp()
                ? world.node(node).process().stateDigest().low()
                : 0;
    }
}
