package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.digest.DigestOptions;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The loop around all replicas of one process, the same in production and simulation.
 *
 * <p>A runtime calls {@link #start} once. It then repeatedly waits for inputs, until {@link #nextDeadlineNanos} at the
 * latest, passes on all that have arrived and calls {@link #run}. It calls {@link #stop} last, also when
 * {@link #failure} reports one. Times are nanoseconds on the host's own monotonic clock.
 *
 * <p>Not thread safe: all calls must come from one thread, on which every port and listener is called. Not part of the
 * supported API.
 */
@ApiStatus.Internal
public final class GroupHost {
    private final HostContext host;
    private final GroupCatalog catalog;
    private final CatalogClient client;
    private final GroupMover mover;
    private final Reconciler reconciler;
    private final LeaderBalancer balancer;
    private final RemovalNotices removal;
    private final GroupRequests requests;
    private final GroupRecovery recovery;
    private final HostRegistry registry;
    private final PlacementRequests placement;
    private final PlanExecutor plans;
    private final ArrayDeque<ByteBuffer> frames = new ArrayDeque<>();
    private Group catalogGroup;
    private long tickNanos;
    private long refusedFrames;
    private DiskCondition reportedDisk = DiskCondition.OK;

    /** Null unless the host is giving away its leaderships. */
    private Runnable drained;

    private int idleDrainRounds;
    private boolean isShuttingDown;

    /**
     * Creates a host that does nothing before {@link #start}.
     *
     * @param seed the seed of its random numbers; must be different for every host and every start
     */
    public GroupHost(Member self, long seed, HostOptions options, DigestOptions digests, HostPorts ports) {
        host = new HostContext(self, seed, options, digests, ports);
        TreeSet<Long> changed = new TreeSet<>();
        catalog = new GroupCatalog(changed::add);
        client = new CatalogClient(host, catalog);
        mover = new GroupMover(host, catalog, client);
        reconciler = new Reconciler(host, catalog, changed, mover);
        balancer = new LeaderBalancer(host, catalog);
        removal = new RemovalNotices(host, catalog);
        requests = new GroupRequests(host, catalog, reconciler);
        recovery = new GroupRecovery(host, catalog, client, reconciler);
        registry = new HostRegistry(host, catalog, client);
        placement = new PlacementRequests(host, catalog, client, registry);
        plans = new PlanExecutor(host, catalog, this);
    }

    /** Starts the host. Its replicas are opened in the runs that follow, the catalog's first. */
    public void start(long now) {
        host.now = now;
        tickNanos = now;
        List<HostStorage.Stored> found = host.ports.storage().takeReplicas();
        host.ports
                .applications()
                .retainOnly(
                        found.stream().skip(1).map(HostStorage.Stored::id).toList(), host.ports.storage()::accountsFor);
        GroupApplication.Factory ofCatalog = (id, tasks) -> () -> BackgroundRestore.ofShared(catalog);
        for (HostStorage.Stored stored : found) {
            boolean isCatalog = stored.id().groupId() == GroupCatalog.GROUP_ID;
            Group group = new Group(host, stored.id(), isCatalog ? ofCatalog : host.ports.applications());
            group.startup = new StartupCatchUp(host.options.limits());
            host.groups.add(group);
            group.onStored(stored);
        }
        catalogGroup = host.groups.get(GroupCatalog.GROUP_ID);
        run(now, done -> done == 0);
    }

    /** Receives one whole frame from another host. The frame must not be changed afterwards. */
    public void receive(ByteBuffer frame) {
        frames.add(frame);
    }

    /** The requests to the groups. */
    public GroupRequests requests() {
        return requests;
    }

    /** The addresses and zones of the hosts. */
    public HostRegistry registry() {
        return registry;
    }

    /** The placement of new groups, and plans. */
    public PlacementRequests placement() {
        return placement;
    }

    /** Backups and restores. */
    public GroupRecovery recovery() {
        return recovery;
    }

    /**
     * Creates a group with a voter on each of these hosts. The listener is called once, possibly before this returns.
     *
     * @throws IllegalArgumentException if {@link CatalogCommand#requireValid} refuses the arguments
     */
    public void createGroup(long groupId, List<Long> nodeIds, Consumer<GroupOutcome> listener) {
        int limit = host.options.groupsPerHostMax();
        place(groupId, nodeIds, hosts -> new CatalogCommand.Create(groupId, hosts, limit), listener);
    }

    /** Begins to move a group to these hosts. Otherwise like {@link #createGroup}. */
    public void moveGroup(long groupId, List<Long> nodeIds, Consumer<GroupOutcome> listener) {
        moveGroup(groupId, nodeIds, CatalogCommand.Move.ANY_VERSION, listener);
    }

    /** The same, but only if the group's placement still has this version when the catalog executes the move. */
    public void moveGroup(long groupId, List<Long> nodeIds, long expectedVersion, Consumer<GroupOutcome> listener) {
        int limit = host.options.groupsPerHostMax();
        place(groupId, nodeIds, hosts -> new CatalogCommand.Move(groupId, hosts, limit, expectedVersion), listener);
    }

    /** Deletes a group. The listener is called once, possibly before this returns. */
    public void deleteGroup(long groupId, Consumer<GroupOutcome> listener) {
        client.submit(new CatalogCommand.Delete(groupId), listener);
    }

    private void place(
            long groupId,
            List<Long> nodeIds,
            Function<List<Member>, CatalogCommand> command,
            Consumer<GroupOutcome> listener) {
        CatalogCommand.requireValid(groupId, nodeIds);
        // The peers follow only at the end of a run, which is too late for a caller that has just read the catalog.
        List<Member> hosts = catalogGroup.core().configuration().members().stream()
                .filter(member -> nodeIds.contains(member.nodeId()))
                .toList();
        // While a disk is being replaced, a node appears twice and is no clear choice.
        if (hosts.size() == nodeIds.size()
                && hosts.stream().map(Member::nodeId).toList().containsAll(nodeIds)) {
            client.submit(command.apply(hosts), listener);
        } else {
            listener.accept(new GroupOutcome.Refused(groupId, GroupOutcome.Cause.UNKNOWN_HOST));
        }
    }

    /** Transfers all leaderships away and accepts none, before a shutdown. Calls back when no more can be moved. */
    public void drain(Runnable done) {
        host.draining = true;
        drained = done;
        isShuttingDown = true;
    }

    /**
     * Begins or ends to transfer all leaderships away and to accept none, while the host goes on. Returns the groups
     * that it leads although they have another voter, including the catalog.
     */
    public List<Long> yieldLeaderships(boolean yields) {
        host.draining = yields || isShuttingDown;
        return host.groups.all().stream()
                .filter(it -> it.leads() && it.core().configuration().voters().size() > 1)
                .map(Group::groupId)
                .toList();
    }

    /** Handles the frames that have arrived and what is due, and gives groups their turn within the budget. */
    public void run(long now, HostBudget budget) {
        host.now = now;
        while (!frames.isEmpty()) {
            deliver(frames.remove());
        }
        host.peers.check();
        host.groups.run(now, budget);
        if (failure() != null) {
            return;
        }
        if (!catalogGroup.core().configuration().equals(host.peers.hosts())) {
            host.peers.onHosts(catalogGroup.core().configuration());
            host.ports.observer().onHosts(host.peers.hosts());
        }
        reconciler.run();
        placement.run();
        client.run();
        if (now >= tickNanos) {
            tickNanos = now + host.options.limits().heartbeatNanos();
            tick();
        }
        host.peers.flush();
        host.ports.storage().flush(now);
    }

    private void tick() {
        if (disk() != reportedDisk) {
            reportedDisk = disk();
            host.ports.observer().onDiskChanged(reportedDisk);
        }
        host.fences.tick(catalog, client);
        host.rollback.tick(catalogGroup, catalog);
        host.creations.tick();
        mover.tick();
        balancer.tick();
        removal.tick();
        registry.tick();
        plans.tick();
        if (host.draining && !isShuttingDown && !balancer.isTransferring()) {
            balancer.round();
        }
        host.throttle.expire(host.now);
        if (drained != null && !balancer.isTransferring()) {
            balancer.round();
            // A leader that was elected or woken a moment ago has no target before its followers have replied.
            idleDrainRounds = balancer.isTransferring() ? 0 : idleDrainRounds + 1;
            if (idleDrainRounds > 1) {
                drained.run();
                drained = null;
            }
        }
    }

    private void deliver(ByteBuffer bytes) {
        ServiceFrame frame;
        Bundle bundle;
        try {
            frame = ServiceFrame.decode(bytes);
            bundle = Bundle.decode(frame.body());
        } catch (FrameException | IllegalArgumentException malformed) {
            refusedFrames++;
            return;
        }
        if (!frame.to().equals(host.self) || frame.from().nodeId() == host.self.nodeId()) {
            return;
        }
        host.peers.onOwnBootSeen(bundle.receiverBoot());
        PeerProcess sender = host.peers.senderOf(frame);
        if (sender != null) {
            boolean current = host.peers.onBundle(sender, bundle);
            // A fenced host still counts as up, so that it is notified of its removal.
            if (!catalog.isFenced(sender.host)) {
                bundle.items().forEach(item -> deliver(item, sender, current));
            }
        }
    }

    private void deliver(Bundle.Item item, PeerProcess sender, boolean current) {
        if (item instanceof Bundle.Frame frame) {
            Group group = host.groups.get(frame.groupId());
            if (group != null && !host.fences.blocks(frame.groupId(), sender.host)) {
                group.receive(frame, current ? sender : null);
            }
        } else if (item instanceof Bundle.Resigned resigned) {
            Group group = host.groups.get(resigned.groupId());
            if (group != null) {
                group.onResigned(sender, resigned.term());
            }
            sender.add(new Bundle.ResignedAck(resigned.groupId(), resigned.term()));
        } else if (item instanceof Bundle.ResignedAck ack && current) {
            sender.resignations.remove(ack.groupId(), ack.term());
        } else if (item instanceof Bundle.CatalogRequest request) {
            client.propose(request.batch());
        } else if (item instanceof Bundle.NotAMember notice) {
            removal.onNotice(sender, notice);
        } else if (item instanceof Bundle.Applicant applicant) {
            registry.deliver(applicant);
        }
    }

    /** The latest time at which to call {@link #run}. */
    public long nextDeadlineNanos() {
        if (!frames.isEmpty() || reconciler.hasWork() || placement.hasWork()) {
            return host.now;
        }
        long deadline = Math.min(host.groups.nextDeadlineNanos(host.now), host.peers.nextDeadlineNanos());
        return Math.min(Math.min(deadline, tickNanos), host.ports.storage().nextDeadlineNanos());
    }

    /**
     * Why the whole host must stop: it has been removed from the cluster with replicas, its storage has failed, or its
     * catalog has halted. Null otherwise.
     */
    public String failure() {
        String failure = removal.evidence() != null
                ? removal.evidence()
                : host.ports.storage().failure();
        return failure == null && catalogGroup.isHalted()
                ? "the catalog has halted: " + catalogGroup.detail()
                : failure;
    }

    /** The kind of the {@link #failure}, if there is one. */
    public HaltCode failureCode() {
        if (removal.evidence() != null) {
            return HaltCode.REMOVED;
        }
        return catalogGroup.haltCode() == HaltCode.SPLIT_BRAIN ? HaltCode.SPLIT_BRAIN : HaltCode.STORAGE_FAILED;
    }

    /** Stops all replicas, and ends all requests. The host must not be run afterwards. */
    public void stop() {
        List.copyOf(host.groups.all()).forEach(Group::stop);
        placement.stop();
        client.failAll(GroupOutcome.Cause.STOPPED);
    }

    /** The state of the host. Takes time in proportion to the number of its groups. */
    public HostStatus status() {
        return new HostStatus(
                host.self,
                host.peers.hosts(),
                host.peers.all().stream()
                        .filter(peer -> peer.up)
                        .map(PeerProcess::nodeId)
                        .toList(),
                catalogGroup.leaderId(),
                count(group -> true),
                host.leaders,
                count(group -> !group.isHalted() && group.leaderId() == 0),
                count(Group::isQuiet),
                count(Group::isHalted),
                (int) catalog.placementsAfter(GroupCatalog.GROUP_ID).stream()
                        .filter(it -> !it.lostHosts(host.peers.hosts()).isEmpty())
                        .count(),
                refusedFrames);
    }

    /** The same with more detail. Not part of the supported API. */
    public HostHealth health() {
        SortedMap<Long, List<Divergence>> divergences = new TreeMap<>();
        for (Group group : host.groups.all()) {
            if (!group.divergences().isEmpty()) {
                divergences.put(group.groupId(), group.divergences());
            }
        }
        return new HostHealth(
                status(),
                (int) host.groups.all().stream().filter(Group::isStarting).count(),
                count(group -> group.isRunning() && group.core().hardState().recovering()),
                count(group -> group.isStalled() && !group.core().hardState().recovering()),
                divergences,
                host.groups.all().stream()
                        .filter(Group::hasDamagedDatabase)
                        .map(Group::groupId)
                        .toList(),
                (int) host.groups.all().stream().filter(Group::hasRecentDamage).count(),
                host.disk(),
                host.ports.storage().usableBytes(),
                catalogGroup.isRunning() ? catalogGroup.core().hardState().incarnation() : 0);
    }

    private int count(Predicate<Group> wanted) {
        return (int) host.groups.all().stream()
                .filter(group -> group != catalogGroup && wanted.test(group))
                .count();
    }

    /** See {@link HostHealth#disk}. */
    public DiskCondition disk() {
        return host.disk();
    }

    /** Whether a host has been heard from recently, on this very disk. */
    boolean isUp(Member other) {
        return host.peers.isHostUp(other);
    }

    /** What this host knows about a group, which may be the catalog. Does not wake it. */
    public GroupStatus status(long groupId) {
        Group group = host.groups.get(groupId);
        GroupPlacement placement = catalog.placement(groupId);
        if (group != null && group.isRunning()) {
            GroupStatus.State state = group.isQuiet() ? GroupStatus.State.QUIET : GroupStatus.State.ACTIVE;
            String fence = host.fences.detail(groupId);
            return new GroupStatus(
                    groupId,
                    state,
                    placement,
                    group.core().status(),
                    group.appliedIndex(),
                    fence.isEmpty() ? group.detail() : fence,
                    group.condition(),
                    null);
        }
        GroupStatus.State state;
        if (group != null && group.isHalted()) {
            return new GroupStatus(
                    groupId,
                    GroupStatus.State.HALTED,
                    placement,
                    null,
                    0,
                    group.detail(),
                    ReplicaCondition.NORMAL,
                    group.haltCode());
        } else if (reconciler.isDurablyDeleted(groupId)) {
            state = GroupStatus.State.DELETED;
        } else {
            boolean known = group != null || placement != null || catalog.isDeleted(groupId);
            state = known ? GroupStatus.State.NOT_HOSTED : GroupStatus.State.UNKNOWN;
        }
        return new GroupStatus(
                groupId, state, placement, null, 0, group == null ? "" : group.detail(), ReplicaCondition.NORMAL, null);
    }

    /** Up to {@code limit} groups of this host's copy of the catalog with an id above this one, in ascending order. */
    public List<GroupPlacement> placementsAfter(long groupId, int limit) {
        return catalog.placementsAfter(groupId).stream().limit(limit).toList();
    }

    /** The same for ids, including those of this host's replicas, which a restarted copy of the catalog may lack. */
    public List<Long> groupIdsAfter(long groupId, int limit) {
        return Stream.concat(
                        placementsAfter(groupId, limit).stream().map(GroupPlacement::groupId),
                        host.groups
                                .idsAfter(Math.max(groupId, GroupCatalog.GROUP_ID))
                                .limit(limit))
                .distinct()
                .sorted()
                .limit(limit)
                .toList();
    }
}
