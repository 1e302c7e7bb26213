package dev.seaworthy.sim.group.driver;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.RecoveryFence;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.group.ReplicaPosition;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.server.recovery.GroupBackup;
import dev.seaworthy.server.recovery.Survivors;
import dev.seaworthy.server.repair.BackupFiles;
import dev.seaworthy.server.repair.CatalogRecover;
import dev.seaworthy.server.repair.GroupRecover;
import dev.seaworthy.server.repair.GroupRestore;
import dev.seaworthy.server.repair.GroupSave;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.server.repair.HostCallException;
import dev.seaworthy.server.repair.HostConnection;
import dev.seaworthy.server.repair.HostEndpoints;
import dev.seaworthy.server.repair.HostFiles;
import dev.seaworthy.server.repair.Operator;
import dev.seaworthy.server.repair.ServiceCommands;
import dev.seaworthy.sim.durable.FileImage;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.group.SimHost;
import dev.seaworthy.sim.group.served.DirectConnection;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.remedy.RefusalException;
import dev.seaworthy.storage.remedy.Remedy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs the procedures of {@code snapshot} and {@code recover} on simulated hosts, with their files in a temporary
 * folder. Its methods {@linkplain World#runBlocking block}, and only trace a failure: the caller repeats them.
 */
final class RecoveryOperator implements Operator, AutoCloseable {
    private static final long CATALOG = GroupCatalog.GROUP_ID;
    private static final String ALL = "all-groups";
    private static final int PATIENCE_TIMEOUTS = 2;
    private static final int CALL_TIMEOUTS = 30;

    private final HostCluster cluster;
    private final World world;
    private final Disaster disaster;
    private final List<SimHost> hosts;
    private final Path folder = Workspace.createRoot();

    /** The groups of which the last recovery has found no data. */
    final List<Long> lost = new ArrayList<>();

    private boolean acceptsDamage;
    private int warnings;

    /** What a disaster checks or disturbs when a call arrives. */
    interface Disaster {
        ReplicaImage load(long groupId, byte[] backup) throws IOException;

        default void beforeCall() {}

        void onFencing();

        /** A recovery of the catalog has ended or was interrupted. Its host is down, and had a log up to this entry. */
        void onCatalogChanged(SimHost host, EntryId last);

        Optional<GroupReply<Void>> restore(SimHost host, BackupCalls.Target target, ReplicaImage image);
    }

    interface BackupListener {
        void onSaved(byte[] backup) throws IOException;
    }

    private interface Command {
        void run(HostEndpoints endpoints) throws IOException;
    }

    /** @param hosts a view of those that are not lost */
    RecoveryOperator(HostCluster cluster, List<SimHost> hosts, Disaster disaster) {
        this.disaster = disaster;
        this.cluster = cluster;
        this.hosts = hosts;
        world = cluster.world;
    }

    /** The newest placement that any host knows; empty if none knows the group. */
    Optional<GroupPlacement> placement(long groupId) {
        return hosts.stream()
                .map(it -> it.process.host().status(groupId).placement())
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(GroupPlacement::version));
    }

    Survivors survivors(long groupId) {
        Survivors all = new Survivors(hosts.stream()
                .flatMap(it -> it.process.host().recovery().position(groupId).stream())
                .toList());
        return placement(groupId).map(all::among).orElse(all);
    }

    /** Passes the backup on, unless it has failed. */
    void save(long groupId, BackupListener saved) {
        run("saves group " + groupId, endpoints -> {
            new GroupSave(Optional.of(groupId), /* allowStale= */ false, this).fromHosts(endpoints, backupOf(groupId));
            saved.onSaved(Files.readAllBytes(backupOf(groupId)));
        });
    }

    /** Returns the backups of all groups in order, or none unless the command has marked them as consistent. */
    List<byte[]> saveAll() {
        List<byte[]> backups = new ArrayList<>();
        Path all = folder.resolve(ALL);
        run("saves all groups", endpoints -> {
            new GroupSave(Optional.empty(), /* allowStale= */ false, this).fromHosts(endpoints, all);
            for (BackupFiles.Item item : BackupFiles.isMarkedConsistent(all)
                    ? BackupFiles.verify(all, this).backups()
                    : List.<BackupFiles.Item>of()) {
                if (item.head().groupId() != CATALOG) {
                    backups.add(Files.readAllBytes(item.file()));
                }
            }
        });
        return backups;
    }

    /** Restores those backups in place. Returns whether the command has succeeded without a warning. */
    boolean restoreAll(List<Long> nodeIds, List<Long> lostIds) {
        warnings = 0;
        GroupRestore restore = new GroupRestore(null, nodeIds, /* replace= */ true);
        run(
                "restores all groups",
                endpoints -> restore.run(BackupFiles.verify(folder.resolve(ALL), this), endpoints, this));
        return warnings == 0;
    }

    private Path backupOf(long groupId) {
        return folder.resolve("backup-" + groupId);
    }

    void restore(long groupId, List<Long> nodeIds, List<Long> lostIds) {
        GroupRestore restore = new GroupRestore(null, nodeIds, /* replace= */ true);
        run(
                "restores group " + groupId,
                endpoints -> restore.run(BackupFiles.verify(backupOf(groupId), this), endpoints, this));
    }

    void recover(Optional<Long> group, List<Long> nodeIds, List<Long> lostIds) {
        lost.clear();
        GroupRecover command = new GroupRecover(this, folder, nodeIds, lostIds);
        if (run("recovers the groups", endpoints -> command.run(group, endpoints)) != Remedy.Accept.DAMAGE) {
            return;
        }
        // Only a survivor that has halted for an injected divergence needs that. The oracles still judge what is lost.
        for (GroupGhost ghost : cluster.liveGroups().toList()) {
            if (ghost.service.model.divergences().hasHaltedReplica() && ghost.id == group.orElse(ghost.id)) {
                acceptsDamage = true;
                run("accepts damage in group " + ghost.id, endpoints -> command.run(Optional.of(ghost.id), endpoints));
                acceptsDamage = false;
            }
        }
    }

    /** @param writesMax after how many writes the power fails; -1 for never */
    void recoverCatalog(SimHost host, List<Long> lostIds, int writesMax) {
        host.process.stop();
        StoppedDisk disk = new StoppedDisk(host, writesMax);
        Remedy remedy = run("recovers the catalog of n" + host.id, new CatalogRecover(this, disk, lostIds)::run);
        host.crash();
        if (disk.last != null) {
            disaster.onCatalogChanged(host, disk.last);
        }
        host.start();
        if (remedy instanceof Remedy.RecoverCatalog other) {
            recoverCatalog(cluster.host(other.nodeId()), lostIds, writesMax);
        }
    }

    /** Returns the remedy of a refusal, or null. */
    private Remedy run(String what, Command command) {
        trace(what);
        List<HostConnection> connections = hosts.stream()
                .<HostConnection>map(it -> new DirectConnection(new Endpoint(it)))
                .toList();
        try {
            command.run(new HostEndpoints(
                    connections,
                    PATIENCE_TIMEOUTS * world.timeoutNanos(),
                    world::now,
                    nanos -> world.runFor(Math.min(nanos, world.timeoutNanos())),
                    cluster.workload == null ? ServiceCommands.NONE : cluster.workload.commands()));
            return null;
        } catch (IOException | StoreException | HostCallException e) {
            onWarning(e.getMessage());
            return e instanceof RefusalException refusal ? refusal.remedy() : null;
        }
    }

    private void trace(String what) {
        cluster.trace(
                0,
                HostCluster.NO_GROUP,
                () -> "the operator "
                        + what.replace(folder + folder.getFileSystem().getSeparator(), ""));
    }

    @Override
    public boolean hasConfirmed() {
        return true;
    }

    @Override
    public boolean accepts(Remedy.Accept loss) {
        return loss == Remedy.Accept.DAMAGE && acceptsDamage;
    }

    @Override
    public void onWarning(String warning) {
        warnings++;
        trace("reads: " + warning);
    }

    @Override
    public void onResult(Operator.Result result) {
        trace("reads: " + result.describe());
        if (result.outcome().equals("lost")) {
            lost.add(result.groupId());
        }
    }

    @Override
    public void close() {
        FileImage.delete(folder);
    }

    /** See {@link DirectConnection.Host#await}. */
    <T> Optional<T> await(SimHost host, BiConsumer<BackupCalls, Consumer<T>> call) {
        disaster.beforeCall();
        HostProcess process = host.process;
        if (process == null) {
            return Optional.empty();
        }
        List<T> replies = new ArrayList<>();
        process.execute(thread -> call.accept(process.port.core().backups(), replies::add));
        world.runUntil(CALL_TIMEOUTS * world.timeoutNanos(), () -> !replies.isEmpty() || !process.equals(host.process));
        return replies.stream().findFirst();
    }

    private final class Endpoint implements DirectConnection.Host {
        private final SimHost host;

        Endpoint(SimHost host) {
            this.host = host;
        }

        @Override
        public long clusterId() {
            return 1;
        }

        @Override
        public GroupHost running() {
            return host.isUp() ? host.process.host() : null;
        }

        @Override
        public HostBackups files() {
            return new HostBackups(folder, host.disk.budget);
        }

        @Override
        public <T> Optional<T> await(BiConsumer<BackupCalls, Consumer<T>> call) {
            return RecoveryOperator.this.await(host, call);
        }

        @Override
        public ReplicaImage load(long groupId, boolean acceptsDamagedDatabase, InputStream backup) throws IOException {
            return disaster.load(groupId, backup.readAllBytes());
        }

        @Override
        public void onFencing(long groupId, RecoveryFence fence) {
            cluster.catalog.onFencing(host.id, groupId, fence.version());
            disaster.onFencing();
        }

        @Override
        public Optional<GroupReply<Void>> restore(BackupCalls.Target target, ReplicaImage image) {
            return disaster.restore(host, target, image);
        }
    }

    private final class StoppedDisk implements HostFiles {
        private final SimHost host;
        private final int writesMax;

        /** The end of the catalog's log before a change; null until one begins. */
        private EntryId last;

        StoppedDisk(SimHost host, int writesMax) {
            this.host = host;
            this.writesMax = writesMax;
        }

        private <T> T open(Function<StoppedHost, T> tool) {
            try {
                return host.disk.openStopped(cluster.spec, tool);
            } finally {
                host.disk.volume.close();
            }
        }

        @Override
        public Path data() {
            return folder;
        }

        @Override
        public HostFiles.Catalog catalog() {
            return open(files -> HostFiles.Catalog.of(1, files));
        }

        @Override
        public <T> T read(HostFiles.Reader<T> reader) throws IOException {
            return reader.read((groupId, out) -> {
                out.write(this.<byte[]>open(this::backUpCatalog));
                return true;
            });
        }

        private byte[] backUpCatalog(StoppedHost files) {
            ReplicaPosition own = files.position(CATALOG);
            GroupBackup.Content content =
                    new GroupBackup.Content(files.state(CATALOG), files.stateIndex(CATALOG), Optional.empty());
            return Encodable.toBytes(out -> GroupBackup.of(1, CATALOG, own, own.last(), /* stale= */ true)
                    .write(content, null, first -> files.readLog(CATALOG, first), out));
        }

        @Override
        public void change(Consumer<StoppedHost> change) {
            host.disk.volume.failAfter(writesMax);
            open(files -> {
                last = files.position(CATALOG).last();
                change.accept(files);
                return files;
            });
        }
    }
}
