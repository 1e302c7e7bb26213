package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.Obligation;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.scenario.FailureSignature;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Limits the number and the total time of the outages that one group causes itself, while no fault begins or ends and
 * the operator does nothing.
 */
final class OutageBudget {
    /**
     * Enough for a faulty leader, a successor that turns out to be faulty too, and two transfers for priority or
     * balance.
     */
    private static final int OUTAGES_MAX = 4;

    /** A broken member may be tried as the leader after this many units, and then at doubling intervals. */
    private static final int BACKOFF_UNITS = 16;

    /** A leader can know that a member with one of these would not take over. */
    private static final Set<FaultKind> EVIDENT =
            EnumSet.of(FaultKind.CRASH, FaultKind.KILL, FaultKind.PAUSE, FaultKind.FULL_DISK, FaultKind.STALL_DATABASE);

    private final World world;
    private final ServiceModel service;
    private final List<String> outages = new ArrayList<>();
    /** By leader and successor, when the last transfer for a priority has begun. */
    private final Map<List<Object>, Long> preferredNanos = new LinkedHashMap<>();

    private long renewedNanos;
    private long settlingNanos;
    private long disturbances;

    /** Whether a broken member has been the preferred leader since the budget was renewed. */
    private boolean prefersBrokenMember;

    OutageBudget(World world, ServiceModel service) {
        this.world = world;
        this.service = service;
    }

    void renew() {
        forgetOutages();
        prefersBrokenMember = false;
        renewedNanos = world.now();
        disturbances = world.disturbances().count();
    }

    void forgetOutages() {
        outages.clear();
        settlingNanos = 0;
    }

    private long undisturbedNanos() {
        if (disturbances != world.disturbances().count()) {
            renew();
        }
        return world.now() - renewedNanos;
    }

    /** The group has interrupted a member that had to serve. */
    void charge(String outage) {
        if (undisturbedNanos() > 0 && outages.add(outage) && outages.size() > OUTAGES_MAX + 2 * retries()) {
            report(
                    Obligation.AVAILABILITY,
                    "OUTAGE_BUDGET",
                    "without a new fault, the service was interrupted by ",
                    String.join(", ", outages));
        }
    }

    /**
     * How often the backoff of a broken, preferred member may have ended. Each time costs a transfer, and the
     * replacement of the new leader.
     */
    private int retries() {
        long backoffs = undisturbedNanos() / (BACKOFF_UNITS * world.scenario().progressUnitNanos());
        prefersBrokenMember |= isBrokenMemberPreferred();
        return prefersBrokenMember ? Math.max(0, Long.SIZE - 2 - Long.numberOfLeadingZeros(backoffs + 1)) : 0;
    }

    /** A member is preferred for a better priority than all healthy voters have. For balance, any host may be. */
    private boolean isBrokenMemberPreferred() {
        int broken = bestPriority(/* isHealthy= */ false);
        return broken < (world.scenario().hosts() == null ? bestPriority(/* isHealthy= */ true) : Integer.MAX_VALUE);
    }

    private int bestPriority(boolean isHealthy) {
        return service.replicas.oracles().committedConfiguration().voters().stream()
                .filter(service::runs)
                .mapToInt(it -> (int) it.nodeId())
                .filter(node -> service.isHealthy(node) == isHealthy)
                .map(node -> world.scenario().machines().get(node - 1).electionPriority())
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    /** A healthy majority has not served for this long since the last check. */
    void onSettling(long nanos) {
        long allowedNanos = (1 + retries())
                * (TimeBound.ELECTION.nanos(world.scenario()) + TimeBound.DETECTION.nanos(world.scenario()));
        settlingNanos += nanos;
        if (settlingNanos > allowedNanos) {
            report(
                    Obligation.AVAILABILITY,
                    "OUTAGE_BUDGET",
                    "without a new fault, a healthy majority has not served for ",
                    settlingNanos / 1_000_000,
                    " ms in total");
        }
    }

    /** The faults of an unstable preferred member renew the budget, but not its right to lead. */
    void onTransferForPriority(int leader, Member target, long begunNanos) {
        Long lastNanos = preferredNanos.put(List.of(leader, target), begunNanos);
        if (lastNanos != null
                && begunNanos - lastNanos < (BACKOFF_UNITS - 2) * world.timeoutNanos()
                && world.disturbances().healthyNanos(leader) > world.now() - lastNanos) {
            report(
                    Obligation.AVAILABILITY,
                    "OUTAGE_BUDGET",
                    Sentence.node(leader),
                    " hands over to ",
                    Sentence.node(target.nodeId()),
                    " for its priority again, without a backoff");
        }
    }

    /** A transfer has blocked writes until its timeout. */
    void onFutileTransfer(int leader, int target) {
        if (undisturbedNanos() > TimeBound.DETECTION.nanos(world.scenario())
                && service.isHealthy(leader)
                && world.faults().suffers(target, EVIDENT::contains)) {
            report(
                    Obligation.AVAILABILITY,
                    "FUTILE_TRANSFER",
                    Sentence.node(leader),
                    " has blocked writes to hand over to ",
                    Sentence.node(target),
                    ", which has long been broken");
        }
    }

    /** A leader that was elected at this time steps down because of its disk. */
    void onSteppedDownForItsDisk(int node, long electedNanos) {
        if (world.disturbances().calmNanos() >= world.now() - Math.max(0, electedNanos - world.timeoutNanos())) {
            report(
                    Obligation.COMMIT.property,
                    "NEEDLESS_STEP_DOWN",
                    Sentence.node(node),
                    " steps down because its disk is slow, although all disks are equally slow and no fault is active");
        }
    }

    /** A follower ends the term of a leader that was elected at this time, because it finds that slow. */
    void onSlowLeaderReplaced(int follower, int leader, long electedNanos) {
        // A leader may still be applying the entries that it missed before its election.
        long sinceNanos = electedNanos - TimeBound.ELECTION.nanos(world.scenario());
        if (world.disturbances().healthyNanos(leader) >= world.now() - Math.max(0, sinceNanos)
                && !world.network().hasStalled(sinceNanos)) {
            report(
                    Obligation.AVAILABILITY,
                    "HEALTHY_LEADER_REPLACED",
                    Sentence.node(follower),
                    " replaces ",
                    Sentence.node(leader),
                    " for being slow, although that has had no fault");
        }
    }

    private void report(String property, String code, Object... story) {
        service.replicas.report(new FailureSignature(property, code), story);
    }
}
