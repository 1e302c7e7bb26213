package dev.seaworthy.sim.scenario;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.kernel.RecordDraft;
import java.util.List;
import java.util.TreeSet;

/**
 * Everything that determines a run, as data: the same scenario gives the same run on every machine.
 *
 * @param format the version of this format, {@link #FORMAT}
 * @param seed keys every draw of the run
 * @param profile the part of the portfolio from which the scenario was drawn; informative only
 * @param nodes the number of machines
 * @param voters how many of them, counted from the first, are the initial voters; the others are spares
 * @param limits bounds and timeouts of the engine
 * @param replica the setup of every replica, apart from the limits
 * @param network the network without faults
 * @param disk the disks without faults
 * @param machines each machine, in order of node id from 1
 * @param sessions bounds of the session table; null if the clients use no sessions
 * @param workload what clients do
 * @param actions what the cluster's operator does
 * @param faults what goes wrong
 * @param healNanos when every fault ends, in virtual nanoseconds; from then on the cluster must recover and come to
 *     rest
 * @param operations the operations of clients before the heal, one by one; null if clients run their whole workload,
 *     pausing for a drawn time between operations. After the heal, clients read every key in either case
 * @param expect how the run is expected to fail; null for no expectation. A run of members that is expected to do harm
 *     is not ended by the oracles that judge causes
 * @param server the server that every process runs around its replica, and through which clients reach the store; then
 *     {@code sessions} does not apply. For a user's state machine, only its limits apply, and {@code sessions} does.
 *     Null if clients drive the replicas directly; see {@link #effectiveServer}
 * @param transferAtRest true if the operator's last transfer of leadership waits until the healed cluster has come to
 *     rest; null or false if it follows the heal at once, and may then hide a stall under the old leader
 * @param durable true if the store runs as a durable state machine, in files; null or false if it is in memory
 * @param hosts null if each process has one replica. Otherwise each is a host of many groups, {@code voters} of them
 *     form the cluster, and its steps replace {@code workload}, {@code actions} and {@code operations}
 */
