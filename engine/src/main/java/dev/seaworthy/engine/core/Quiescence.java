package dev.seaworthy.engine.core;

import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Lets the heartbeats between two hosts stand in for those of the groups that they share. They only postpone timeouts:
 * they confirm no read, renew no lease and acknowledge no entry, so safety does not depend on them.
 */
final class Quiescence {
    private Quiescence() {}

    static void onHostContact(CoreState state, ToLongFunction<Member> contactNanos) {
        if (state.role instanceof Leader leader) {
            for (Progress peer : leader.peers()) {
                peer.onHostContact(contactNanos.applyAsLong(peer.member()), state.log.lastIndex());
            }
            long sinceNanos = state.nowNanos - state.limits().electionTimeoutMaxNanos();
            // Its next heartbeat is also when it steps down without a quorum.
            if (state.configuration()
                    .isQuorum(it -> it.equals(state.self()) || contactNanos.applyAsLong(it) > sinceNanos)) {
                leader.heartbeatDeadlineNanos = state.nowNanos + state.limits().heartbeatNanos();
            }
        } else if (state.role.leader() != null) {
            long nanos = contactNanos.applyAsLong(state.role.leader());
            long promisedUntilNanos = nanos + state.limits().electionTimeoutMinNanos();
            if (promisedUntilNanos > state.promisedUntilNanos) {
                state.promisedUntilNanos = promisedUntilNanos;
                state.electionDeadlineNanos = nanos + state.drawElectionTimeoutNanos();
            }
        }
    }

    static boolean isIdle(CoreState state, Predicate<Member> reachable, long rollCall) {
        if (!(state.role instanceof Leader leader)) {
            return state.role.leader() != null && state.askedReads.pending() == 0;
        }
        long lastIndex = state.log.lastIndex();
        if (state.commitIndex < lastIndex
                || state.durability.durableIndex() < lastIndex
                || state.disk != DiskCondition.OK
                || state.machineFitness != Fitness.FIT
                        && leader.peers().stream().anyMatch(it -> it.fitness(state.nowNanos) == Fitness.FIT)
                || state.usesHeadroom
                || leader.transfer() != null
                || !leader.reads().isEmpty()) {
            return false;
        }
        for (Progress peer : leader.peers()) {
            boolean upToDate = peer.matchIndex() == lastIndex && peer.mayVote() && peer.readSequence() >= rollCall;
            if (!upToDate && reachable.test(peer.member())) {
                return false;
            }
        }
        return state.configuration().isQuorum(it -> it.equals(state.self()) || reachable.test(it));
    }
}
