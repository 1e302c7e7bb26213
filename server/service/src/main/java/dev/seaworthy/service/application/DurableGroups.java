package dev.seaworthy.service.application;

import dev.seaworthy.client.concurrent.ElasticPool;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.durable.DurableApplication;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.durable.DurableObserver;
import dev.seaworthy.engine.durable.DurablePorts;
import dev.seaworthy.engine.durable.StateWorkers;
import dev.seaworthy.engine.group.GroupApplication;
import dev.seaworthy.engine.group.ReplicaId;
import dev.seaworthy.engine.group.ReplicaImage;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.server.group.RunningApplications;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.service.ops.DiskUsage;
import dev.seaworthy.service.ops.DurableMeters;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.directory.FolderOwner;
import dev.seaworthy.storage.files.Directories;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.storage.files.SetAside;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.storage.thread.SpaceBudget;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link DurableStateMachine}s of a host, each in {@code state/GROUP-REPLICA/} of the data directory. They share
 * one pool of threads for each {@link StateWorkers.Lane}, and one that opens, closes and deletes them. A pool grows
 * while jobs block, so that a group delays no other.
 *
 * <p>Called on the host's thread, except {@link #close} and the methods for backups.
 */
public final class DurableGroups implements GroupApplication.Factory {
    private static final Logger LOG = LoggerFactory.getLogger(DurableGroups.class);

    /** For writes, for queries and for files. These wait for the disk, so even a small machine gains from several. */
    static final int THREADS = Math.max(4, Runtime.getRuntime().availableProcessors());

    /** For checkpoints, and for transfers. */
    private static final int BACKGROUND_THREADS = 2;

    /** For each pool by default, including the threads that are blocked. */
    public static final int THREADS_MAX = Math.max(1_024, THREADS);

    /** A job that takes longer no longer counts towards the threads of its pool. */
    static final Duration BLOCKED = Duration.ofMillis(100);

    /** Checkpoints are long, and many at once would saturate the disk. */
    private static final Duration BACKGROUND_BLOCKED = Duration.ofSeconds(30);

    private static final int MEASUREMENTS_MAX = 4;
    private static final long MEASUREMENT_MILLIS = 500;

    /** The folder of a backup that has no replica yet. */
    private static final String RESTORING = "restoring";

    private static final String ON_HALT =
            "The replica halts: correct the code or the disk, and restart the host, or move the group off it";

    /**
     * What the databases of a host need of it.
     *
     * @param thread runs tasks on the host's thread
     */
    public record Host(
            long clusterId, long nodeId, Path data, Executor thread, RunningApplications running, Meters meters) {}

    /**
     * @param files opens, closes and deletes databases
     * @param threadsMax for each pool; at least 2
     */
    public record Pools(
            BiConsumer<StateWorkers.Lane, Runnable> lanes, Executor files, int threadsMax, Runnable shutdown) {
        /** The threads of this host, which start on demand. */
        public static Pools of(long nodeId, int threadsMax) {
            Map<StateWorkers.Lane, ElasticPool> lanes = new EnumMap<>(StateWorkers.Lane.class);
            for (StateWorkers.Lane lane : StateWorkers.Lane.values()) {
                boolean isUrgent = lane == StateWorkers.Lane.WRITE || lane == StateWorkers.Lane.QUERY;
                lanes.put(lane, newPool(lane.name().toLowerCase(Locale.ROOT) + "-" + nodeId, isUrgent, threadsMax));
            }
            ElasticPool files = newPool("files-" + nodeId, true, threadsMax);
            return new Pools((lane, job) -> lanes.get(lane).executeUnlessShutDown(job), files, threadsMax, () -> {
                lanes.values().forEach(ElasticPool::shutdown);
                files.shutdown();
            });
        }

        private static ElasticPool newPool(String name, boolean isUrgent, int threadsMax) {
            return new ElasticPool(
                    "seaworthy-state-" + name,
                    Math.min(isUrgent ? THREADS : BACKGROUND_THREADS, threadsMax),
                    threadsMax,
                    isUrgent ? BLOCKED : BACKGROUND_BLOCKED);
        }
    }

