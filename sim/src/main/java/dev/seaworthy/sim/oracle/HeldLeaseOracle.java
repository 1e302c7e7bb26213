package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvLimits;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.port.ServerLimits;
import dev.seaworthy.sim.oracle.ghost.Check;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks what the holder of a lease relies on: unless it is revoked, a lease lasts for its whole time to live, counted
 * in true time from the moment at which its client began the last renewal that was acknowledged. A clock that runs too
 * fast shortens that in proportion. Nothing is promised if one leaps forward.
 *
 * <p>A lease also ends soon after its time. That time counts while a majority serves. Each change of leader adds the
 * time since the last entry, which is at most {@link ServerLimits.Leases#idleNanosMax}, and the time without a leader.
 *
 * <p>No time counts on standby.
 *
 * <p>Times are virtual nanoseconds. Not thread safe.
 */
public final class HeldLeaseOracle {
    /** The name of the property. */
    public static final String HELD_LEASE = "HeldLease";

    /** How much faster than true time a clock may run, in parts per million: a lease lasts longer by this part. */
    private static final int DRIFT_MAX_PPM = 10_000;

    private static final long SECOND_NANOS = 1_000_000_000;
    /** The interval of a server's background tasks, in pauses. */
    private static final int TASK_PAUSES = 4;

    /** By how much the fastest clock exceeds that; a lease may be shorter by this part. */
    private final int excessPpm;

    private final int slowestPpm;
    private final long idleNanosMax;
    /** How long a leader may take to notice that an entry is due, and to commit it. */
    private final long reactionNanos;

    private final long commitNanos;
    private final int expiriesMax;

    private final ViolationSink sink;
    private final TreeMap<Long, TrackedLease> known = new TreeMap<>();
    /** By id, the last lease that has expired. */
    private final TreeMap<Long, TrackedLease> expired = new TreeMap<>();
    /** By the index of their command, the leases that it granted or renewed. */
    private final TreeMap<Long, List<TrackedLease>> renewed = new TreeMap<>();

    private long leaptNanos = -1;
    private long calmSinceNanos = Long.MAX_VALUE;
    private long checkedNanos;
    private long appliedNanos;
    /** When the last standby has ended; {@link Long#MAX_VALUE} during one. */
    private long standbyEndNanos;

    /** A lease from its grant to its end. */
    private static final class TrackedLease {
        private final long id;
        private final long ttlNanos;
        /** Since when, and until when, its holder relies on it; 0 before anything was acknowledged. */
        private long sinceNanos;

        private long untilNanos;
        /** The command that ended it because its time was over; 0 if there is none. */
        private long endIndex;

        private long endedNanos;
        private long renewedNanos;
        /** How much of its time has certainly passed in earlier periods of service since its renewal. */
        private long spentNanos;

        TrackedLease(Lease lease) {
            id = lease.id();
            ttlNanos = lease.ttlSeconds() * SECOND_NANOS;
        }
    }

    /** Creates the oracle of one run. */
    public HeldLeaseOracle(Scenario scenario, ServerLimits limits, ViolationSink sink) {
        excessPpm = Math.max(
                0,
                scenario.machines().stream()
                                .mapToInt(MachineSpec::driftPpm)
                                .max()
                                .orElseThrow()
                        - DRIFT_MAX_PPM);
        slowestPpm = Math.min(
                0,
                scenario.machines().stream()
                        .mapToInt(MachineSpec::driftPpm)
                        .min()
                        .orElseThrow());
        idleNanosMax = limits.leases().idleNanosMax();
        reactionNanos = TASK_PAUSES * limits.calls().pauseNanos() + TimeBound.REACTION.nanos(scenario);
        commitNanos = scenario.progressUnitNanos();
        expiriesMax = scenario.server() == null
                ? KvLimits.EXPIRIES_MAX
                : scenario.server().effectiveStoreLimits().expiriesMax();
        this.sink = sink;
    }

    /** The clock of a machine leaps forward. */
    public void onClockJump(long now) {
        leaptNanos = now;
    }

    /** The first replica has applied a command of any kind, and with it a cluster time. */
    public void applied(long now) {
        appliedNanos = now;
    }

    /** The first replica has executed a command, which led to this state. */
    public void executed(long now, long index, KvCommand command, StoreView store) {
        int before = known.size();
        for (TrackedLease lease : List.copyOf(known.values())) {
            if (store.lease(lease.id) == null) {
                known.remove(lease.id);
                if (!(command instanceof LeaseCommand.Revoke)) {
                    lease.endIndex = index;
                    lease.endedNanos = now;
                    expired.put(lease.id, lease);
                    check(lease);
                }
            }
        }
        if (command instanceof LeaseCommand.Expire && before - known.size() >= expiriesMax) {
            // The others that are due have to wait for another commit.
            known.values().stream()
                    .filter(lease -> now - lease.renewedNanos >= lease.ttlNanos)
                    .forEach(lease -> lease.spentNanos -= commitNanos);
        }
        standbyEndNanos = store.lease(Lease.STANDBY) == null ? Math.min(standbyEndNanos, now) : Long.MAX_VALUE;
        if (command instanceof LeaseCommand.Grant grant && !known.containsKey(grant.id())) {
            renew(now, index, List.of(grant.id()), store);
        } else if (command instanceof LeaseCommand.Renew renewal) {
            renew(now, index, renewal.ids(), store);
        }
    }

    private void renew(long now, long index, List<Long> ids, StoreView store) {
        List<TrackedLease> leases = new ArrayList<>();
        for (long id : ids) {
            Lease lease = store.lease(id);
            if (lease != null) {
                leases.add(known.computeIfAbsent(id, absent -> new TrackedLease(lease)));
            }
        }
        for (TrackedLease lease : leases) {
            lease.renewedNanos = now;
            lease.spentNanos = 0;
        }
        renewed.put(index, leases);
    }

    /** A client learns that the command at this index has renewed a lease, which it had asked for at this time. */
    public void answered(long index, long id, long begunNanos) {
        for (TrackedLease lease : renewed.getOrDefault(index, List.of())) {
            if (lease.id == id && begunNanos + lease.ttlNanos > lease.untilNanos) {
                lease.sinceNanos = begunNanos;
                lease.untilNanos = begunNanos + lease.ttlNanos;
                check(lease);
            }
        }
    }

    /** A client library has let its user rely on a lease until now, which it had first asked for at this time. */
    public void reliedOn(long id, long begunNanos, long now) {
        TrackedLease lease = expired.get(id);
        if (lease != null && lease.endedNanos + driftNanos(lease) < now && leaptNanos < begunNanos) {
            sink.report(
                    HELD_LEASE,
                    "HOLDER_NOT_NOTIFIED",
                    "lease " + id + " was ended by ",
                    entry(lease.endIndex),
                    ", but its holder relied on it for another " + (now - lease.endedNanos) / 1_000_000 + " ms");
        }
    }

    private void check(TrackedLease lease) {
        if (lease.endIndex != 0
                && lease.untilNanos != 0
                && sink.judges(Check.LEASE_LASTS, leaptNanos < lease.sinceNanos ? null : "a clock has jumped")
                && lease.endedNanos + driftNanos(lease) < lease.untilNanos) {
            sink.report(
                    HELD_LEASE,
                    "ENDED_EARLY",
                    "lease ",
                    lease.id,
                    " was ended by ",
                    entry(lease.endIndex),
                    ", ",
                    (lease.endedNanos - lease.sinceNanos) / 1_000_000,
                    " ms after its holder had begun to renew it for ",
                    lease.ttlNanos / 1_000_000,
                    " ms");
        }
    }

    private long driftNanos(TrackedLease lease) {
        return lease.ttlNanos / 1_000_000 * excessPpm;
    }

    /**
     * Reports a lease that stays for too long. Called periodically.
     *
     * @param ledNanos since when a majority has served under one leader; {@link Long#MAX_VALUE} if none does
     * @param delayNanos what a slightly slow leader may add to a command
     */
    public void checkExpiry(long now, long ledNanos, long delayNanos) {
        long calmNanos = Math.max(ledNanos, standbyEndNanos);
        long idleNanos = bySlowestClock(now - Math.max(calmNanos, appliedNanos));
        if (!known.isEmpty() && idleNanos > idleNanosMax + reactionNanos + delayNanos) {
            sink.report(
                    HELD_LEASE,
                    "NO_ENTRY",
                    "there are leases, but the log has got no entry for " + idleNanos / 1_000_000 + " ms,",
                    " which a new leader would add to each of them");
        }
        for (TrackedLease lease : known.values()) {
            if (calmNanos != calmSinceNanos) {
                lease.spentNanos += Math.max(
                        0, clusterNanos(lease, Math.min(checkedNanos, calmNanos)) - idleNanosMax - reactionNanos);
            } else if (sink.judges(
                    Check.LEASE_EXPIRES, calmNanos == Long.MAX_VALUE ? "standby, or no majority serves" : null)) {
                long spentNanos = lease.spentNanos + clusterNanos(lease, now);
                if (spentNanos > lease.ttlNanos + lease.ttlNanos / 100 + reactionNanos + delayNanos) {
                    sink.report(
                            HELD_LEASE,
                            "STAYS",
                            "lease " + lease.id + " lasts for " + lease.ttlNanos / 1_000_000
                                    + " ms, but is still there ",
                            (now - lease.renewedNanos) / 1_000_000 + " ms after its last renewal, of which ",
                            spentNanos / 1_000_000 + " ms had to count");
                }
            }
        }
        calmSinceNanos = calmNanos;
        checkedNanos = now;
    }

    /** How far the slowest clock has advanced for a lease in the last period of service, up to this time. */
    private long clusterNanos(TrackedLease lease, long untilNanos) {
        return bySlowestClock(untilNanos - Math.max(calmSinceNanos, lease.renewedNanos));
    }

    private long bySlowestClock(long nanos) {
        return nanos <= 0 ? 0 : nanos + nanos / 1_000_000 * slowestPpm;
    }

    /** Whether there are no leases but those of tokens, which have negative ids and last while watchers use them. */
    public boolean haveEnded() {
        return known.ceilingKey(0L) == null;
    }
}
