package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.HostRemoval;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.AmnesiaException;
import java.util.List;
import java.util.function.LongSupplier;

/** Checks that a removed host, when it is started again, stops its old replicas and causes no election. */
public record RemovedHostOracle(World world, HostCluster cluster) {
    private static final String REMOVED_HOST = "RemovedHost";

    /** No other process of a machine has this number. */
    private static final int PROCESS_NUMBER = 1_000_000;

    /** The host has stopped, because it regards itself as removed. */
    void onStopped(SimHost machine) {
        if (cluster.catalogGroup.oracles.committedConfiguration().contains(machine.member())) {
            world.report(REMOVED_HOST, "MEMBER_STOPS", Sentence.node(machine.id), " stops, although it is a member");
        }
    }

    /** Starts each removed host from this node on, one after the other. The cluster must be at rest. */
    public void check(int node, Runnable done) {
        if (node > cluster.hosts.size()) {
            done.run();
            return;
        }
        SimHost machine = cluster.host(node);
        if (!machine.hasRun() || machine.isInService() || !start(machine)) {
            check(node + 1, done);
            return;
        }
        long elections = unexplainedElections();
        // A fault of another host, or its restart by the operator, is a cause of elections, too.
        LongSupplier others =
                () -> world.disturbances().count() - world.disturbances().count(node);
        long othersBefore = others.getAsLong();
        world.checkAfter(TimeBound.RETRIES.nanos(world.scenario()), () -> {
            if (machine.process != null && machine.process.host().status().groups() > 0) {
                world.report(REMOVED_HOST, "STILL_RUNS", Sentence.node(node), " runs its old replicas");
            } else if (unexplainedElections() > elections && others.getAsLong() == othersBefore) {
                world.report(REMOVED_HOST, "ELECTION", Sentence.node(node), " has caused an election");
            } else {
                check(node + 1, done);
            }
        });
    }

    private boolean start(SimHost machine) {
        HostProcess process = new HostProcess(cluster, machine, PROCESS_NUMBER);
        try {
            process.open();
        } catch (AmnesiaException damaged) {
            world.machine(machine.id).endProcess();
            return false;
        }
        machine.trace("starts, although it was removed");
        // Its bundles wake the leaders of the groups that it once had.
        world.disturbances().occur(Disturbances.ALL);
        machine.process = process;
        process.start();
        return true;
    }

    /** The only replica of a deleted group may elect itself at once, and hosts may still balance their leaders. */
    private long unexplainedElections() {
        long ofLiveGroups = cluster.liveGroups()
                .mapToLong(group -> group.oracles.elections())
                .sum();
        return ofLiveGroups - cluster.balancingTransfers;
    }

    /** The catalog's leader must refuse to remove a stopped host on which the majority of a group depends. */
    public void checkRemovalRule() {
        int leader = cluster.catalogGroup.oracles.leader();
        HostProcess judge = leader == 0 ? null : cluster.host(leader).process;
        for (SimHost host : cluster.hosts) {
            if (judge == null || host.process != null) {
                continue;
            }
            for (GroupGhost group : cluster.groups.values()) {
                if (needs(group, host)
                        && group.placement()
                                .equals(judge.host().status(group.id).placement())
                        && !HostRemoval.groupsThatNeed(judge.host(), host.member())
                                .contains(group.id)) {
                    group.report(
                            "LifeCycle",
                            "NEEDED_HOST_REMOVABLE",
                            Sentence.node(leader),
                            " would remove ",
                            Sentence.node(host.id),
                            ", without which no majority is left");
                }
            }
        }
    }

    private static boolean needs(GroupGhost group, SimHost host) {
        GroupPlacement.Assignment replica =
                group.placement() == null ? null : group.placement().replicaOn(host.member());
        List<Member> voters = group.oracles.committedConfiguration().voters();
        return replica != null && voters.contains(replica.member()) && voters.size() <= 2;
    }
}