    private final Host host;
    private final Path root;
    private final SpaceBudget space;
    private final LongFunction<? extends DurableStateMachine.Factory> factories;
    private final DurableMeters meters;
    private final Pools pools;
    private final Semaphore measurements = new Semaphore(MEASUREMENTS_MAX);
    private final Map<ReplicaId, ManagedDatabase> databases = new HashMap<>();

    /** What runs a task, and the replica after it, while that is running. */
    private final Map<ManagedDatabase, Consumer<Runnable>> replicaTasks = new HashMap<>();

    /** The deletions from the oldest one that may be under way. */
    private final ArrayDeque<CompletableFuture<Void>> deletions = new ArrayDeque<>();

    /** Opening waits for this, because a replica whose log was lost is created again under its old id. */
    private volatile CompletableFuture<Void> leftoversRemoved = CompletableFuture.completedFuture(null);

    private final List<Path> foldersAtStart;

    /** The folders that no replica may open, and why they could not be moved. */
    private final Map<Path, IOException> notSetAside = new ConcurrentHashMap<>();

    /**
     * @param factories gives the factory of the group with an id; called on the pool for files
     * @throws StoreException if the databases cannot be listed, because one may have to be set aside
     */
    public DurableGroups(
            Host host, SpaceBudget ofLog, LongFunction<? extends DurableStateMachine.Factory> factories, Pools pools) {
        this.host = host;
        this.factories = factories;
        space = StateDirectory.budgetOf(host.data(), ofLog);
        root = host.data().resolve(StateDirectory.NAME);
        deleteLoadedBackup();
        foldersAtStart = list(root);
        meters = new DurableMeters(host.meters());
        this.pools = pools;
    }

    private static String folder(ReplicaId replica) {
        return StateFolders.nameOf(replica.groupId(), replica.member());
    }

    @Override
    public void retainOnly(List<ReplicaId> replicas, LongPredicate wasRemoved) {
        Set<String> kept = replicas.stream().map(DurableGroups::folder).collect(Collectors.toSet());
        leftoversRemoved = CompletableFuture.runAsync(() -> removeAllBut(kept, wasRemoved), pools.files());
    }

    private static List<Path> list(Path root) {
        try {
            return Folders.list(root);
        } catch (IOException e) {
            throw new StoreException("the databases in " + root + " could not be listed", e);
        }
    }

    private void removeAllBut(Set<String> kept, LongPredicate wasRemoved) {
        for (Path folder : foldersAtStart) {
            Matcher name = StateFolders.OF_REPLICA.matcher(folder.getFileName().toString());
            if (!name.matches() || kept.contains(name.group())) {
                continue;
            }
            if (wasRemoved.test(Long.parseLong(name.group(2)))) {
                ManagedDatabase.deleteFiles(folder);
            } else {
                setAside(folder);
            }
        }
    }

    private void setAside(Path folder) {
        try {
            LOG.warn("host {}: {}", host.nodeId(), SetAside.describe(SetAside.move(folder)));
        } catch (IOException e) {
            LOG.warn("host {}: {} cannot be set aside: {}", host.nodeId(), folder, e.toString());
            notSetAside.put(folder, e);
        }
    }

    @Override
    public void prepare(ReplicaId replica, Runnable ready) {
        ManagedDatabase database = newDatabase(replica);
        databases.put(replica, database);
        database.open(
                task -> {
                    var _ = leftoversRemoved.thenRunAsync(task, pools.files());
                },
                () -> openNow(replica, database),
                () -> host.thread().execute(ready));
    }

    private ManagedDatabase newDatabase(ReplicaId replica) {
        return new ManagedDatabase(root.resolve(folder(replica)), pools.files());
    }

