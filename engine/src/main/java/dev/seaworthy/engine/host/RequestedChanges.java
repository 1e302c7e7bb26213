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
import java.util.Optional;

/**
 * Membership changes that the core has not accepted yet. A change waits until enough of its voters have answered a roll
 * call, for at most {@link RaftCore#rollCallTimeoutNanos}: if one of them had failed a moment ago, the new
 * configuration might never elect a leader. It also waits until the digests of its new voters have agreed, because the
 * replicas that it removes are deleted. Not thread safe.
 */
final class RequestedChanges {
    /** With this roll call, the core checks everything else, and then refuses the change. */
    private static final long UNANSWERED_ROLL_CALL = Long.MAX_VALUE;

    private record Requested(
            MembershipChange change, long rollCall, long askedNanos, ProposalOutcome.Listener listener) {}

    /** What a leader knows of the states of its members. */
    record States(ConditionTracker conditions, ExternalState external, Optional<PromotionCheck> promotions) {}

    private final RaftCore core;
    private final ReplicaObserver observer;
    private final PendingChanges accepted;
    private final States states;
    private final ArrayDeque<Requested> requested = new ArrayDeque<>();

    /** @param accepted takes the changes that the core accepts */
    RequestedChanges(RaftCore core, ReplicaObserver observer, PendingChanges accepted, States states) {
        this.core = core;
        this.observer = observer;
        this.accepted = accepted;
        this.states = states;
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
        Configuration target = next.change().target();
        if (needsHaltingVoter(target)) {
            // No answer can change that, and waiting would delay the change that replaces this one.
            refuse(next, Reason.VOTERS_MISSING, "");
            return true;
        }
        List<Member> unconfirmed = unconfirmed(nowNanos, next);
        long rollCall = unconfirmed.isEmpty() ? next.rollCall() : UNANSWERED_ROLL_CALL;
        Admission admission = keepsOnlyDamaged(target)
                ? new Admission(0, Reason.VOTERS_MISSING)
                : core.onChangeMembership(nowNanos, next.change(), rollCall);
        if (admission.isAccepted()) {
            accepted.add(admission.number(), target, next.listener());
        } else if (admission.refusal() != Reason.VOTERS_MISSING) {
            refuse(next, admission.refusal(), detail(nowNanos, next, admission.refusal()));
        } else if (nowNanos - next.askedNanos() < timeoutNanos(target, unconfirmed)) {
            return false;
        } else if (unconfirmed.isEmpty()) {
            refuse(next, Reason.VOTERS_MISSING, "");
        } else {
            refuse(
                    next,
                    Reason.NOT_CAUGHT_UP,
                    "the digest of node " + unconfirmed.get(0).nodeId() + " has not agreed with those of the voters");
        }
        return true;
    }

    private long timeoutNanos(Configuration target, List<Member> unconfirmed) {
        long forDigests =
                unconfirmed.isEmpty() ? 0 : states.promotions().orElseThrow().timeoutNanos();
        return Math.max(core.rollCallTimeoutNanos(target), forDigests);
    }

    private void refuse(Requested refused, Reason reason, String detail) {
        observer.onRefused(reason);
        refused.listener().onOutcome(new ProposalOutcome.Refused(reason, core.leaderId(), detail));
    }

    /** The learners that the change would promote, although their states are not known to be right. */
    private List<Member> unconfirmed(long nowNanos, Requested next) {
        if (states.promotions().isEmpty() || core.role() != RoleName.LEADER) {
            return List.of();
        }
        return next.change().target().voters().stream()
                .filter(core.configuration().learners()::contains)
                .filter(it -> !states.promotions().get().permits(it, nowNanos - next.askedNanos()))
                .toList();
    }

    /** A replica that has diverged still answers roll calls, or leads, until it has saved that verdict and halts. */
    private boolean needsHaltingVoter(Configuration target) {
        List<Member> halting = states.conditions().divergences().stream()
                .filter(it -> it.verdict() == Divergence.Verdict.HALTED)
                .map(Divergence::member)
                .toList();
        return core.role() == RoleName.LEADER
                && !target.voters().equals(core.configuration().voters())
                && !halting.isEmpty()
                && !target.isQuorum(it -> !halting.contains(it));
    }

    /** Only a voter with an intact database can lead, and so repair the others. */
    private boolean keepsOnlyDamaged(Configuration target) {
        return core.role() == RoleName.LEADER
                && !target.voters().isEmpty()
                && target.voters().stream().allMatch(states.external()::isAbandonedAt);
    }

    private String detail(long nowNanos, Requested refused, Reason reason) {
        return reason == Reason.NOT_CAUGHT_UP
                ? LaggingMembers.describe(
                        core.status(), refused.change().target(), nowNanos - core.quorumTimeoutNanos())
                : "";
    }
}
