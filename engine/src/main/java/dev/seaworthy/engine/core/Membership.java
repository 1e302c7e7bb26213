package dev.seaworthy.engine.core;

import dev.seaworthy.engine.core.probe.ReplicaProbe;

/**
 * Membership changes (§6, thesis chapter 4). A configuration takes effect as soon as it is appended, and there is only
 * one change at a time. Whichever leader commits a joint configuration also replaces it with the new one.
 */
final class Membership {
    private final CoreState state;
    private final Replication replication;
    private final LeadershipPolicy policy;

    Membership(CoreState state, Replication replication, LeadershipPolicy policy) {
        this.state = state;
        this.replication = replication;
        this.policy = policy;
    }

    /** Appends the first step towards the target. The number of the admission is its index. */
    Admission change(MembershipChange change, long rollCall) {
        if (!(state.role instanceof Leader leader)) {
            return new Admission(0, Reason.NOT_LEADER);
        }
        Reason refusal = whyNot(leader, change, rollCall);
        if (refusal != null) {
            return new Admission(0, refusal);
        }
        return new Admission(
                replication.appendConfiguration(
                        leader, ConfigurationChange.firstStep(state.configuration(), change.target())),
                null);
    }

    /** Continues a membership change after commitIndex has grown, whichever leader began the change. */
    void onCommit(Leader leader) {
        if (!state.isConfigurationCommitted()) {
            return;
        }
        Configuration configuration = state.configuration();
        if (configuration.isJoint()) {
            replication.appendConfiguration(leader, ConfigurationChange.left(configuration));
        } else if (!configuration.voters().contains(state.self())) {
            // Thesis §4.2.2: a removed leader leads until the configuration without it is committed, and no longer.
            state.probes.hit(ReplicaProbe.LEADER_REMOVES_ITSELF);
            replication.sendCommit(leader);
            policy.stepDown(leader, Reason.REMOVED);
        }
    }

    private Reason whyNot(Leader leader, MembershipChange change, long rollCall) {
        // Ongaro's correction of 2015 to thesis §4.1: before it has committed an entry of its own term, a leader may
        // not know of a configuration that another leader committed.
        if (!leader.hasCommittedInTerm(state.commitIndex)) {
            state.probes.hit(ReplicaProbe.CHANGE_BEFORE_FIRST_COMMIT);
            return Reason.TERM_NOT_COMMITTED;
        }
        if (!state.isConfigurationCommitted() || state.configuration().isJoint()) {
            return Reason.CHANGE_PENDING;
        }
        if (state.entryRefusal() != null) {
            return state.entryRefusal();
        }
        if (leader.transfer() != null) {
            return Reason.TRANSFERRING;
        }
        if (change.expectedIndex() != state.configurations.activeIndex()) {
            return Reason.CONFIGURATION_CHANGED;
        }
        if (change.target().equals(state.configuration())) {
            return Reason.NOTHING_TO_CHANGE;
        }
        for (Member voter : change.target().voters()) {
            if (!state.configuration().voters().contains(voter) && !isCaughtUp(leader, voter)) {
                return Reason.NOT_CAUGHT_UP;
            }
        }
        if (change.target().voters().stream()
                .anyMatch(it -> !state.configuration().voters().contains(it)
                        && !leader.progressOf(it).mayVote())) {
            // Its next reply shows whether it was rolled back, and the change can wait for that.
            return Reason.VOTERS_MISSING;
        }
        boolean sameVoters =
                change.target().voters().equals(state.configuration().voters());
        return sameVoters || couldElect(leader, change.target(), rollCall) ? null : Reason.VOTERS_MISSING;
    }

    /**
     * Whether enough voters of this configuration answer and would vote. If they did not, and this leader failed right
     * after appending it, the change could neither be committed nor be undone, because no leader could be elected.
     */
    private boolean couldElect(Leader leader, Configuration configuration, long rollCall) {
        return configuration.isQuorum(member -> {
            Progress peer = leader.progressOf(member);
            boolean there = peer != null && peer.readSequence() >= rollCall && isResponsive(peer);
            return member.equals(state.self()) || there && peer.mayVote();
        });
    }

    /**
     * How long the answers to a roll call may take beyond the usual allowance; 0 if that is enough. A sole voter's
     * commits cross no link, so it waits while enough of the new voters keep replying to earlier messages.
     */
    long slowAnswersNanos(Configuration target) {
        return state.role instanceof Leader leader
                        && state.configuration().isQuorum(state.self()::equals)
                        && couldElect(leader, target, 0)
                ? state.roundMaxNanos()
                : 0;
    }

    private boolean isResponsive(Progress peer) {
        return state.nowNanos - peer.contactNanos() < state.limits().electionTimeoutMaxNanos();
    }

    /**
     * Thesis §4.2.1: a new voter that lags behind would only delay commits. The leader measures this, so that operators
     * do not have to guess.
     */
    private boolean isCaughtUp(Leader leader, Member member) {
        Progress peer = leader.progressOf(member);
        return peer != null
                && state.configuration().learners().contains(member)
                && peer.isCaughtUp(
                        state.log.lastIndex(), state.nowNanos, state.limits().electionTimeoutMinNanos())
                && isResponsive(peer);
    }
}