    private DurableApplication openNow(ReplicaId replica, ManagedDatabase database) {
        Path folder = root.resolve(folder(replica));
        if (notSetAside.containsKey(folder)) {
            throw new UncheckedIOException(
                    folder + " has a database whose log is lost, and cannot be set aside: move it away",
                    notSetAside.get(folder));
        }
        StateDirectory files = database.files();
        try {
            Directories.create(root);
        } catch (IOException e) {
            throw new UncheckedIOException(root + " cannot be created", e);
        }
        files.useBudget(space);
        StateWorkers workers = database.workers(
                pools.lanes(),
                done -> host.thread()
                        .execute(() -> replicaTasks
                                .getOrDefault(database, dropped -> {})
                                .accept(done)));
        DurableObserver events = meters.observer("group " + replica.groupId() + " on host " + host.nodeId(), ON_HALT);
        DurablePorts ports = new DurablePorts(factories.apply(replica.groupId()), files, workers, events);
        // No group can occupy all threads for queries.
        DurableLimits limits = DurableLimits.DEFAULT.withRunningQueriesMax(Math.min(THREADS, pools.threadsMax()) / 2);
        DurableApplication opened =
                DurableApplication.open(ports, CommandPrefix.NONE, ApplicationLimits.DEFAULT, limits);
        FolderOwner.ofGroup(host.clusterId(), replica.groupId()).mark(folder);
        return opened;
    }

    @Override
    public GroupApplication open(ReplicaId replica, Consumer<Runnable> tasks) {
        ManagedDatabase database = databases.get(replica);
        replicaTasks.put(database, tasks);
        return host.running().add(replica.groupId(), database.application(), tasks, () -> {
            replicaTasks.remove(database);
            var _ = database.close();
        });
    }

    @Override
    public void delete(ReplicaId replica) {
        // A replica whose log cannot be used was never prepared.
        ManagedDatabase database = Objects.requireNonNullElseGet(databases.remove(replica), () -> newDatabase(replica));
        while (!deletions.isEmpty() && deletions.peek().isDone()) {
            var _ = deletions.remove();
        }
        deletions.add(database.delete());
    }

    /**
     * Measures the files of these replicas' databases on another thread, and yields their sizes by group id. It omits
     * those that are not measured in time, so that a hung disk does not hide the status of its host.
     */
    public CompletableFuture<Map<Long, Long>> measure(List<ReplicaId> replicas) {
        Map<Long, Long> sizes = new ConcurrentHashMap<>();
        if (replicas.isEmpty() || !measurements.tryAcquire()) {
            return CompletableFuture.completedFuture(sizes);
        }
        Map<Long, Path> folders = replicas.stream()
                .collect(Collectors.toMap(
                        ReplicaId::groupId, it -> databases.get(it).files().current()));
        return CompletableFuture.runAsync(
                        () -> folders.forEach((groupId, folder) -> sizes.put(groupId, DiskUsage.bytes(folder))),
                        pools.files())
                .whenComplete((none, failure) -> measurements.release())
                .handle((none, failure) -> sizes)
                .completeOnTimeout(sizes, MEASUREMENT_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Loads a backup beside the databases, one at a time. Blocks, and throws as the loader does. */
    public ReplicaImage loadBackup(long groupId, BackupLoader loader, InputStream backup) throws IOException {
        leftoversRemoved.join();
        Path folder = root.resolve(RESTORING);
        Directories.delete(folder);
        Directories.create(root);
        StateDirectory files = new StateDirectory(folder);
        files.useBudget(space);
        return loader.onDisk(
                backup,
                files,
                factories.apply(groupId),
                replica -> Directories.rename(folder, root.resolve(folder(replica))));
    }

    /** Deletes what {@link #loadBackup} has written, unless a replica has got it. Blocks. */
    public void deleteLoadedBackup() {
        ManagedDatabase.deleteFiles(root.resolve(RESTORING));
    }

    /**
     * Waits for the running jobs, and closes all databases.
     *
     * @throws StoreException if that makes no progress for {@value ManagedDatabase#CLOSE_SECONDS} seconds
     */
    @Override
    public void close() {
        List<CompletableFuture<Void>> steps = new ArrayList<>(deletions);
        steps.add(leftoversRemoved);
        databases.values().forEach(database -> steps.add(database.close()));
        try {
            steps.forEach(step -> step.copy()
                    .orTimeout(ManagedDatabase.CLOSE_SECONDS, TimeUnit.SECONDS)
                    .join());
        } catch (CompletionException e) {
            throw new StoreException(
                    "a call of a durable state machine has not returned within " + ManagedDatabase.CLOSE_SECONDS
                            + " s: the data directory stays locked until this process ends",
                    e);
        }
        pools.shutdown().run();
    }
}