public record Scenario(
        int format,
        long seed,
        String profile,
        int nodes,
        int voters,
        Limits limits,
        ReplicaSpec replica,
        NetworkSpec network,
        DiskSpec disk,
        List<MachineSpec> machines,
        SessionLimits sessions,
        WorkloadSpec workload,
        List<MembershipAction> actions,
        List<Fault> faults,
        long healNanos,
        List<ClientStep> operations,
        FailureSignature expect,
        ServerSpec server,
        Boolean transferAtRest,
        Boolean durable,
        HostSpec hosts) {
    /** The format that this code writes, and the newest one that it reads. */
    public static final int FORMAT = 3;

    private static final long HEAL_MAX_NANOS = 3_600_000_000_000L;

    public Scenario {
        if (format != FORMAT) {
            throw new IllegalArgumentException("scenario of format " + format + ", this code knows " + FORMAT);
        }
        if (nodes < 1 || nodes > 9) {
            throw new IllegalArgumentException("a scenario has 1 to 9 nodes, not " + nodes);
        }
        if (voters < 1 || voters > nodes) {
            throw new IllegalArgumentException("of " + nodes + " nodes " + voters + " cannot vote");
        }
        if (machines.size() != nodes) {
            throw new IllegalArgumentException(
                    "a scenario of " + nodes + " nodes needs as many machines, not " + machines.size());
        }
        if (healNanos < 1 || healNanos > HEAL_MAX_NANOS) {
            throw new IllegalArgumentException(
                    "healNanos lies between 1 and " + HEAL_MAX_NANOS + ", an hour, not at " + healNanos);
        }
        if (Boolean.TRUE.equals(durable) && (server != null || workload.hasLeases() || workload.watcherCount() > 0)) {
            throw new IllegalArgumentException("a durable store has no server, leases or watchers: remove them");
        }
        if (hosts != null) {
            hosts.check(nodes, network, disk, faults);
            var _ = hosts.options(limits, replica);
            if (replica.hasLeases() || machines.stream().anyMatch(it -> it.electionPriority() != 0)) {
                throw new IllegalArgumentException("hosts have no leases or priorities: remove them");
            }
            if (voters < 3 || server != null || !actions.isEmpty()) {
                throw new IllegalArgumentException(
                        "hosts need three voters, and have steps in place of server and actions");
            }
        } else if (faults.stream().anyMatch(fault -> fault.group() != null)) {
            throw new IllegalArgumentException("a fault has a group only if the scenario has hosts");
        }
        machines = List.copyOf(machines);
        actions = List.copyOf(actions);
        faults = List.copyOf(faults);
        TreeSet<Integer> ids = new TreeSet<>();
        for (Fault fault : faults) {
            check(fault, nodes);
            if (!ids.add(fault.id())) {
                throw new IllegalArgumentException("two faults have the id " + fault.id());
            }
        }
        TreeSet<Integer> actionIds = new TreeSet<>();
        for (MembershipAction action : actions) {
            if (isElsewhere(action.node(), action.trigger(), nodes)) {
                throw new IllegalArgumentException(
                        "action " + action.id() + " speaks of a node that " + nodes + " nodes do not have");
            }
            if (!actionIds.add(action.id())) {
                throw new IllegalArgumentException("two actions have the id " + action.id());
            }
        }
        if (operations != null) {
            operations = List.copyOf(operations);
            check(operations, workload);
        }
    }

    /**
     * The unit of the time bounds on progress, in nanoseconds. It is the longest election timeout, unless the disks or
     * the network are too slow for that timeout even without faults; then it is eight times a sync and a round trip.
     */
    public long progressUnitNanos() {
        long roundNanos =
                disk.syncMinNanos() + disk.syncMeanNanos() + 2 * (network.delayMinNanos() + network.delayMeanNanos());
        return roundNanos <= limits.electionTimeoutMinNanos() / 2
                ? limits.electionTimeoutMaxNanos()
                : Math.max(limits.electionTimeoutMaxNanos(), 8 * roundNanos);
    }

    /** How many operations of clients, or steps of hosts, there are before the heal. */
    public long operationCount() {
        if (hosts != null) {
            return hosts.steps().size();
        }
        return operations == null ? (long) workload.clients() * workload.operationsPerClient() : operations.size();
    }

    /**
     * The server of a run of the key-value store. Leases and watchers need one, so a scenario that has them but names
     * none gets a {@linkplain ServerSpec#plain plain} one. Otherwise null.
     */
    public ServerSpec effectiveServer() {
        boolean needed = workload.hasLeases() || workload.watcherCount() > 0;
        return server == null && needed ? ServerSpec.plain(progressUnitNanos()) : server;
    }

    /** This scenario with another workload and server, and the faults and actions that are aimed at it. */
    Scenario served(WorkloadSpec calls, ServerSpec by, int entryBytesMax, String name, FaultPlan plan) {
        return new RecordDraft<>(this)
                .set("profile", name)
                .set("limits.entryBytesMax", entryBytesMax)
                .set("workload", calls)
                .set("actions", plan.actions())
                .set("faults", plan.faults())
                .set("server", by)
                .build();
    }

    /** This scenario with another expected failure; null for none. */
    public Scenario expecting(FailureSignature failure) {
        return new RecordDraft<>(this).set("expect", failure).build();
    }

    /** This scenario with exactly these client operations before the heal; null for the whole workload. */
    public Scenario doing(List<ClientStep> steps) {
        return new RecordDraft<>(this).set("operations", steps).build();
    }

    private static void check(List<ClientStep> operations, WorkloadSpec workload) {
        long[] next = new long[workload.clients() + 1];
        for (ClientStep step : operations) {
            if (step.client() > workload.clients() || step.operation() >= workload.operationsPerClient()) {
                throw new IllegalArgumentException("operation " + step.operation() + " of client " + step.client()
                        + " is not one of " + workload.clients() + " clients with " + workload.operationsPerClient()
                        + " operations each");
            }
            if (step.operation() < next[step.client()]) {
                throw new IllegalArgumentException("the operations of client " + step.client()
                        + " stand in order of their numbers, each once, but " + step.operation() + " comes late");
            }
            next[step.client()] = step.operation() + 1;
        }
    }

    private static void check(Fault fault, int nodes) {
        if (isElsewhere(fault.node(), fault.trigger(), nodes)) {
            throw new IllegalArgumentException(
                    "fault " + fault.id() + " speaks of a node that " + nodes + " nodes do not have");
        }
        if (fault.trigger() == null
                && fault.node() == 0
                && fault.group() == null
                && fault.shape() != null
                && fault.shape().isAboutANode()) {
            throw new IllegalArgumentException(
                    "fault " + fault.id() + ": the shape " + fault.shape() + " needs a node");
        }
    }

    private static boolean isElsewhere(long node, Trigger trigger, int nodes) {
        return node > nodes || trigger != null && trigger.node() > nodes;
    }
}
