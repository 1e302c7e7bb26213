package dev.seaworthy.service.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.GroupLoad;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.etcd.groups.HostStatusResponse;
import dev.seaworthy.etcd.groups.ReplicaStatusResponse;
import dev.seaworthy.service.application.DurableGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Adds the rate and the size of each running replica to the status of a host. Used on the host's thread. */
final class ReplicaLoads {
    private static final long UNKNOWN_BYTES = -1;

    private final HostCalls calls;
    private final DurableGroups databases;

    /** @param databases null if the state machines are in memory */
    ReplicaLoads(HostCalls calls, DurableGroups databases) {
        this.calls = calls;
        this.databases = databases;
    }

    /** @param done called once, on the host's thread, unless the host stops first */
    void addTo(HostStatusResponse status, Consumer<HostStatusResponse> done) {
        HostStatusResponse.Builder response = status.toBuilder();
        List<ReplicaId> running = new ArrayList<>();
        for (ReplicaStatusResponse.Builder replica : response.getReplicasBuilderList()) {
            calls.loop().requests().load(replica.getGroup()).ifPresent(load -> {
                set(replica, load);
                long replicaId = replica.getReplica().getSelf().getDisk();
                running.add(new ReplicaId(replica.getGroup(), new Member(replica.getNode(), replicaId)));
            });
        }
        if (databases == null) {
            done.accept(response.build());
            return;
        }
        CompletableFuture<Void> _ = databases
                .measure(running)
                .thenAccept(sizes -> calls.execute(() -> done.accept(withSizes(response, sizes))));
    }

    private static void set(ReplicaStatusResponse.Builder replica, GroupLoad load) {
        replica.getLoadBuilder()
                .setCommandsPerSecond(load.commandsPerSecond())
                .setQueriesPerSecond(load.queriesPerSecond())
                .setBytes(load.bytes());
    }

    private static HostStatusResponse withSizes(HostStatusResponse.Builder response, Map<Long, Long> sizes) {
        response.getReplicasBuilderList().stream()
                .filter(ReplicaStatusResponse.Builder::hasLoad)
                .forEach(it -> it.getLoadBuilder().setBytes(sizes.getOrDefault(it.getGroup(), UNKNOWN_BYTES)));
        return response.build();
    }
}
