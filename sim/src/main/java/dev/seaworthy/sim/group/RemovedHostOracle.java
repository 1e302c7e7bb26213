package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostRemoval;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.storage.AmnesiaException;
import java.util.List;
import java.util.function.LongConsumer;

/** Checks that a removed host, when it is started again, stops its old replicas and causes no election. */
final class RemovedHostOracle {
    private static final String REMOVED_HOST = "RemovedHost";

    /** No other process of a machine has this number. */
    private static final int PROCESS_NUMBER = 1_000_000;

    private static final int TIMEOUTS = 3;

    private RemovedHostOracle() {}

    /** The host has stopped, because it regards itself as removed. */
    static void onStopped(GroupWorld world, SimHost machine) {
        if (world.groups
                .firstEntry()
                .getValue()
                .oracles
                .committedConfiguration()
                .contains(machine.member())) {
            world.report(REMOVED_HOST, "MEMBER_STOPS", Sentence.node(machine.id), " stops, although it is a member");
        }
    }

    /**
     * Starts each removed host for a while. The cluster must be at rest.
     *
     * @param runUntil advances the run to a time
     */
    static void check(GroupWorld world, LongConsumer runUntil) {
        for (SimHost machine : world.hosts) {
            if (machine.hasRun() && !machine.isInService() && world.violation() == null && start(world, machine)) {
                long elections = electionsOfLiveGroups(world);
                runUntil.accept(world.now() + TIMEOUTS * world.timeoutNanos);
                GroupHost host = machine.process == null ? null : machine.process.host();
                if (host != null && host.status().groups() > 0) {
                    world.report(REMOVED_HOST, "STILL_RUNS", Sentence.node(machine.id), " runs its old replicas");
                } else if (electionsOfLiveGroups(world) != elections) {
                    world.report(REMOVED_HOST, "ELECTION", Sentence.node(machine.id), " has caused an election");
                }
            }
        }
    }

    private static boolean start(GroupWorld world, SimHost machine) {
        HostProcess process = new HostProcess(world, machine, PROCESS_NUMBER);
        try {
            process.open();
        } catch (AmnesiaException damaged) {
            machine.disk.close();
            return false;
        }
        machine.trace("starts, although it was removed");
        // Its bundles wake the leaders of the groups that it once had.
        world.disturbances.occur();
        machine.process = process;
        process.start();
        return true;
    }

    /** The only replica of a deleted group may elect itself at once. */
    private static long electionsOfLiveGroups(GroupWorld world) {
        return world.groups.values().stream()
                .filter(group -> !group.isDeleted())
                .mapToLong(group -> group.oracles.elections())
                .sum();
    }

    /** The catalog's leader must refuse to remove a stopped host on which the majority of a group depends. */
    static void checkRemovalRule(GroupWorld world) {
        int leader = world.groups.get(GroupCatalog.GROUP_ID).oracles.leader();
        HostProcess judge = leader == 0 ? null : world.host(leader).process;
        for (SimHost host : world.hosts) {
            if (judge == null || host.process != null) {
                continue;
            }
            for (GroupGhost group : world.groups.values()) {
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
