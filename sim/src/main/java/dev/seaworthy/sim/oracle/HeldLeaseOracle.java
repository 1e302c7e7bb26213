package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.StoreView;
import dev.seaworthy.sim.scenario.MachineSpec;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks what the holder of a lease relies on: unless it is revoked, a lease lasts for its whole time to live, counted
 * in true time from the moment at which its client began the last renewal that was acknowledged. Nothing is promised if
 * a clock runs too fast, or leaps forward in that time.
 *
 * <p>At the end of a run, when nobody renews leases any more, all of them must end soon after their time. A new leader
 * begins to count anew, because the time of the log knows nothing of what passed after its last entry.
 *
 * <p>Times are virtual nanoseconds. Not thread safe.
 */
public final class HeldLeaseOracle {
    static final String HELD_LEASE = "HeldLease";

    /** How much faster than true time a clock may run, in parts per million: a lease lasts longer by this part. */
    private static final int DRIFT_MAX_PPM = 10_000;

    private static final long SECOND_NANOS = 1_000_000_000;
    /** How long after its time a lease may end, in longest election timeouts. */
    private static final int ENDS_WITHIN_TIMEOUTS = 20;
    /** How many new leaders may prolong the wait, so that it ends. */
    private static final int NEW_LEADERS_MAX = 100;

    private final boolean areClocksGood;
    private final long endsWithinNanos;
    private final ViolationSink sink;
    private final TreeMap<Long, Known> known = new TreeMap<>();
    /** By the index of their command, the leases that it granted or renewed and nobody was told of yet. */
    private final TreeMap<Long, List<Known>> renewed = new TreeMap<>();

    private long leaptNanos = -1;
    private long restSinceNanos = -1;
    private long electionsSeen = -1;
    private int newLeaders;

    /** A lease from its grant to its end. */
    private static final class Known {
        private final long id;
        private final long ttlNanos;
        /** Since when, and until when, its holder relies on it; 0 before anything was acknowledged. */
        private long sinceNanos;

        private long untilNanos;
        /** The command that ended it because its time was over; 0 if there is none. */
        private long endIndex;

        private long endedNanos;

        Known(Lease lease) {
            id = lease.id();
            ttlNanos = lease.ttlSeconds() * SECOND_NANOS;
        }
    }

    /** Creates the oracle of one run. */
    public HeldLeaseOracle(Scenario scenario, ViolationSink sink) {
        areClocksGood =
                scenario.machines().stream().mapToInt(MachineSpec::driftPpm).allMatch(ppm -> ppm <= DRIFT_MAX_PPM);
        endsWithinNanos = ENDS_WITHIN_TIMEOUTS * scenario.progressUnitNanos();
        this.sink = sink;
    }

    /** The clock of a machine leaps forward. */
    public void leapt(long now) {
        leaptNanos = now;
    }

    /** The first replica has executed a command, which led to this state. */
    public void executed(long now, long index, KvCommand command, StoreView store) {
        for (Known lease : List.copyOf(known.values())) {
            if (store.lease(lease.id) == null) {
                known.remove(lease.id);
                if (!(command instanceof LeaseCommand.Revoke)) {
                    lease.endIndex = index;
                    lease.endedNanos = now;
                    check(lease);
                }
            }
        }
        if (command instanceof LeaseCommand.Grant grant && !known.containsKey(grant.id())) {
            renew(index, List.of(grant.id()), store);
        } else if (command instanceof LeaseCommand.Renew renewal) {
            renew(index, renewal.ids(), store);
        }
    }

    private void renew(long index, List<Long> ids, StoreView store) {
        List<Known> leases = new ArrayList<>();
        for (long id : ids) {
            Lease lease = store.lease(id);
            if (lease != null) {
                leases.add(known.computeIfAbsent(id, absent -> new Known(lease)));
            }
        }
        renewed.put(index, leases);
    }

    /** A client learns that the command at this index was executed, which it had begun to ask for at this time. */
    public void answered(long index, long begunNanos) {
        List<Known> leases = renewed.remove(index);
        if (leases == null) {
            return;
        }
        for (Known lease : leases) {
            if (begunNanos + lease.ttlNanos > lease.untilNanos && (lease.endIndex == 0 || index < lease.endIndex)) {
                lease.sinceNanos = begunNanos;
                lease.untilNanos = begunNanos + lease.ttlNanos;
                check(lease);
            }
        }
    }

    private void check(Known lease) {
        if (lease.endIndex != 0
                && lease.endedNanos < lease.untilNanos
                && areClocksGood
                && leaptNanos < lease.sinceNanos) {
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

    /**
     * Whether there are no leases. Called repeatedly from the time on at which everything else is at rest; reports a
     * violation if a lease stays for too long.
     *
     * @param elections how many leaders there have been
     */
    public boolean haveEnded(long now, long elections) {
        if (elections != electionsSeen && newLeaders++ <= NEW_LEADERS_MAX) {
            electionsSeen = elections;
            restSinceNanos = now;
        }
        for (Known lease : known.values()) {
            // Twice its time, because clocks may run slowly.
            if (now - restSinceNanos > 2 * lease.ttlNanos + endsWithinNanos) {
                sink.report(
                        HELD_LEASE,
                        "STAYS",
                        "lease ",
                        lease.id,
                        " is still there ",
                        (now - restSinceNanos) / 1_000_000,
                        " ms after the last operation and election, although it lasts for only ",
                        lease.ttlNanos / 1_000_000,
                        " ms");
            }
        }
        return known.isEmpty();
    }
}
