package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.sim.client.HistoryRecorder;
import dev.seaworthy.sim.disk.BackingStore;
import dev.seaworthy.sim.member.storage.NodeStorage;
import dev.seaworthy.sim.member.storage.StorageOwner;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.TriggerEvent;

/** A member as its storage sees it. */
record NodeStorageOwner(SimNode node, MemberCluster cluster) implements StorageOwner {
    @Override
    public int id() {
        return node.id;
    }

    @Override
    public NodeStorage storage() {
        return node.storage;
    }

    @Override
    public BackingStore newBackingStore() {
        return cluster.backingStores.create(node.id, node.member().diskId());
    }

    @Override
    public boolean isUp() {
        return node.isUp();
    }

    @Override
    public Replica replica() {
        return node.replica();
    }

    @Override
    public void run() {
        node.run();
    }

    @Override
    public long localNow() {
        return node.localNow();
    }

    @Override
    public Oracles oracles() {
        return cluster.oracles;
    }

    @Override
    public HistoryRecorder history() {
        return cluster.history;
    }

    @Override
    public boolean judgesCauses() {
        return cluster.judgesCauses();
    }

    @Override
    public boolean judgesCause(FailureSignature cause) {
        return cluster.judgesCause(cause);
    }

    @Override
    public void checkLogLoad() {
        cluster.logLoad.check(node);
    }

    @Override
    public void onEvent(TriggerEvent event) {
        cluster.onEvent(event, node.id);
    }

    @Override
    public void onSynced(long submittedNanos) {
        node.monitor.protocol.conformance().onSynced(submittedNanos);
    }

    @Override
    public void onSnapshotSaved(SnapshotMeta snapshot) {
        cluster.oracles.onSnapshotSaved(node.id, snapshot);
        node.monitor.snapshotSaved(snapshot);
    }

    @Override
    public void onSnapshotCancelled() {
        node.monitor.snapshotCancelled();
    }

    @Override
    public void onStorageFailed(String evidence) {
        node.onStorageFailed(evidence);
    }
}
