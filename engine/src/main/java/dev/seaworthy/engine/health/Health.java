package dev.seaworthy.engine.health;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.group.HostHealth;
import dev.seaworthy.engine.group.HostStatus;
import dev.seaworthy.engine.health.MemberHealth.Promotion;
import dev.seaworthy.engine.host.ReadOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Judges the health of a member or a host by its status. Pure functions. */
public final class Health {
    public static final String LINEARIZABLE_READ = "linearizable_read";
    public static final String SERIALIZABLE_READ = "serializable_read";
    public static final String DATA_CORRUPTION = "data_corruption";
    public static final String PROGRESS = "progress";

    /** What is wrong with a replica that is stalled. */
    public static final String STALLED = "it does not apply the entries that are committed";

    /** The checks that {@code /readyz} consists of. */
    public static final List<String> READINESS =
            List.of("replica", "member", "leader", "disk", "groups", PROGRESS, LINEARIZABLE_READ);

    /** The checks that are made only on request. */
    public static final List<String> OPTIONAL = List.of(SERIALIZABLE_READ, DATA_CORRUPTION, "non_learner");

    static final String NO_LEADER = "RAFT NO LEADER";

    private Health() {}

    /**
     * Whether a member with a disk in this condition can do its part, that is, acknowledge writes in acceptable time. A
     * disk that is merely busy can.
     */
    public static boolean isDiskUsable(DiskCondition disk) {
        return switch (disk) {
            case OK, SLOW, BUSY -> true;
            case STALLED, FULL, FAILED -> false;
        };
    }

    /** Whether the replica's loop is running and has not halted. */
    private static HealthCheckResult replica(MemberHealth now) {
        if (now.halt() != null) {
            return new HealthCheckResult("replica", "it has halted: " + now.halt());
        }
        return now.running() ? HealthCheckResult.passed("replica") : new HealthCheckResult("replica", "it has stopped");
    }

    /** The conditions for sending clients to this member, except for the linearizable read that proves them. */
    public static HealthReport ofMember(MemberHealth now) {
        Status replica = now.replica();
        DiskCondition disk = now.disk();
        List<HealthCheckResult> checks =
                new ArrayList<>(List.of(replica(now), member(replica, now.promotion()), leader(replica), disk(disk)));
        checks.add(new HealthCheckResult(PROGRESS, now.condition().stalled() ? STALLED : ""));
        if (now.provisional() && replica.leaderId() != 0) {
            // The probe's own read could succeed before the one that ends the provisional state.
            checks.add(new HealthCheckResult(LINEARIZABLE_READ, "it has not caught up since its start"));
        }
        checks.addAll(ofEtcd(now));
        return new HealthReport(checks, disk == DiskCondition.FULL || now.storeFull());
    }

    /**
     * The same for a host. A few failed groups, or the catalog, must not take the other groups out of service, once its
     * replicas have caught up.
     */
    public static HealthReport ofHost(HostHealth health) {
        HostStatus now = health.status();
        boolean knowsLeader =
                now.groups() == 0 ? now.catalogLeaderId() != 0 : now.groups() > now.halted() + now.leaderless();
        return new HealthReport(
                List.of(
                        HealthCheckResult.passed("replica"),
                        member(now.self(), now.hosts()),
                        new HealthCheckResult("leader", knowsLeader ? "" : "no replica knows a leader"),
                        disk(health.disk()),
                        groups(health),
                        progress(health),
                        new HealthCheckResult(DATA_CORRUPTION, corruption(health))),
                health.disk() == DiskCondition.FULL);
    }

    private static HealthCheckResult progress(HostHealth health) {
        return new HealthCheckResult(
                PROGRESS,
                health.stalled() > health.status().groups() / 2
                        ? health.stalled() + " replicas do not apply the entries that are committed"
                        : "");
    }

    private static String corruption(HostHealth health) {
        if (!health.damaged().isEmpty()) {
            return "the databases of groups " + health.damaged() + " are damaged";
        }
        long self = health.status().self().nodeId();
        List<Long> diverged = health.divergences().entrySet().stream()
                .filter(group -> group.getValue().stream()
                        .anyMatch(it -> it.isOfState() && it.member().nodeId() == self))
                .map(Map.Entry::getKey)
                .toList();
        return diverged.isEmpty() ? "" : "its state of groups " + diverged + " differs from that of other hosts";
    }

