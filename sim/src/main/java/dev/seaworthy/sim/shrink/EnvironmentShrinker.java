package dev.seaworthy.sim.shrink;

import dev.seaworthy.engine.core.InternalLimits;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.scenario.ClientStep;
import dev.seaworthy.sim.scenario.DiskSpec;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.NetworkSpec;
import dev.seaworthy.sim.scenario.ReplicaSpec;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Simplifies the environment of a scenario: fewer machines and clients, no noise, default settings. */
final class EnvironmentShrinker {
    private static final long CACHE_BYTES = ReplicaSpec.PLAIN.logCacheBytesMax();
    private static final int NO_SNAPSHOTS = ReplicaSpec.PLAIN.snapshotEntries();

    private EnvironmentShrinker() {}

    static List<Scenario> machines(Scenario scenario) {
        Simplification.Forms forms = new Simplification.Forms(scenario);
        for (int node = scenario.nodes(); node >= 1; node--) {
            int removed = node;
            forms.add(draft -> draft.withoutNode(removed));
        }
        forms.add(draft -> draft.machines = Collections.nCopies(scenario.nodes(), MachineSpec.PLAIN));
        for (int i = 0; i < scenario.nodes(); i++) {
            List<MachineSpec> machines = new ArrayList<>(scenario.machines());
            machines.set(i, MachineSpec.PLAIN);
            forms.add(draft -> draft.machines = machines);
        }
        return forms.all();
    }

    static List<Scenario> clients(Scenario scenario) {
        WorkloadSpec spec = scenario.workload();
        int clients = 1;
        long operations = 1;
        for (ClientStep step : scenario.operations()) {
            clients = Math.max(clients, step.client());
            operations = Math.max(operations, step.operation() + 1);
        }
        Simplification.Forms forms = new Simplification.Forms(scenario);
        int needed = clients;
        int numbered = (int) operations;
        forms.add(draft -> draft.workload = workload(spec, needed, numbered, 1, 0, 0));
        forms.add(draft -> draft.workload =
                workload(spec, needed, spec.operationsPerClient(), spec.keys(), spec.anywherePpm(), spec.localPpm()));
        forms.add(draft -> draft.workload =
                workload(spec, spec.clients(), numbered, spec.keys(), spec.anywherePpm(), spec.localPpm()));
        for (int keys = 1; keys < spec.keys(); keys++) {
            int fewer = keys;
            forms.add(draft -> draft.workload = workload(
                    spec, spec.clients(), spec.operationsPerClient(), fewer, spec.anywherePpm(), spec.localPpm()));
        }
        forms.add(draft -> draft.workload =
                workload(spec, spec.clients(), spec.operationsPerClient(), spec.keys(), 0, spec.localPpm()));
        forms.add(draft -> draft.workload =
                workload(spec, spec.clients(), spec.operationsPerClient(), spec.keys(), spec.anywherePpm(), 0));
        return forms.all();
    }

    /** What the store does besides answering clients. */
    static List<Scenario> store(Scenario scenario) {
        WorkloadSpec spec = scenario.workload();
        Simplification.Forms forms = new Simplification.Forms(scenario);
        forms.add(draft -> draft.workload = spec.with(null, null, null));
        forms.add(draft -> draft.workload = spec.with(spec.leasePpm(), null, null));
        forms.add(draft -> draft.workload = spec.with(null, spec.watchers(), null));
        forms.add(draft -> draft.workload = spec.with(null, null, spec.userPpm()));
        forms.add(draft -> draft.workload = spec.with(spec.leasePpm(), spec.watchers(), null));
        forms.add(draft -> draft.workload = spec.with(spec.leasePpm(), spec.watchers(), spec.userPpm(), null));
        for (int watchers = 1; watchers < spec.watcherCount(); watchers++) {
            int fewer = watchers;
            forms.add(draft -> draft.workload = spec.with(spec.leasePpm(), fewer, spec.userPpm()));
        }
        return forms.all();
    }

    private static WorkloadSpec workload(
            WorkloadSpec spec, int clients, int operations, int keys, int anywherePpm, int localPpm) {
        return new WorkloadSpec(
                clients,
                operations,
                keys,
                spec.getPpm(),
                anywherePpm,
                localPpm,
                spec.thinkMeanNanos(),
                spec.retryNanos(),
                spec.giveUpNanos(),
                spec.leasePpm(),
                spec.watchers(),
                spec.userPpm(),
                spec.lockPpm());
    }

