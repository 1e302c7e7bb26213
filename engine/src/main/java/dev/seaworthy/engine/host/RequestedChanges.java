package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Membership changes that the core has not accepted yet. A change waits until enough of its voters have answered a roll
 * call, for at most {@link RaftCore#rollCallTimeoutNanos}: if one of them had failed a moment ago, the new
 * configuration might never elect a leader. Not thread safe.
 */
final class RequestedChanges {
    private record Requested(
            MembershipChange change, long rollCall, long askedNanos, ProposalOutcome.Listener listener) {}

    private final RaftCore core;
    private final ReplicaObserver observer;
    private final PendingChanges accepted;
    private final ConditionTracker conditions;
    private final ArrayDeque<Requested> requested = new ArrayDeque<>();

    /** @param accepted takes the changes that the core accepts */
    RequestedChanges(RaftCore core, ReplicaObserver observer, PendingChanges accepted, ConditionTracker conditions) {
        this.core = core;
        this.observer = observer;
        this.accepted = accepted;
        this.conditions = conditions;
    }

    void add(long nowNanos, MembershipChange change, ProposalOutcome.Listener listener) {
        Requested next = new Requested(change, core.onRollCall(nowNanos), nowNanos, listener);
        if (!isDecided(nowNanos, next)) {
            requested.add(next);
        }
    }

    boolean isEmpty() {
        return requested.isEmpty();
    }

    /** Passes the waiting changes to the core again. To be called in every run. */
    void admit(long nowNanos) {
        requested.removeIf(next -> isDecided(nowNanos, next));
    }

    private boolean isDecided(long nowNanos, Requested next) {
        Admission admission = needsHaltingVoter(next.change().target())
                ? new Admission(0, Reason.VOTERS_MISSING)
                : core.onChangeMembership(nowNanos, next.change(), next.rollCall());
        if (admission.isAccepted()) {
            accepted.add(admission.number(), next.change().target(), next.listener());
        } else if (admission.refusal() == Reason.VOTERS_MISSING
                && nowNanos - next.askedNanos()
                        < core.rollCallTimeoutNanos(next.change().target())) {
            return false;
        } else {
            Reason reason = admission.refusal();
            observer.onRefused(reason);
            next.listener()
                    .onOutcome(new ProposalOutcome.Refused(reason, core.leaderId(), detail(nowNanos, next, reason)));
        }
        return true;
    }

    /** A replica that has diverged still answers roll calls, or leads, until it has saved that verdict and halts. */
    private boolean needsHaltingVoter(Configuration target) {
        List<Member> halting = conditions.divergences().stream()
                .filter(it -> it.verdict() == Divergence.Verdict.HALTED)
                .map(Divergence::member)
                .toList();
        return core.role() == RoleName.LEADER
                && !target.voters().equals(core.configuration().voters())
                && !halting.isEmpty()
                && !target.isQuorum(it -> !halting.contains(it));
    }

    private String detail(long nowNanos, Requested refused, Reason reason) {
        return reason == Reason.NOT_CAUGHT_UP
                ? LaggingMembers.describe(
                        core.status(), refused.change().target(), nowNanos - core.quorumTimeoutNanos())
                : "";
    }
}
