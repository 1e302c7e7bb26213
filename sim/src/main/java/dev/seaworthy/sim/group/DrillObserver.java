package dev.seaworthy.sim.group;

import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.group.HostObserver;
import dev.seaworthy.engine.group.HostProbe;
import dev.seaworthy.engine.group.HostStorage;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.group.TurnObserver;
import dev.seaworthy.engine.host.LogStore;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaObserver;
import dev.seaworthy.engine.host.ReplicaOptions;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.engine.host.StorageResult;
import dev.seaworthy.sim.disk.StoredLog;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.narration.ReplicaTracer;
import dev.seaworthy.sim.narration.StoredEntries;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Traces a host in a {@link DisasterDrill}, and reports a replica that halts. */
final class DrillObserver implements HostObserver {
    private final Map<ReplicaId, Replica> opened = new LinkedHashMap<>();
    private final HostCluster cluster;
    private final HostProcess process;

    DrillObserver(HostCluster cluster, HostProcess process) {
        this.cluster = cluster;
        this.process = process;
    }

    @Override
    public ReplicaObserver onOpening(HostStorage.Stored stored) {
        process.traceOpening(stored);
        return new ReplicaTracer(
                process.machine.id,
                event -> cluster.emit(stored.id().groupId(), () -> unlessHalt(event.get())),
                () -> opened.get(stored.id()),
                HostNetwork::numberOf);
    }

    @Override
    public void onOpened(ReplicaId id, Replica replica, ReplicaOptions options) {
        opened.put(id, replica);
    }

    @Override
    public void onProbe(HostProbe probe) {
        process.onProbe(probe);
    }

    @Override
    public void onHalted(ReplicaId id, HaltCode code, String evidence) {
        String what = " halts group " + id.groupId() + ": " + evidence;
        cluster.drill.oracle.report("REPLICA_HALTED", Sentence.node(process.machine.id), what);
    }

    @Override
    public TurnObserver observeTurns(ReplicaId id) {
        int node = process.machine.id;
        StoredLog stored = process.machine.disk.replica(id).log;
        return new TurnObserver() {
            @Override
            public LogStore observe(LogStore log) {
                return new ObservedLog(log, this::onSubmit, firstIndex -> {});
            }

            private void onSubmit(StorageBatch batch) {
                cluster.emit(id.groupId(), () -> StoredEntries.submitted(node, batch, command -> Optional.empty()));
            }

            @Override
            public void onStorageResult(StorageResult result) {
                if (result instanceof StorageResult.Persisted persisted) {
                    cluster.emit(id.groupId(), () -> StoredEntries.synced(node, persisted.ioSeq(), stored.hardState()));
                }
            }
        };
    }

    /** A host halts each replica that it stops. Other halts are violations. */
    private static RunEvent unlessHalt(RunEvent event) {
        return event instanceof ProtocolEvent.Halted ? null : event;
    }
}