    static List<Scenario> network(Scenario scenario) {
        NetworkSpec net = scenario.network();
        long min = net.delayMinNanos();
        long mean = net.delayMeanNanos();
        Simplification.Forms forms = new Simplification.Forms(scenario);
        forms.add(draft -> draft.network = NetworkSpec.PLAIN);
        forms.add(draft -> draft.network = net.withQueueBytesMax(null));
        for (NetworkSpec calmer : List.of(
                new NetworkSpec(min, mean, 0, 0, 0, 0, true),
                new NetworkSpec(min, mean, 0, 0, 0, 0, net.inOrder()),
                new NetworkSpec(min, mean, net.tailPpm(), net.tailNanos(), 0, net.duplicationPpm(), net.inOrder()),
                new NetworkSpec(min, mean, net.tailPpm(), net.tailNanos(), net.lossPpm(), 0, net.inOrder()),
                new NetworkSpec(min, mean, 0, 0, net.lossPpm(), net.duplicationPpm(), net.inOrder()),
                new NetworkSpec(
                        min, mean, net.tailPpm(), net.tailNanos(), net.lossPpm(), net.duplicationPpm(), true))) {
            forms.add(draft -> draft.network = calmer.withQueueBytesMax(net.queueBytesMax()));
        }
        return forms.all();
    }

    static List<Scenario> disks(Scenario scenario) {
        DiskSpec disk = scenario.disk();
        Simplification.Forms forms = new Simplification.Forms(scenario);
        forms.add(draft -> draft.disk = DiskSpec.PLAIN);
        forms.add(draft -> draft.disk = disk.withTimes(disk.syncMinNanos(), 0, 0, 0));
        forms.add(draft -> draft.disk = disk.withTimes(disk.syncMinNanos(), disk.syncMeanNanos(), 0, 0));
        forms.add(draft ->
                draft.disk = disk.withTimes(disk.syncMinNanos(), disk.syncMeanNanos(), disk.readMeanNanos(), 0));
        return forms.all();
    }

    static List<Scenario> replicas(Scenario scenario) {
        ReplicaSpec replica = scenario.replica();
        Simplification.Forms forms = new Simplification.Forms(scenario);
        if (scenario.sessions() != null) {
            forms.add(draft -> draft.sessions = SessionLimits.DEFAULT);
        }
        int entries = replica.snapshotEntries();
        long cache = replica.logCacheBytesMax();
        int drift = replica.leaseDriftPpm();
        Integer slow = replica.slowTurnsPpm();
        Long loaded = replica.loadedBytesMax();
        Long cost = replica.snapshotLogBytesMax();
        InternalLimits internal = replica.internalLimits();
        List<ReplicaSpec> plainer = new ArrayList<>(List.of(
                ReplicaSpec.PLAIN,
                new ReplicaSpec(entries, cache, drift, slow, loaded, cost, null),
                new ReplicaSpec(entries, cache, drift, slow, loaded, null, internal),
                new ReplicaSpec(entries, cache, drift, slow, null, cost, internal),
                new ReplicaSpec(entries, cache, drift, null, loaded, cost, internal),
                new ReplicaSpec(entries, CACHE_BYTES, ReplicaSpec.NO_LEASES, slow, loaded, cost, internal),
                new ReplicaSpec(entries, cache, ReplicaSpec.NO_LEASES, slow, loaded, cost, internal),
                new ReplicaSpec(entries, CACHE_BYTES, drift, slow, loaded, cost, internal),
                new ReplicaSpec(NO_SNAPSHOTS, cache, drift, slow, loaded, null, internal)));
        // If snapshots matter, taking them earlier reduces the number of operations needed.
        for (int sooner = 1; entries < NO_SNAPSHOTS && sooner < entries; sooner *= 2) {
            plainer.add(new ReplicaSpec(sooner, cache, drift, slow, loaded, null, internal));
            if (cost != null) {
                plainer.add(new ReplicaSpec(sooner, cache, drift, slow, loaded, cost, internal));
            }
        }
        forms.add(draft -> draft.replica = replica.withDigestNanos(null));
        plainer.forEach(spec -> forms.add(draft -> draft.replica = spec.withDigestNanos(replica.digestNanos())));
        return forms.all();
    }

    static List<Scenario> limits(Scenario scenario) {
        Limits now = scenario.limits();
        Limits usual = Limits.DEFAULT;
        Simplification.Forms forms = new Simplification.Forms(scenario);
        forms.add(draft -> draft.limits = usual);
        if (now.trailingEntries() != usual.trailingEntries()) {
            forms.add(draft -> draft.limits = now.withTrailingEntries(0));
        }
        forms.add(draft -> draft.limits = limits(now, usual, usual, usual));
        forms.add(draft -> draft.limits = limits(now, usual, now, now));
        forms.add(draft -> draft.limits = limits(now, now, usual, now));
        forms.add(draft -> draft.limits = limits(now, now, now, usual));
        return forms.all();
    }

    private static Limits limits(Limits times, Limits messages, Limits snapshots, Limits stall) {
        return new Limits(
                times.electionTimeoutMinNanos(),
                times.electionTimeoutMaxNanos(),
                times.heartbeatNanos(),
                messages.appendBytesMax(),
                messages.appendEntriesMax(),
                messages.inflightMessagesMax(),
                messages.inflightBytesMax(),
                messages.uncommittedBytesMax(),
                messages.entryBytesMax(),
                snapshots.chunkBytesMax(),
                snapshots.trailingEntries(),
                stall.diskStallNanos());
    }
}
