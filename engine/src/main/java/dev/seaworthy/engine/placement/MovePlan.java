package dev.seaworthy.engine.placement;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * What a {@link Planner} has decided. Immutable.
 *
 * @param moves at most one for each group, by their ids
 * @param loads of every host
 * @param stuckGroups those that must stay on a drained host, because no other one admits them in as many zones
 * @param criticalGroups how many groups the loss of one zone would stop afterwards
 */
public record MovePlan(List<Move> moves, List<Load> loads, List<Long> stuckGroups, int criticalGroups) {
    /** A group, and the hosts that it is to have instead. */
    public record Move(GroupPlacement from, List<Member> to) {}

    /** The replicas of a host. */
    public record Load(Member host, int before, int after) {}
}
