package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.group.ReplicaMonitor;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.disk.StoredReplica;
import dev.seaworthy.sim.oracle.HealthOracle;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Says what a healed cluster has yet to do. It sends no request, because that would wake the groups. */
record ConvergenceOracle(World world, HostCluster cluster) {
    /**
     * One thing that is not as it should be.
     *
     * @param sink the group that it concerns, or the world
     */
    record Defect(ViolationSink sink, String code, String story) {}

    /** Empty if the cluster is at rest. */
    Optional<Defect> firstDefect() {
        List<GroupGhost> groups = cluster.liveGroups().toList();
        List<SimHost> hosts =
                cluster.hosts.stream().filter(SimHost::isInService).toList();
        return first(groups, ConvergenceOracle::ofGroup)
                .or(() -> first(hosts, this::ofHost))
                .or(() -> first(groups, this::ofRetention))
                .or(() -> first(groups, this::ofBalance))
                .or(() -> first(hosts, this::ofHealth));
    }

    private static <T> Optional<Defect> first(List<T> subjects, Function<T, Defect> check) {
        return subjects.stream().map(check).filter(Objects::nonNull).findFirst();
    }

    private static Defect ofGroup(GroupGhost group) {
        Configuration committed = group.oracles.committedConfiguration();
        if (group.oracles.leader() == 0) {
            return new Defect(group, "NO_LEADER", "no replica leads");
        }
        if (!group.isCatalog() && (group.placement().moving() || !group.isAtTarget())) {
            return new Defect(
                    group, "MOVE_UNFINISHED", "the move to " + group.placement().hosts() + " has not ended");
        }
        for (Member member : committed.members()) {
            if (!group.isSound(member)) {
                return new Defect(
                        group, "REPLICA_MISSING", MemberName.of(member) + " is not running, or is recovering");
            }
            if (group.running(member).appliedIndex() < group.oracles.committedIndex()) {
                return new Defect(
                        group, "REPLICA_BEHIND", MemberName.of(member) + " has not applied all committed entries");
            }
        }
        return null;
    }

    private Defect ofHost(SimHost host) {
        String request = world.outcomes().oldestPendingRequest(host.id);
        if (request != null) {
            return new Defect(world, "NO_OUTCOME", "n" + host.id + " owes the outcome of " + request);
        }
        host.hardware.watchBudget("disk space", host.disk.budget::reservedBytes);
        host.hardware.watchBudget("requests", host.process.host().requests()::heldBytes);
        if (host.hardware.heldBudget().isPresent()) {
            return new Defect(world, "BUDGET_HELD", host.hardware.heldBudget().get());
        }
        List<StoredReplica> replicas = host.disk.registered();
        List<ReplicaId> owners =
                new ArrayList<>(replicas.stream().map(replica -> replica.id).toList());
        owners.addAll(host.applications.owners());
        owners.addAll(host.disk.owners(StoredReplica.LOG));
        owners.addAll(host.disk.owners(StoredReplica.SLOTS));
        owners.removeIf(id -> host.lifeCycle.mayHaveLeftKeys(id)
                && !host.applications.owners().contains(id));
        for (ReplicaId id : owners) {
            GroupGhost group = cluster.groups.get(id.groupId());
            if (group.isDeleted() || !group.oracles.committedConfiguration().contains(id.member())) {
                return new Defect(group, "KEYS_LEFT", "keys of the removed " + MemberName.of(id.member()) + " remain");
            }
        }
        for (String name : host.disk.blobs.names()) {
            if (replicas.stream().noneMatch(replica -> name.startsWith(replica.blobPrefix()))) {
                return new Defect(world, "SNAPSHOT_LEFT", "n" + host.id + " keeps " + name + " of a removed replica");
            }
        }
        return null;
    }

    /** Leaders are even if no single transfer could make them more so. */
    private Defect ofBalance(GroupGhost group) {
        if (group.isCatalog() || !cluster.spec.options().balancesLeaders()) {
            return null;
        }
        int leader = group.oracles.leader();
        for (long node : group.placement().hosts()) {
            if (leadersOn(leader) - leadersOn(node) > 1) {
                String story = "n" + leader + " leads " + leadersOn(leader) + " groups, but n" + node + " only "
                        + leadersOn(node);
                return new Defect(group, "LEADERS_UNEVEN", story);
            }
        }
        return null;
    }

    private long leadersOn(long node) {
        return cluster.groups.values().stream()
                .filter(group -> group.placement() != null && group.oracles.leader() == node)
                .count();
    }

    private Defect ofRetention(GroupGhost group) {
        HostProcess leader = cluster.host(group.oracles.leader()).process;
        LongSummaryStatistics held = leader.replicas.values().stream()
                .mapToLong(ConvergenceOracle::eventBytes)
                .filter(bytes -> bytes > 0)
                .summaryStatistics();
        if (held.getSum() > cluster.eventBytesMax()
                && eventBytes(leader.replicas.get(group.id)) > cluster.eventBytesMax() / held.getCount()) {
            return new Defect(group, "EVENTS_OVER_BUDGET", "it retains more than its share of its host's events");
        }
        boolean exceeds = leader.replicas.get(group.id).state instanceof ApplicationStateMachine application
                && application.sessions().resultBytes() > cluster.answerBytesMax();
        return exceeds
                ? new Defect(group, "ANSWERS_OVER_BUDGET", "its sessions keep more answers than a host may")
                : null;
    }

    private static long eventBytes(ReplicaMonitor replica) {
        return replica.isRunning() && replica.application != null
                ? replica.application.view().events().bytes()
                : 0;
    }

    private Defect ofHealth(SimHost host) {
        boolean isMember = cluster.catalogGroup.oracles.committedConfiguration().contains(host.member());
        return isMember
                ? HealthOracle.trouble(host.process.health())
                        .map(why -> new Defect(world, "NOT_READY", "n" + host.id + " fails its probes: " + why))
                        .orElse(null)
                : null;
    }

    /** How long the rate limit needs for one snapshot to each member that is sent any. Repetitions get no time. */
    long snapshotNanos() {
        long bytes = cluster.groups.values().stream()
                .flatMap(group -> group.snapshotBytes.values().stream())
                .mapToLong(Long::longValue)
                .sum();
        return bytes * 1_000_000_000L / cluster.spec.options().snapshotBytesPerSecond();
    }
}
