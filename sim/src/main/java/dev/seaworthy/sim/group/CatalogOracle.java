package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.catalog.HostCommand;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.group.served.CatalogChange;
import dev.seaworthy.sim.group.served.CatalogChange.Verb;
import dev.seaworthy.sim.narration.EventEmitter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Compares the catalog with a reference after each committed batch, and the outcomes that the operator gets with what
 * the reference has executed. The reference knows no replica ids; {@link LifeCycleOracle} judges those.
 */
public final class CatalogOracle implements CatalogChange.Monitor {
    private static final String CATALOG = "Catalog";

    /** A request of the operator. Equal requests through one host cannot be told apart, so they are counted. */
    private record Request(long viaNodeId, CatalogChange change) {
        @Override
        public String toString() {
            return change + " of g" + change.groupId() + " through n" + viaNodeId;
        }
    }

    private record Fence(long nodeId, long groupId, long version) {}

    private static final class Tally {
        private int notRefused;
        private int executed;
        private int done;
    }

    /** @param holders the hosts that have a replica, which during a move are more than the target */
    private record Entry(long version, SortedSet<Member> target, SortedSet<Member> holders, boolean moving) {
        static Entry of(GroupPlacement placement) {
            SortedSet<Member> target = new TreeSet<>();
            SortedSet<Member> holders = new TreeSet<>();
            placement.replicas().forEach(replica -> (replica.wanted() ? target : holders).add(replica.host()));
            holders.addAll(target);
            return new Entry(placement.version(), target, holders, placement.moving());
        }

        @Override
        public String toString() {
            return "version " + version + (moving ? " moving to " : " on ") + EventEmitter.names(List.copyOf(target))
                    + " (held by " + EventEmitter.names(List.copyOf(holders)) + ")";
        }
    }

    private final HostCluster cluster;
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private final TreeSet<Long> deleted = new TreeSet<>();
    private final TreeMap<Member, CatalogBatch> lastBatches = new TreeMap<>();
    private final Map<Request, Tally> tallies = new LinkedHashMap<>();
    private final List<Fence> fences = new ArrayList<>();
    private long version;

