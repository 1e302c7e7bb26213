package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.catalog.HostTable;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.placement.MovePlan;
import dev.seaworthy.engine.placement.Planner;
import dev.seaworthy.engine.placement.Topology;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Places new groups, and computes and begins plans, by this host's copy of the catalog. The caller makes sure that this
 * is current. Not part of the supported API.
 */
@ApiStatus.Internal
public final class PlacementRequests {
    /** The work of a {@link Planner} in one run of the host, which takes a few milliseconds. */
    private static final long STEPS_PER_RUN = 200_000;

    private static final int WAITING_MAX = 8;

    private record Job(Planner planner, Consumer<MovePlan> listener) {}

    private final HostContext host;
    private final GroupCatalog catalog;
    private final CatalogClient client;
    private final HostRegistry registry;
    private final ArrayDeque<Job> jobs = new ArrayDeque<>();

    /** The replicas of the groups that this host is creating, so that concurrent creations are spread, too. */
    private final TreeMap<Member, Integer> creating = new TreeMap<>();

    PlacementRequests(HostContext host, GroupCatalog catalog, CatalogClient client, HostRegistry registry) {
        this.host = host;
        this.catalog = catalog;
        this.client = client;
        this.registry = registry;
    }

    /** Why {@link #choose} would ignore zones that are not known yet; empty if it would not. */
    public Optional<String> whyZonesAreUnknown() {
        return registry.isInUse() ? registry.requireRecords() : Optional.empty();
    }

    /** The hosts for a new group; fewer if no more can take a replica. */
    public List<Member> choose(long groupId, int replicas) {
        Topology topology = registry.topology();
        int[] loads = topology.hosts().stream()
                .mapToInt(it -> catalog.replicasOn(it.member()) + creating.getOrDefault(it.member(), 0))
                .toArray();
        return topology.place(groupId, replicas, loads);
    }

    /** Creates a group on hosts from {@link #choose}. */
    public void create(long groupId, List<Member> hosts, Consumer<GroupOutcome> listener) {
        hosts.forEach(it -> creating.merge(it, 1, Integer::sum));
        client.submit(new CatalogCommand.Create(groupId, hosts, host.options.groupsPerHostMax()), outcome -> {
            hosts.forEach(it -> creating.computeIfPresent(it, (any, count) -> count == 1 ? null : count - 1));
            listener.accept(outcome);
        });
    }

    /** The plan in progress, the drains and the records. */
    public HostTable table() {
        return catalog.hosts();
    }

    /** Whether {@link #preview} must not be called now. */
    public boolean isBusy() {
        return jobs.size() >= WAITING_MAX;
    }

    /**
     * Computes the moves for the goals of the plan in progress, and for one more. The listener is called in a later
     * run; with null if the host stops first.
     *
     * @param drain null for none
     */
    public void preview(HostTable.Drain drain, boolean rebalances, Consumer<MovePlan> listener) {
        HostTable.Plan plan = table().plan();
        List<GroupPlacement> groups = List.copyOf(catalog.placementsAfter(GroupCatalog.GROUP_ID));
        boolean evensOut = rebalances || plan != null && plan.rebalances();
        jobs.add(new Job(new Planner(registry.topologyWith(drain), groups, evensOut), listener));
    }

    /** Only after {@link HostRegistry#requireRecords} has had no objection. */
    public void submit(HostCommand command, Consumer<GroupOutcome> listener) {
        client.submit(command, listener);
    }

    boolean hasWork() {
        return !jobs.isEmpty();
    }

    void run() {
        if (hasWork()) {
            jobs.element()
                    .planner()
                    .advance(STEPS_PER_RUN)
                    .ifPresent(plan -> jobs.remove().listener().accept(plan));
        }
    }

    void stop() {
        while (hasWork()) {
            jobs.remove().listener().accept(null);
        }
    }
}
