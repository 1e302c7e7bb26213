package dev.seaworthy.service.group;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.Renumbering;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.etcd.groups.RestoreGroupRequest;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.group.HostCalls.Start;
import dev.seaworthy.storage.concurrent.DaemonThreads;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads one uploaded backup at a time, on a thread of its own, and hands the result to the core. Thread-safe. */
public final class GroupRestorer {
    private static final Logger LOG = LoggerFactory.getLogger(GroupRestorer.class);
    private static final long CLOSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final HostCalls calls;
    private final HostBackups files;
    private final SpaceBudget space;
    private final LongFunction<? extends StateMachine> inMemory;
    private final DurableGroups durable;

    /** Null unless a restore is under way. */
    private BackupUpload current;

    private Thread thread;
    private boolean closed;

    /** Exactly one of the last two arguments is null. */
    public GroupRestorer(
            HostCalls calls,
            HostBackups files,
            SpaceBudget space,
            LongFunction<? extends StateMachine> inMemory,
            DurableGroups durable) {
        this.calls = calls;
        this.files = files;
        this.space = space;
        this.inMemory = inMemory;
        this.durable = durable;
    }

    synchronized void start(BackupUpload upload, Consumer<GroupReply<Void>> done) {
        if (closed || current != null) {
            done.accept(new GroupReply.Failed<>(
                    GroupReply.Failure.OVERLOADED, "this host is stopping, or restoring another backup: retry later"));
            return;
        }
        current = upload;
        thread = DaemonThreads.daemon("seaworthy-restore-" + calls.nodeId(), () -> done.accept(run(upload)));
        thread.start();
    }

    private GroupReply<Void> run(BackupUpload upload) {
        try {
            RestoreGroupRequest request = upload.nextMessage().orElseThrow(() -> new IOException("it is empty"));
            return restore(
                    new BackupCalls.Target(request.getGroup(), request.getHostsList(), request.getReplacedVersion()),
                    request.getAcceptDamagedDatabase(),
                    upload);
        } catch (IOException e) {
            return refused(e.getMessage());
        } catch (RuntimeException | Error e) {
            LOG.warn("host {} cannot load a backup", calls.nodeId(), e);
            return refused("the state machine has failed with " + e);
        } finally {
            if (durable != null) {
                durable.deleteLoadedBackup();
            }
            synchronized (this) {
                current = null;
            }
        }
    }

    private GroupReply<Void> restore(BackupCalls.Target target, boolean acceptsDamagedDatabase, BackupUpload upload)
            throws IOException {
        long groupId = target.groupId();
        if (groupId <= GroupCatalog.GROUP_ID) {
            return refused("a group id is at least 1, not " + groupId);
        }
        BackupLoader loader = new BackupLoader(
                ApplicationLimits.DEFAULT,
                Renumbering.at(System.currentTimeMillis()).wallClockMicros(),
                acceptsDamagedDatabase);
        HostBackups.Loader load = backup -> durable == null
                ? files.loadInMemory(loader, backup, newStateMachine(groupId))
                : durable.loadBackup(groupId, loader, backup);
        return files.restore(
                target, upload, load, image -> install(target, image, durable == null ? upload.bytes() : 0));
    }

    private GroupReply<Void> install(BackupCalls.Target target, ReplicaImage image, long snapshotBytes) {
        Optional<SpaceBudget.Reservation> reserved =
                space.tryReserve(snapshotBytes, () -> 0, space.transferFloorBytes());
        if (reserved.isEmpty()) {
            return refused("the disk of host " + calls.nodeId() + " has no space for it");
        }
        Start<Void> restore = (core, done) -> core.backups().restore(target, image, done);
        GroupReply<Void> reply = calls.submit(GroupCatalog.GROUP_ID, restore).join();
        reserved.get().release();
        if (reply instanceof GroupReply.Done) {
            LOG.warn("host {} has restored group {} from a backup", calls.nodeId(), target.groupId());
        }
        return reply;
    }

    /** The factory is called on the host's thread, as for a replica. */
    private StateMachine newStateMachine(long groupId) throws IOException {
        Start<StateMachine> create = (core, done) -> done.accept(callFactory(groupId));
        GroupReply<StateMachine> reply =
                calls.submit(GroupCatalog.GROUP_ID, create).join();
        if (reply instanceof GroupReply.Failed<StateMachine> failed) {
            throw new IOException(failed.message());
        }
        return ((GroupReply.Done<StateMachine>) reply).value();
    }

    private GroupReply<StateMachine> callFactory(long groupId) {
        try {
            return new GroupReply.Done<>(Objects.requireNonNull(inMemory.apply(groupId)));
        } catch (Exception | LinkageError | AssertionError e) {
            return GroupReply.refused("the factory of state machines has failed with " + e);
        }
    }

    private static GroupReply<Void> refused(String why) {
        return GroupReply.refused("nothing was changed, because the backup cannot be loaded: " + why);
    }

    /** Ends an upload, and waits for its thread, which writes into the data directory. May be repeated. */
    public void close() {
        Thread running;
        synchronized (this) {
            closed = true;
            if (current == null) {
                return;
            }
            current.abort();
            running = thread;
        }

        DaemonThreads.join(running, () -> CLOSE_NANOS);
    }
}
