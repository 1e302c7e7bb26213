package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.CatalogCommand;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.List;
import java.util.TreeMap;

/**
 * Brings the configuration of the groups that this host leads to the catalog's target: adds the new replicas as
 * learners, replaces the voters when those have caught up, and reports that to the catalog, which retires the old ones.
 *
 * <p>A leader that followed an outdated target could move the data to replicas that are being removed. Two linearizable
 * reads rule that out. A leader reads the catalog before its first step, and it reads its own group before it reports.
 * Any later leader is then elected after that second read began, and so finds at least the reported target.
 */
final class GroupMover {
    /** The progress of one move. */
    private static final class Move {
        /** The term in which this host, as the leader, has read the catalog. */
        private long fencedTerm;

        private boolean waiting;
    }

    private final HostContext host;
    private final GroupCatalog catalog;
    private final CatalogClient client;
    private final TreeMap<Long, Move> moves = new TreeMap<>();

    GroupMover(HostContext host, GroupCatalog catalog, CatalogClient client) {
        this.host = host;
        this.catalog = catalog;
        this.client = client;
    }

    /** Records whether a group with a replica on this host is moving. */
    void track(long groupId, boolean moving) {
        if (moving) {
            moves.putIfAbsent(groupId, new Move());
        } else {
            moves.remove(groupId);
        }
    }

    /** Takes or repeats the next step of every move. */
    void tick() {
        moves.forEach((groupId, move) -> {
            Group group = host.groups.get(groupId);
            GroupPlacement placement = catalog.placement(groupId);
            if (!move.waiting
                    && group.leads()
                    && placement != null
                    && placement.moving()
                    && !isReplaced(group, placement)) {
                step(move, group, placement);
            }
        });
    }

    /** A leader from before a restore runs until it is removed, and must not give its data to the new replicas. */
    private static boolean isReplaced(Group group, GroupPlacement placement) {
        return placement.founders().isEmpty()
                && placement.replicas().stream().noneMatch(it -> it.member().equals(group.id.member()));
    }

    private void step(Move move, Group group, GroupPlacement placement) {
        RaftCore core = group.core();
        long term = core.term();
        if (move.fencedTerm != term) {
            move.waiting = true;
            host.groups.get(GroupCatalog.GROUP_ID).control().readBarrier(outcome -> {
                move.waiting = false;
                move.fencedTerm = outcome instanceof ReadOutcome.Answered ? term : 0;
            });
        } else if (core.configurationIndex() <= core.commitIndex()
                && !core.configuration().isJoint()) {
            move.waiting = true;
            Configuration next = next(core.configuration(), placement.target());
            if (next.equals(core.configuration())) {
                confirm(move, group, placement);
            } else {
                MembershipChange change = new MembershipChange(core.configurationIndex(), next);
                group.changeMembership(change, outcome -> move.waiting = false);
            }
        }
    }

    private static Configuration next(Configuration current, List<Member> target) {
        List<Member> newcomers =
                target.stream().filter(it -> !current.voters().contains(it)).toList();
        return current.learners().containsAll(newcomers)
                ? Configuration.ofVoters(target)
                : new Configuration(current.voters(), List.of(), newcomers);
    }

    private void confirm(Move move, Group group, GroupPlacement placement) {
        RaftCore core = group.core();
        long term = core.term();
        group.control().readBarrier(outcome -> {
            // A follower's read succeeds too, but proves nothing about its configuration.
            if (outcome instanceof ReadOutcome.Answered && core.term() == term) {
                host.probe(HostProbe.MOVE_FINISHED);
                client.submit(
                        new CatalogCommand.FinishMove(group.groupId(), placement.version()),
                        ended -> move.waiting = false);
            } else {
                move.waiting = false;
            }
        });
    }
}
