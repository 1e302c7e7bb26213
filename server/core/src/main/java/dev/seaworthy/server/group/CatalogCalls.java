package dev.seaworthy.server.group;

import static dev.seaworthy.server.group.GroupReply.refused;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Serves the calls that change and read the catalog. Each reads the catalog first: a change is then refused at once if
 * the catalog has no leader, and sees all hosts that were added. See {@link GroupServerCore} for the thread rule.
 */
public final class CatalogCalls {
    /** The most groups in one page of {@link #list}. */
    public static final int PAGE_MAX = 10_000;

    /** Groups, and the hosts of the cluster at the same moment. */
    public record Placements(List<GroupPlacement> groups, Configuration hosts) {}

    private final GroupHost host;
    private final CatalogReads catalog;

    CatalogCalls(GroupHost host, CatalogReads catalog) {
        this.host = host;
        this.catalog = catalog;
    }

    /** Creates a group with a voter on each of these hosts. */
    public void create(long groupId, List<Long> nodeIds, Consumer<GroupReply<Void>> done) {
        place(groupId, nodeIds, done, listener -> host.createGroup(groupId, nodeIds, listener));
    }

    /** Creates a group with so many voters, on hosts of its choice, and yields those. */
    public void create(long groupId, int replicas, Consumer<GroupReply<List<Long>>> done) {
        if (groupId <= GroupCatalog.GROUP_ID || replicas < 1 || replicas > GroupPlacement.HOSTS_MAX) {
            done.accept(refused("a group needs an id of at least 1, and 1 to " + GroupPlacement.HOSTS_MAX
                    + " replicas, not " + groupId + " and " + replicas));
            return;
        }
        catalog.withHosts(done, hosts -> {
            Optional<String> unknown = host.placement().whyZonesAreUnknown();
            List<Member> chosen = host.placement().choose(groupId, replicas);
            if (unknown.isPresent()) {
                done.accept(new GroupReply.Failed<>(GroupReply.Failure.UNAVAILABLE, unknown.get()));
            } else if (chosen.size() < replicas) {
                done.accept(refused("group " + groupId + " needs " + replicas + " hosts, but only " + chosen.size()
                        + " have registered, have room, and are not drained: add or start one"));
            } else {
                List<Long> nodeIds =
                        chosen.stream().map(Member::nodeId).sorted().toList();
                host.placement()
                        .create(
                                groupId,
                                chosen,
                                outcome -> done.accept(GroupReply.of(outcome).withValue(nodeIds)));
            }
        });
    }

    /** Begins to move a group to these hosts. */
    public void move(long groupId, List<Long> nodeIds, Consumer<GroupReply<Void>> done) {
        place(groupId, nodeIds, done, listener -> host.moveGroup(groupId, nodeIds, listener));
    }

    private void place(
            long groupId,
            List<Long> nodeIds,
            Consumer<GroupReply<Void>> done,
            Consumer<Consumer<GroupOutcome>> command) {
        if (isValid(groupId, nodeIds, done)) {
            catalog.withHosts(done, hosts -> {
                if (areHosts(nodeIds, hosts, done)) {
                    command.accept(outcome -> done.accept(GroupReply.of(outcome)));
                }
            });
        }
    }

    /**
     * Begins to move a group off one host, onto another one, or both. Its other replicas stay, except lost ones. If
     * another move comes first, this one is not executed and may be retried, so that no change undoes another.
     *
     * @param removedId 0 to remove none
     * @param addedId 0 to add none
     */
    public void changeMembers(long groupId, long removedId, long addedId, Consumer<GroupReply<Void>> done) {
        withPlacement(groupId, done, (placement, hosts) -> {
            List<Long> nodeIds = new ArrayList<>(placement.hosts());
            nodeIds.removeAll(placement.lostHosts(hosts));
            boolean isAddedAMember = nodeIds.contains(addedId);
            nodeIds.remove(Long.valueOf(removedId));
            String members = " member of group " + groupId + ", whose members are " + placement.hosts();
            if (removedId != 0 && !placement.hosts().contains(removedId)) {
                done.accept(refused("node " + removedId + " is not a" + members));
            } else if (isAddedAMember) {
                done.accept(refused("node " + addedId + " is already a" + members
                        + ". To replace its replica, remove it, and add the node again when that move has ended"));
            } else if (addedId == 0 && nodeIds.isEmpty()) {
                done.accept(refused("group " + groupId + " needs a member: add another one, or delete it"));
            } else {
                if (addedId != 0) {
                    nodeIds.add(addedId);
                }
                if (isValid(groupId, nodeIds, done) && areHosts(nodeIds, hosts, done)) {
                    host.moveGroup(groupId, nodeIds, placement.version(), it -> done.accept(GroupReply.of(it)));
                }
            }
        });
    }

    /** Deletes a group. */
    public void delete(long groupId, Consumer<GroupReply<Void>> done) {
        if (groupId <= GroupCatalog.GROUP_ID) {
            done.accept(refused("a group id is at least 1, not " + groupId));
        } else {
            catalog.whenCurrent(done, () -> host.deleteGroup(groupId, it -> done.accept(GroupReply.of(it))));
        }
    }

    /** Yields up to {@code limit} groups with an id above this one, in ascending order. */
    public void list(long afterGroupId, int limit, Consumer<GroupReply<Placements>> done) {
        if (limit < 1 || limit > PAGE_MAX) {
            done.accept(refused("a page has 1 to " + PAGE_MAX + " groups, not " + limit));
        } else {
            catalog.withHosts(
                    done,
                    hosts -> done.accept(
                            new GroupReply.Done<>(new Placements(host.placementsAfter(afterGroupId, limit), hosts))));
        }
    }

    /** Yields the placement of a group. */
    public void placement(long groupId, Consumer<GroupReply<Placements>> done) {
        withPlacement(
                groupId,
                done,
                (placement, hosts) -> done.accept(new GroupReply.Done<>(new Placements(List.of(placement), hosts))));
    }

    private <T> void withPlacement(
            long groupId, Consumer<GroupReply<T>> done, BiConsumer<GroupPlacement, Configuration> call) {
        catalog.withHosts(done, hosts -> {
            GroupStatus status = host.status(groupId);
            if (status.placement() != null) {
                call.accept(status.placement(), hosts);
            } else {
                done.accept(CatalogReads.missing(
                        groupId,
                        status.state() == GroupStatus.State.UNKNOWN
                                ? GroupOutcome.Cause.UNKNOWN_GROUP
                                : GroupOutcome.Cause.GROUP_DELETED));
            }
        });
    }

    static boolean areHosts(List<Long> nodeIds, Configuration hosts, Consumer<GroupReply<Void>> done) {
        List<Long> known = hosts.members().stream().map(Member::nodeId).sorted().toList();
        Optional<Long> unknown =
                nodeIds.stream().filter(it -> !known.contains(it)).findFirst();
        unknown.ifPresent(nodeId -> done.accept(refused("node " + nodeId
                + " is not a host of this cluster: choose from " + known + ", or add the host first")));
        return unknown.isEmpty();
    }

    static boolean isValid(long groupId, List<Long> nodeIds, Consumer<GroupReply<Void>> done) {
        try {
            CatalogCommand.requireValid(groupId, nodeIds);
            return true;
        } catch (IllegalArgumentException e) {
            done.accept(refused(e.getMessage()));
            return false;
        }
    }
}
