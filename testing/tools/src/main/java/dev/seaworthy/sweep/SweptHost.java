package dev.seaworthy.sweep;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.evaluation.EvaluationLimits;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.HostObserver;
import dev.seaworthy.engine.group.HostOptions;
import dev.seaworthy.engine.group.HostPorts;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.machine.CommandHandler;
import dev.seaworthy.server.group.BackupCalls;
import dev.seaworthy.server.group.GroupServerCore;
import dev.seaworthy.server.group.RequestObserver;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.server.port.ServerObserver;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.server.repair.HostBackups;
import dev.seaworthy.service.application.DurableGroups;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.sim.group.served.DirectConnection;
import dev.seaworthy.sim.network.InFlightFrame;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.group.HostStart;
import dev.seaworthy.storage.thread.StorageLimits;
import dev.seaworthy.storage.thread.StorageWorkers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** One process of a host, with production's files and databases. Its jobs run one at a time, between its turns. */
final class SweptHost implements DirectConnection.Host, HostStart.Listener {
    private static final HostOptions OPTIONS =
            HostOptions.DEFAULT.withSnapshotEntries(16).withBalancesLeaders(false);

    /** The state machine of each group that was opened last. */
    final Map<Long, CommandHandler> machines = new TreeMap<>();

    final GroupHost host;

    private final SweptCluster cluster;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final HostStart start;
    private final HostStart.Opened opened;
    private final HostBackups backups;
    private final GroupServerCore core;
    private final DurableGroups databases;
    private boolean stopped;

    SweptHost(SweptCluster cluster, Path data) {
        this.cluster = cluster;
        start = new HostStart(data, HostDirectory.identityOf(data), "GroupServer", StorageLimits.DEFAULT, this);
        opened = start.run();
        backups = new HostBackups(data, opened.budget());
        Member self = start.identity().member();
        RunningApplications running = new RunningApplications(
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                group -> new ServerObserver() {},
                () -> 0,
                (group, turns) -> EvaluationPorts.ofMember(null, failure -> {}, EvaluationLimits.DEFAULT));
        databases = new DurableGroups(
                new DurableGroups.Host(clusterId(), self.nodeId(), data, tasks::add, running, new Meters()),
                opened.budget(),
                groupId -> folder -> folder.getParent().endsWith("restoring")
                        ? new DiskLedger(folder)
                        : register(groupId, new DiskLedger(folder)),
                new DurableGroups.Pools(
                        (lane, job) -> tasks.add(job), tasks::add, DurableGroups.THREADS_MAX, () -> {}));
        GroupApplication.Factory inMemory = (id, turns) -> running.add(
                id.groupId(),
                new ApplicationStateMachine(register(id.groupId(), new MemoryLedger()), ApplicationLimits.DEFAULT),
                turns,
                () -> {});
        host = new GroupHost(
                self,
                self.nodeId(),
                OPTIONS,
                DigestOptions.DEFAULT,
                new HostPorts(
                        opened.storage(),
                        (to, items, bundler) -> cluster.send(
                                to,
                                InFlightFrame.joined(bundler.bundle(
                                        items.stream().filter(cluster.delivers).toList()))),
                        cluster.isDurable ? databases : inMemory,
                        new HostObserver() {}));
        core = new GroupServerCore(host, clusterId(), running, (node, address) -> {}, RequestObserver.NONE);
        host.start(cluster.now);
    }

    private <M extends CommandHandler> M register(long groupId, M machine) {
        machines.put(groupId, machine);
        return machine;
    }

    void execute(Runnable task) {
        tasks.add(task);
    }

    long nextDeadlineNanos() {
        return tasks.isEmpty() ? host.nextDeadlineNanos() : 0;
    }

    void turn() {
        for (int left = tasks.size(); left > 0; left--) {
            tasks.remove().run();
        }
        host.run(cluster.now, done -> true);
        if (host.failure() != null) {
            stop();
        }
    }

    void stop() {
        if (!stopped) {
            stopped = true;
            if (host.failure() == null) {
                opened.log().syncMark();
            }
            start.close(opened);
        }
    }

    @Override
    public void submit(StorageWorkers.Lane lane, Runnable work, Runnable done) {
        tasks.add(work);
        tasks.add(done);
    }

    @Override
    public void onWarning(String warning) {}

    @Override
    public void onError(String error) {}

    @Override
    public long clusterId() {
        return start.identity().clusterId();
    }

    @Override
    public GroupHost running() {
        return stopped ? null : host;
    }

    @Override
    public HostBackups files() {
        return backups;
    }

    @Override
    public <T> Optional<T> await(BiConsumer<BackupCalls, Consumer<T>> call) {
        List<T> replies = new ArrayList<>();
        execute(() -> call.accept(core.backups(), replies::add));
        cluster.await(() -> stopped || !replies.isEmpty());
        return replies.stream().findFirst();
    }

    @Override
    public ReplicaImage load(long groupId, boolean acceptsDamagedDatabase, InputStream backup) throws IOException {
        cluster.beforeRestore.run();
        BackupLoader loader = new BackupLoader(ApplicationLimits.DEFAULT, 1_000, acceptsDamagedDatabase);
        return cluster.isDurable
                ? databases.loadBackup(groupId, loader, backup)
                : loader.inMemory(backup, new MemoryLedger());
    }
}
