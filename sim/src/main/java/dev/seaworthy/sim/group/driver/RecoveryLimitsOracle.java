package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.thread.StorageLimits;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Makes the calls of a {@link GroupDisaster} that are invalid or exceed a host's limits, and checks that they are
 * refused.
 */
record RecoveryLimitsOracle(World world) {
    private static final int BACKUPS_MAX = 4;
    private static final long NO_HOST = 1_000_000;

    /** How often an idle host measures its space. */
    private static final long IDLE_CHECK_NANOS = 1_000_000_000;

    /** Asks for one backup too many, and releases them when all calls have ended. */
    void exceedBackups(SimHost host, long groupId) {
        BackupCalls calls = host.process.port.core().backups();
        List<GroupReply<BackupCalls.Captured>> replies = new ArrayList<>();
        for (int i = 0; i <= BACKUPS_MAX; i++) {
            host.process.execute(thread -> calls.capture(
                    groupId,
                    /* allowStale= */ true,
                    reply -> {
                        replies.add(reply);
                        if (replies.size() > BACKUPS_MAX) {
                            release(host, replies);
                        }
                    }));
        }
    }

    private void release(SimHost host, List<GroupReply<BackupCalls.Captured>> replies) {
        if (replies.stream().allMatch(GroupReply.Done.class::isInstance)) {
            report(host, " holds more backups than its limit");
        }
        for (GroupReply<BackupCalls.Captured> reply : replies) {
            if (reply instanceof GroupReply.Done<BackupCalls.Captured> done) {
                done.value().release().run();
            }
        }
    }

    /** Sends restores that no host may execute, one after the other. */
    void restoreInvalid(SimHost host, GroupPlacement placement, List<Long> all, ReplicaImage image) {
        List<Long> self = List.of((long) host.id);
        restoreEach(
                host,
                List.of(
                                new BackupCalls.Target(GroupCatalog.GROUP_ID, self, 0),
                                new BackupCalls.Target(
                                        placement.groupId(), List.of(self.get(0), NO_HOST), placement.version()),
                                new BackupCalls.Target(placement.groupId(), self, placement.version() - 1))
                        .iterator(),
                image);
    }

    private void restoreEach(SimHost host, Iterator<BackupCalls.Target> targets, ReplicaImage image) {
        if (targets.hasNext() && host.isUp()) {
            BackupCalls.Target target = targets.next();
            BackupCalls calls = host.process.port.core().backups();
            host.process.execute(thread -> calls.restore(target, image, reply -> {
                if (reply instanceof GroupReply.Done) {
                    report(host, " executes the invalid restore " + target);
                }
                restoreEach(host, targets, image);
            }));
        }
    }

    /** Repeats a restore that is under way. Called on the host's thread. */
    void repeatRestore(SimHost host, BackupCalls.Target target, ReplicaImage image) {
        host.process.port.core().backups().restore(target, image, reply -> {
            if (!(reply instanceof GroupReply.Failed<Void> failed
                    && failed.failure() == GroupReply.Failure.OVERLOADED)) {
                report(host, " begins a restore while another one is under way");
            }
        });
    }

    /** Fills a disk, sends a restore when its host must have noticed that, and frees the disk again. Blocks. */
    void restoreOnFullDisk(SimHost host, Supplier<Optional<GroupReply<Void>>> restore) {
        host.disk.volume.setUsableBytes(StorageLimits.DEFAULT.fullBytes() - 1);
        world.runFor(IDLE_CHECK_NANOS + world.timeoutNanos());
        if (!(restore.get().orElse(null) instanceof GroupReply.Failed<Void> failed && failed.notExecuted())) {
            report(host, " begins a restore although its disk is full");
        }
        host.disk.volume.setUsableBytes(Long.MAX_VALUE);
    }

    private void report(SimHost host, String what) {
        world.report(DisasterOracle.DISASTER, "LIMIT_NOT_ENFORCED", Sentence.node(host.id), what);
    }
}