    private static String corruption(MemberHealth now) {
        return now.condition().divergences().stream()
                .filter(it -> it.isOfState() && it.member().equals(now.replica().self()))
                .map(Divergence::describe)
                .findAny()
                .orElse(
                        now.databaseDamaged()
                                ? "its database, or a checkpoint of it, is damaged"
                                : replica(now).trouble());
    }

    private static HealthCheckResult groups(HostHealth health) {
        HostStatus now = health.status();
        String ofAll = " of " + now.groups() + " replicas ";
        if (health.opening() > 0) {
            return new HealthCheckResult(
                    "groups", "replicas that have not caught up since its start: " + health.opening());
        }
        int failed = now.halted() + health.recovering();
        return new HealthCheckResult(
                "groups", failed > now.groups() / 2 ? failed + ofAll + "have halted or lost data" : "");
    }

    /** The checks that etcd has at {@code /readyz/NAME}, other than the linearizable read. */
    private static List<HealthCheckResult> ofEtcd(MemberHealth now) {
        // The replica halts when it finds its log damaged.
        String trouble = replica(now).trouble();
        boolean learner =
                now.replica().configuration().learners().contains(now.replica().self());
        return List.of(
                new HealthCheckResult(
                        SERIALIZABLE_READ,
                        trouble.isEmpty() && now.provisional() ? "it has not caught up since its start" : trouble),
                new HealthCheckResult(DATA_CORRUPTION, corruption(now)),
                new HealthCheckResult("non_learner", learner ? "it is a learner" : ""));
    }

    private static HealthCheckResult member(Status replica, Promotion promotion) {
        if (replica.recovering()) {
            return new HealthCheckResult("member", "its disk has lost entries that it is being given back");
        }
        // A rolling restart would count on its vote.
        if (replica.configuration().learners().contains(replica.self())) {
            if (promotion == Promotion.PENDING) {
                return new HealthCheckResult("member", "it is a learner that has yet to be promoted");
            }
            if (promotion == Promotion.UNKNOWN && !replica.configurationCommitted()) {
                return new HealthCheckResult("member", "it is a learner that is being added");
            }
        }
        return member(replica.self(), replica.configuration());
    }

    private static HealthCheckResult member(Member self, Configuration members) {
        return members.contains(self)
                ? HealthCheckResult.passed("member")
                : new HealthCheckResult(
                        "member",
                        "node " + self.nodeId() + " on disk " + self.diskId() + " is no member, as far as it knows");
    }

    private static HealthCheckResult leader(Status replica) {
        return replica.leaderId() == 0
                ? new HealthCheckResult("leader", "no leader is known in term " + replica.term())
                : HealthCheckResult.passed("leader");
    }

    private static HealthCheckResult disk(DiskCondition disk) {
        return isDiskUsable(disk)
                ? HealthCheckResult.passed("disk")
                : new HealthCheckResult("disk", "it is " + disk.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Whether a linearizable read succeeded.
     *
     * @param outcome null if there was none in time
     */
    public static HealthCheckResult read(ReadOutcome outcome) {
        if (outcome == null) {
            return new HealthCheckResult(LINEARIZABLE_READ, "it was not answered in time");
        }
        return outcome instanceof ReadOutcome.Failed failed
                ? new HealthCheckResult(LINEARIZABLE_READ, failed.reason().sentence())
                : HealthCheckResult.passed(LINEARIZABLE_READ);
    }

    /** What etcd's {@code /health} gives as its reason after a read; empty if that has succeeded. */
    public static String troubleOf(ReadOutcome outcome) {
        if (outcome instanceof ReadOutcome.Failed failed && failed.reason() == Reason.NO_LEADER) {
            return NO_LEADER;
        }
        return read(outcome).isPassed() ? "" : "RANGE ERROR:" + read(outcome).trouble();
    }
}