    CatalogOracle(HostCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public Consumer<GroupReply<Void>> onSubmitted(int node, CatalogChange change) {
        Request request = new Request(node, change);
        Tally tally = tallyOf(request);
        tally.notRefused++;
        return reply -> {
            if (reply instanceof GroupReply.Failed<Void> failed) {
                tally.notRefused -= failed.failure() == GroupReply.Failure.UNKNOWN ? 0 : 1;
            } else {
                tally.done++;
            }
            check(request, tally);
        };
    }

    /** The operator asks a host to fence this version of a group. */
    public void onFencing(long nodeId, long groupId, long fencedVersion) {
        fences.add(new Fence(nodeId, groupId, fencedVersion));
    }

    /** A recovered catalog skips the versions that the lost hosts may have used. */
    public void onRecovered() {
        version += 1L << 32;
        cluster.plans.onRecovered();
    }

    SortedSet<Long> deleted() {
        return deleted;
    }

    private Tally tallyOf(Request request) {
        return tallies.computeIfAbsent(request, key -> new Tally());
    }

    private void check(Request request, Tally tally) {
        if (tally.executed > tally.notRefused) {
            report("EXECUTED_TOO_OFTEN", "'", request, "' was executed twice, or although it was refused");
        } else if (tally.done > tally.executed) {
            report("DONE_BUT_NOT_EXECUTED", "'", request, "' was reported as done, but was not executed");
        }
    }

    /** A batch was applied for the first time, with these placements as the result. */
    void onExecuted(CatalogBatch batch, List<GroupPlacement> placements) {
        Comparator<CatalogBatch> age =
                Comparator.comparingLong(CatalogBatch::boot).thenComparingLong(CatalogBatch::sequence);
        CatalogBatch last = lastBatches.get(batch.host());
        if (last == null || age.compare(batch, last) > 0) {
            lastBatches.put(batch.host(), batch);
            List<GroupOutcome> outcomes = cluster.plans.isEnabled() ? cluster.plans.execute(batch) : null;
            for (int i = 0; i < batch.commands().size(); i++) {
                if (!(batch.commands().get(i) instanceof HostCommand ofHosts)) {
                    execute(batch.host().nodeId(), batch.commands().get(i));
                } else if (outcomes.get(i) instanceof GroupOutcome.Done) {
                    executeOfHosts(batch.host().nodeId(), ofHosts);
                }
            }
        }
        TreeMap<Long, Entry> found = new TreeMap<>();
        placements.forEach(placement -> found.put(placement.groupId(), Entry.of(placement)));
        if (!found.equals(entries)) {
            long id = Stream.concat(found.keySet().stream(), entries.keySet().stream())
                    .filter(it -> !Objects.equals(found.get(it), entries.get(it)))
                    .findFirst()
                    .orElseThrow();
            report(
                    "DIFFERS_FROM_REFERENCE",
                    "group " + id + " is ",
                    Objects.toString(found.get(id), "absent"),
                    " instead of ",
                    Objects.toString(entries.get(id), "absent"));
        }
        cluster.clients.catalog().onGroups(placements);
        placements.forEach(this::publish);
        cluster.groups.values().stream()
                .filter(group -> group.placement() != null && !found.containsKey(group.id))
                .forEach(group -> group.onPlaced(null));
    }

    private void publish(GroupPlacement placement) {
        GroupGhost group = cluster.groups.computeIfAbsent(
                placement.groupId(), id -> new GroupGhost(cluster, id, Configuration.ofVoters(placement.founders())));
        if (!placement.equals(group.placement())) {
            String verb = placement.moving() ? "is moving to " : "is placed on ";
            group.trace(0, () -> "the group " + verb + EventEmitter.names(placement.target()));
            group.onPlaced(placement);
        }
    }

    private void executeOfHosts(long viaNodeId, HostCommand command) {
        cluster.trace((int) viaNodeId, GroupCatalog.GROUP_ID, () -> "has its command '" + command + "' executed");
        cluster.plans.onExecuted(command);
        if (command instanceof HostCommand.PlannedMove planned) {
            CatalogCommand.Move move = planned.move();
            Entry current = entries.get(move.groupId());
            if (current != null
                    && current.version() == move.expectedVersion()
                    && place(move.groupId(), move.hosts(), move.groupsPerHostMax())) {
                cluster.plans.onMoved(move, current.target(), current.holders());
            }
        }
    }

    private void execute(long viaNodeId, CatalogCommand command) {
        long groupId = command.groupId();
        cluster.trace(
                (int) viaNodeId,
                GroupCatalog.GROUP_ID,
                () -> "has its command '" + command.getClass().getSimpleName() + "' of group " + groupId + " executed");
        Entry current = entries.get(groupId);
        if (command instanceof CatalogCommand.Create create) {
            if (current == null
                    && !deleted.contains(groupId)
                    && place(groupId, create.hosts(), create.groupsPerHostMax())
                    && groupId != PlanOracle.PLACED_GROUP) {
                count(viaNodeId, Verb.CREATE, groupId, nodeIds(create.hosts()));
            }
        } else if (command instanceof CatalogCommand.Move move) {
            if (current != null) {
                move(viaNodeId, current, move);
                cluster.plans.onMovedByOperator();
            }
        } else if (command instanceof CatalogCommand.Restore restore) {
            if (current != null
                    && current.version() == restore.replacedVersion()
                    && place(groupId, restore.hosts(), restore.groupsPerHostMax())) {
                entries.get(groupId).holders().retainAll(restore.hosts());
                cluster.groups.get(groupId).onPlaced(null);
                Member first = new Member(viaNodeId, version);
                cluster.groups.put(groupId, new GroupGhost(cluster, groupId, Configuration.ofVoters(List.of(first))));
            }
        } else if (command instanceof CatalogCommand.FinishMove finish) {
            if (current != null && current.moving() && current.version() == finish.version()) {
                version++;
                entries.put(groupId, new Entry(current.version(), current.target(), current.target(), false));
                cluster.plans.onMoveEnded(groupId);
            }
        } else if (entries.remove(groupId) != null) {
            version++;
            deleted.add(groupId);
            cluster.plans.onMoveEnded(groupId);
            count(viaNodeId, Verb.DELETE, groupId, List.of());
        }
    }

    private void move(long viaNodeId, Entry current, CatalogCommand.Move move) {
        boolean conditional = move.expectedVersion() != CatalogCommand.Move.ANY_VERSION;
        if (conditional && move.expectedVersion() != current.version()
                || !place(move.groupId(), move.hosts(), move.groupsPerHostMax())) {
            return;
        }
        if (!conditional) {
            count(viaNodeId, Verb.MOVE, move.groupId(), nodeIds(move.hosts()));
            return;
        }
        List<Member> added = move.hosts().stream()
                .filter(it -> !current.target().contains(it))
                .toList();
        List<Member> removed = current.target().stream()
                .filter(it -> !move.hosts().contains(it))
                .toList();
        if (added.isEmpty()
                && removed.isEmpty()
                && fences.contains(new Fence(viaNodeId, move.groupId(), move.expectedVersion()))) {
            // A host lifts the fence of a recovery, which answers no request.
            return;
        } else if (added.size() + removed.size() != 1) {
            report(
                    "MEMBER_CHANGE_LOST",
                    "the change of one member moves g",
                    move.groupId(),
                    " from ",
                    current,
                    " to ",
                    nodeIds(move.hosts()));
        }
        count(
                viaNodeId,
                added.isEmpty() ? Verb.REMOVE_MEMBER : Verb.ADD_MEMBER,
                move.groupId(),
                nodeIds(added.isEmpty() ? removed : added));
    }

    private static List<Long> nodeIds(List<Member> hosts) {
        return hosts.stream().map(Member::nodeId).sorted().toList();
    }

    private boolean place(long groupId, List<Member> hosts, int groupsPerHostMax) {
        Entry current = entries.get(groupId);
        SortedSet<Member> holders = current == null ? new TreeSet<>() : new TreeSet<>(current.holders());
        for (Member host : hosts) {
            long held = entries.values().stream()
                    .filter(entry -> entry.holders().contains(host))
                    .count();
            if (holders.add(host) && held >= groupsPerHostMax) {
                return false;
            }
        }
        entries.put(groupId, new Entry(++version, new TreeSet<>(hosts), holders, current != null));
        return true;
    }

    private void count(long viaNodeId, Verb verb, long groupId, List<Long> nodeIds) {
        Request request = new Request(viaNodeId, new CatalogChange(verb, groupId, nodeIds));
        Tally tally = tallyOf(request);
        tally.executed++;
        check(request, tally);
    }

    private void report(String code, Object... story) {
        cluster.catalogGroup.report(CATALOG, code, story);
    }
}
