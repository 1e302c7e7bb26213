package dev.seaworthy.sim.group;

import dev.seaworthy.engine.catalog.CatalogBatch;
import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.narration.EventEmitter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the catalog with a reference after each committed batch, and the outcomes that the operator gets with what
 * the reference has executed. The reference knows no replica ids; {@link LifeCycleOracle} judges those.
 */
final class CatalogOracle {
    private static final String CATALOG = "Catalog";

    /** A request of the operator. Equal requests through one host cannot be told apart, so they are counted. */
    record Request(long viaNodeId, String verb, long groupId, List<Long> nodeIds) {
        @Override
        public String toString() {
            return verb + " g" + groupId + (nodeIds.isEmpty() ? "" : " on " + nodeIds) + " through n" + viaNodeId;
        }
    }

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

    private final GroupWorld world;
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private final TreeSet<Long> deleted = new TreeSet<>();
    private final TreeMap<Member, CatalogBatch> lastBatches = new TreeMap<>();
    private final Map<Request, Tally> tallies = new LinkedHashMap<>();
    private long version;

    CatalogOracle(GroupWorld world) {
        this.world = world;
    }

    void onSubmitted(Request request) {
        tallyOf(request).notRefused++;
    }

    void onOutcome(Request request, GroupOutcome outcome) {
        Tally tally = tallyOf(request);
        tally.notRefused -= outcome instanceof GroupOutcome.Refused ? 1 : 0;
        tally.done += outcome instanceof GroupOutcome.Done ? 1 : 0;
        check(request, tally);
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
            batch.commands().forEach(command -> execute(batch.host().nodeId(), command));
        }
        TreeMap<Long, Entry> found = new TreeMap<>();
        placements.forEach(placement -> found.put(placement.groupId(), Entry.of(placement)));
        if (!found.equals(entries)) {
            report("DIFFERS_FROM_REFERENCE", "the groups are ", found, " instead of ", entries);
        }
        placements.forEach(this::publish);
        world.groups.values().stream()
                .filter(group -> group.placement() != null && !found.containsKey(group.id))
                .forEach(group -> group.onPlaced(null));
    }

    private void publish(GroupPlacement placement) {
        GroupGhost group = world.groups.computeIfAbsent(
                placement.groupId(), id -> new GroupGhost(world, id, Configuration.ofVoters(placement.founders())));
        if (!placement.equals(group.placement())) {
            String verb = placement.moving() ? "is moving to " : "is placed on ";
            group.trace(0, () -> verb + EventEmitter.names(placement.target()));
            group.onPlaced(placement);
        }
    }

    private void execute(long viaNodeId, CatalogCommand command) {
        long groupId = command.groupId();
        Entry current = entries.get(groupId);
        if (command instanceof CatalogCommand.Create create) {
            if (current == null
                    && !deleted.contains(groupId)
                    && place(groupId, create.hosts(), create.groupsPerHostMax())) {
                count(viaNodeId, "create", groupId, create.hosts());
            }
        } else if (command instanceof CatalogCommand.Move move) {
            if (current != null && place(groupId, move.hosts(), move.groupsPerHostMax())) {
                count(viaNodeId, "move", groupId, move.hosts());
            }
        } else if (command instanceof CatalogCommand.FinishMove finish) {
            if (current != null && current.moving() && current.version() == finish.version()) {
                version++;
                entries.put(groupId, new Entry(current.version(), current.target(), current.target(), false));
            }
        } else if (entries.remove(groupId) != null) {
            version++;
            deleted.add(groupId);
            count(viaNodeId, "delete", groupId, List.of());
        }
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

    private void count(long viaNodeId, String verb, long groupId, List<Member> hosts) {
        Request request = new Request(
                viaNodeId,
                verb,
                groupId,
                hosts.stream().map(Member::nodeId).sorted().toList());
        Tally tally = tallyOf(request);
        tally.executed++;
        check(request, tally);
    }

    private void report(String code, Object... story) {
        world.groups.get(GroupCatalog.GROUP_ID).report(CATALOG, code, story);
    }
}
