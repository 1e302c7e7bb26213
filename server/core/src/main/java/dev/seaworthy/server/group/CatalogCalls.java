package dev.seaworthy.server.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupOutcome;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.group.GroupHost;
import dev.seaworthy.engine.group.GroupStatus;
import java.util.List;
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
        if (isValid(groupId, nodeIds, done)) {
            catalog.whenCurrent(done, () -> host.createGroup(groupId, nodeIds, it -> done.accept(replyTo(it))));
        }
    }

    /** Begins to move a group to these hosts. */
    public void move(long groupId, List<Long> nodeIds, Consumer<GroupReply<Void>> done) {
        if (isValid(groupId, nodeIds, done)) {
            catalog.whenCurrent(done, () -> host.moveGroup(groupId, nodeIds, it -> done.accept(replyTo(it))));
        }
    }

    /** Deletes a group. */
    public void delete(long groupId, Consumer<GroupReply<Void>> done) {
        if (groupId <= GroupCatalog.GROUP_ID) {
            done.accept(refused("a group id is at least 1, not " + groupId));
        } else {
            catalog.whenCurrent(done, () -> host.deleteGroup(groupId, it -> done.accept(replyTo(it))));
        }
    }

    /** Yields up to {@code limit} groups with an id above this one, in ascending order. */
    public void list(long afterGroupId, int limit, Consumer<GroupReply<Placements>> done) {
        if (limit < 1 || limit > PAGE_MAX) {
            done.accept(refused("a page has 1 to " + PAGE_MAX + " groups, not " + limit));
        } else {
            catalog.whenCurrent(done, () -> done.accept(withHosts(host.placementsAfter(afterGroupId, limit))));
        }
    }

    /** Yields the placement of a group. */
    public void placement(long groupId, Consumer<GroupReply<Placements>> done) {
        catalog.whenCurrent(done, () -> {
            GroupStatus status = host.status(groupId);
            if (status.placement() != null) {
                done.accept(withHosts(List.of(status.placement())));
            } else {
                done.accept(CatalogReads.missing(
                        groupId,
                        status.state() == GroupStatus.State.UNKNOWN
                                ? GroupOutcome.Cause.UNKNOWN_GROUP
                                : GroupOutcome.Cause.GROUP_DELETED));
            }
        });
    }

    private GroupReply<Placements> withHosts(List<GroupPlacement> groups) {
        Configuration hosts = host.status(GroupCatalog.GROUP_ID).replica().configuration();
        return new GroupReply.Done<>(new Placements(groups, hosts));
    }

    private static boolean isValid(long groupId, List<Long> nodeIds, Consumer<GroupReply<Void>> done) {
        try {
            CatalogCommand.requireValid(groupId, nodeIds);
            return true;
        } catch (IllegalArgumentException e) {
            done.accept(refused(e.getMessage()));
            return false;
        }
    }

    private static <T> GroupReply<T> refused(String message) {
        return new GroupReply.Failed<>(GroupReply.Failure.REFUSED, message);
    }

    private static GroupReply<Void> replyTo(GroupOutcome outcome) {
        if (outcome instanceof GroupOutcome.Refused refused) {
            GroupReply.Failure failure = switch (refused.cause()) {
                case UNKNOWN_GROUP, GROUP_DELETED -> GroupReply.Failure.NO_GROUP;
                case DUPLICATE_GROUP, TOO_MANY_GROUPS, UNKNOWN_HOST -> GroupReply.Failure.REFUSED;
                case NO_LEADER, STOPPED -> GroupReply.Failure.UNAVAILABLE;
                case OVERLOADED -> GroupReply.Failure.OVERLOADED;
            };
            return new GroupReply.Failed<>(failure, refused.sentence());
        }
        return outcome instanceof GroupOutcome.Done
                ? new GroupReply.Done<>(null)
                : new GroupReply.Failed<>(GroupReply.Failure.UNKNOWN, "the catalog has not answered in time");
    }
}
