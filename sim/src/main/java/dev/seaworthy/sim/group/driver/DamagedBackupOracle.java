package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.group.GroupRecovery;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.sim.availability.DamageOracle;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.Disturbances;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Damages a database of a cluster at rest, and asks its host for a backup. With a quorum, the host must send the caller
 * on to another host. Without one, it must offer its files for salvage. The {@link DamageOracle} checks the repair.
 */
final class DamagedBackupOracle {
    private static final String BACKUP = "Backup";

    /** After so many election timeouts without a quorum, no lease confirms a read. */
    private static final int LEASE_TIMEOUTS = 3;

    private final HostCluster cluster;
    private final World world;

    DamagedBackupOracle(HostCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    /** @param skipped runs instead of {@code checked} if no database may be damaged */
    void check(Runnable checked, Runnable skipped) {
        DrawSequence draws = world.draws(RandomStream.DAMAGE, 0, -1);
        for (GroupGhost group :
                cluster.liveGroups().filter(it -> it.durable != null).toList()) {
            SimHost host = cluster.host(
                    draws.oneOf(group.oracles.committedConfiguration().voters()).nodeId());
            if (group.service.model.damage().injectIntoCheckpoints(host.id)) {
                world.runBlocking(() -> {
                    backUp(group, host, /* stale= */ draws.percent(50));
                    checked.run();
                });
                return;
            }
        }
        skipped.run();
    }

    private void backUp(GroupGhost group, SimHost host, boolean stale) {
        List<SimHost> paused =
                cluster.hosts.stream().filter(it -> stale && !it.equals(host)).toList();
        world.disturbances().begin(Disturbances.ALL);
        paused.forEach(SimHost::pause);
        world.runFor(LEASE_TIMEOUTS * world.timeoutNanos());
        group.onActivity();
        List<GroupReply<BackupCalls.Captured>> replies = new ArrayList<>();
        host.process.execute(thread -> host.process.port.core().backups().capture(group.id, stale, replies::add));
        if (!world.runUntil(TimeBound.ANSWER.nanos(world.scenario()), () -> !replies.isEmpty())) {
            group.report(BACKUP, "NOT_ANSWERED", "a backup of a damaged database gets no answer");
        } else if (!isRight(replies.get(0), stale)) {
            group.report(BACKUP, "DAMAGE_MISHANDLED", "a backup of a damaged database ends with ", replies.get(0));
        } else if (replies.get(0) instanceof GroupReply.Done<BackupCalls.Captured> done) {
            host.process.execute(thread -> done.value().release().run());
        }
        paused.forEach(SimHost::resume);
        world.disturbances().end(Disturbances.ALL);
    }

    private static boolean isRight(GroupReply<BackupCalls.Captured> reply, boolean stale) {
        if (reply instanceof GroupReply.Done<BackupCalls.Captured> done) {
            return stale
                    && done.value().origin().source() == GroupRecovery.Source.FILES
                    && done.value().content().equals(GroupBackup.Content.NONE);
        }
        return !stale
                && reply instanceof GroupReply.Failed<BackupCalls.Captured> failed
                && failed.failure() == GroupReply.Failure.UNAVAILABLE;
    }
}
