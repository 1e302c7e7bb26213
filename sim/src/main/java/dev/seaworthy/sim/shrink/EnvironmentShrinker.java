package dev.seaworthy.sim.shrink;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.List;

/** Simplifies the environment of a scenario: fewer machines and clients, no noise, default settings. */
final class EnvironmentShrinker {
    private static final List<String> MESSAGE_LIMITS = List.of(
            "appendBytesMax",
            "appendEntriesMax",
            "inflightMessagesMax",
            "inflightBytesMax",
            "uncommittedBytesMax",
            "entryBytesMax");
    private static final List<String> TIMEOUTS =
            List.of("electionTimeoutMinNanos", "electionTimeoutMaxNanos", "heartbeatNanos");

    private EnvironmentShrinker() {}

    static void machines(Scenario scenario, Variants variants) {
        for (int node = scenario.nodes(); node >= 1; node--) {
            int removed = node;
            variants.add(draft -> RemovableParts.removeNode(scenario, removed, draft));
        }
        variants.set("machines", Collections.nCopies(scenario.nodes(), MachineSpec.PLAIN));
        for (int i = 0; i < scenario.nodes(); i++) {
            variants.replace("machines", scenario.machines(), i, MachineSpec.PLAIN);
        }
    }

    /** Requires individually listed operations. */
    static void clients(Scenario scenario, Variants variants) {
        List<ClientStep> steps = scenario.operations();
        int clients = steps.stream().mapToInt(ClientStep::client).reduce(1, Math::max);
        int operations = steps.stream().mapToInt(it -> (int) it.operation() + 1).reduce(1, Math::max);
        WorkloadSpec least = new WorkloadSpec(clients, operations, 1, 0, 0, 0, 0, 1, 1);
        variants.reset("workload", least, "clients", "operationsPerClient", "keys", "anywherePpm", "localPpm");
        variants.set("workload.clients", clients);
        variants.set("workload.operationsPerClient", operations);
        for (int keys = 1; keys < scenario.workload().keys(); keys++) {
            variants.set("workload.keys", keys);
        }
        variants.set("workload.anywherePpm", 0);
        variants.set("workload.localPpm", 0);
    }

    /** What the store does besides answering clients. */
    static void store(Scenario scenario, Variants variants) {
        WorkloadSpec spec = scenario.workload();
        variants.set("workload", spec.with(null, null, null));
        variants.set("workload", spec.with(spec.leasePpm(), null, null));
        variants.set("workload", spec.with(null, spec.watchers(), null));
        variants.set("workload", spec.with(null, null, spec.userPpm()));
        variants.set("workload", spec.with(spec.leasePpm(), spec.watchers(), null));
        variants.set("workload.lockPpm", null);
        for (int watchers = 1; watchers < spec.watcherCount(); watchers++) {
            variants.set("workload", spec.with(spec.leasePpm(), watchers, spec.userPpm()));
        }
    }

    static void network(Variants variants) {
        NetworkSpec plain = NetworkSpec.PLAIN;
        variants.set("network", plain);
        variants.reset("network", plain, "queueBytesMax");
        variants.reset(
                "network", plain, "delayMaxNanos", "tailPpm", "tailNanos", "lossPpm", "duplicationPpm", "inOrder");
        variants.reset("network", plain, "delayMaxNanos", "tailPpm", "tailNanos", "lossPpm", "duplicationPpm");
        variants.reset("network", plain, "delayMaxNanos", "lossPpm");
        variants.reset("network", plain, "delayMaxNanos", "duplicationPpm");
        variants.reset("network", plain, "delayMaxNanos", "tailPpm", "tailNanos");
        variants.reset("network", plain, "delayMaxNanos", "inOrder");
    }

    static void disks(Variants variants) {
        variants.set("disk", DiskSpec.PLAIN);
        variants.reset("disk", DiskSpec.PLAIN, "syncMeanNanos", "readMeanNanos", "snapshotMeanNanos");
        variants.reset("disk", DiskSpec.PLAIN, "readMeanNanos", "snapshotMeanNanos");
        variants.reset("disk", DiskSpec.PLAIN, "snapshotMeanNanos");
    }

    static void replicas(Scenario scenario, Variants variants) {
        ReplicaSpec plain = ReplicaSpec.PLAIN;
        if (scenario.sessions() != null) {
            variants.set("sessions", SessionLimits.DEFAULT);
        }
        variants.reset("replica", plain, "digestNanos");
        variants.set("replica", plain.withDigestNanos(scenario.replica().digestNanos()));
        for (String name :
                List.of("variations", "internalLimits", "snapshotLogBytesMax", "loadedBytesMax", "slowTurnsPpm")) {
            variants.reset("replica", plain, name);
        }
        variants.reset("replica", plain, "logCacheBytesMax", "leaseDriftPpm");
        variants.reset("replica", plain, "leaseDriftPpm");
        variants.reset("replica", plain, "logCacheBytesMax");
        variants.reset("replica", plain, "snapshotEntries", "snapshotLogBytesMax");
        // If snapshots matter, taking them earlier reduces the number of operations needed.
        int entries = scenario.replica().snapshotEntries();
        for (int sooner = 1; entries < plain.snapshotEntries() && sooner < entries; sooner *= 2) {
            int interval = sooner;
            variants.add(it -> it.set("replica.snapshotEntries", interval).set("replica.snapshotLogBytesMax", null));
            if (scenario.replica().snapshotLogBytesMax() != null) {
                variants.set("replica.snapshotEntries", interval);
            }
        }
    }

    static void limits(Scenario scenario, Variants variants) {
        Limits usual = Limits.DEFAULT;
        variants.set("limits", usual);
        if (scenario.limits().trailingEntries() != usual.trailingEntries()) {
            variants.set("limits.trailingEntries", 0);
        }
        variants.add(it -> it.set("limits", usual.withCommitDelayNanos(0)).copy("limits", scenario.limits(), TIMEOUTS));
        for (List<String> names :
                List.of(MESSAGE_LIMITS, List.of("chunkBytesMax", "trailingEntries"), List.of("diskStallNanos"))) {
            variants.add(it -> it.copy("limits", usual, names).set("limits.commitDelayNanos", 0));
        }
    }

    /** One group of settings at a time, towards the plain server. */
    static void server(Scenario scenario, Variants variants) {
        if (scenario.server() == null) {
            return;
        }
        ServerSpec plain = ServerSpec.plain(scenario.progressUnitNanos());
        variants.set("server", null);
        variants.set("server", plain);
        variants.reset("server", plain, "limits", "watchLimits");
        variants.reset("server", plain, "watchLimits");
        for (RecordComponent group : ServerLimits.class.getRecordComponents()) {
            variants.reset("server.limits", plain.limits(), group.getName());
        }
        for (String name : List.of("workerMeanNanos", "etcdClientPpm", "memberPpm", "maintenancePpm")) {
            variants.set("server." + name, 0);
        }
        variants.add(it -> it.set("server.applicationPpm", 0).set("server.application", null));
        for (String name : List.of("burstPpm", "cancelPpm", "slowReaderPpm", "valueBytesMax")) {
            variants.set("server." + name, 0);
        }
        for (String name :
                List.of("clusterIdChangeNanos", "attemptNanos", "standbyNanos", "requestFeatures", "storeLimits")) {
            variants.set("server." + name, null);
        }
        variants.add(it -> it.set("server.compaction", null).set("server.newCluster", null));
        variants.set("server.application", null);
        variants.set("server.stress", null);
    }
}
