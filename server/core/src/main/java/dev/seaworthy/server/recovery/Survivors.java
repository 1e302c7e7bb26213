package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.group.ReplicaPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The replicas of one group that are left, and what a recovery makes of them. Immutable.
 *
 * @param replicas from the most to the least recent
 */
public record Survivors(List<ReplicaPosition> replicas) {
    public Survivors {
        replicas =
                replicas.stream().sorted(ReplicaPosition.BY_RECENCY.reversed()).toList();
    }

    /** Leaves out retired replicas, which a host runs until its copy of the catalog has caught up. */
    public Survivors among(GroupPlacement placement) {
        return new Survivors(replicas.stream()
                .filter(it -> placement.replicas().stream()
                        .anyMatch(placed -> placed.member().equals(it.member())))
                .toList());
    }

    /** The one whose data a recovery uses; empty if none has any. One that has lost all entries may have a database. */
    public Optional<ReplicaPosition> mostRecent() {
        return replicas.stream()
                .filter(it -> it.last().index() > 0
                        || it.recovering()
                        || !it.configuration().voters().isEmpty())
                .findFirst();
    }

    /** The most recent one, if a recovery from this other replica would lose entries that it has. */
    public Optional<ReplicaPosition> moreRecentThan(ReplicaPosition source) {
        return replicas.stream().findFirst().filter(it -> ReplicaPosition.BY_RECENCY.compare(it, source) > 0);
    }

    /** Leaves out those that may have lost entries. */
    public Survivors undamaged() {
        return new Survivors(replicas.stream().filter(it -> !it.recovering()).toList());
    }

    /** Whether they can elect a leader by themselves, so that the group needs no recovery. */
    public boolean canElect() {
        return replicas.stream()
                .filter(it -> !it.recovering())
                .findFirst()
                .map(ReplicaPosition::configuration)
                .filter(newest -> !newest.voters().isEmpty() && newest.isQuorum(this::canVote))
                .isPresent();
    }

    private boolean canVote(Member member) {
        return replicas.stream().anyMatch(it -> it.member().equals(member) && !it.recovering());
    }

    /** The hosts of a catalog that is recovered from this replica. It votes, and so do the voters that can. */
    public Configuration hostsAfterRecoveryFrom(ReplicaPosition source) {
        Map<Boolean, List<Member>> byVote = replicas.stream()
                .map(ReplicaPosition::member)
                .sorted()
                .collect(Collectors.partitioningBy(it ->
                        it.equals(source.member()) || source.configuration().isVoter(it) && canVote(it)));
        return new Configuration(byVote.get(true), List.of(), byVote.get(false));
    }
}
