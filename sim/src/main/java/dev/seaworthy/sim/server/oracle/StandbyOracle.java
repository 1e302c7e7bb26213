package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.entry;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.sim.oracle.HeldLeaseOracle;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;

/**
 * Checks that leaders expire no leases on standby. A leader may have proposed one expiry before it has applied the
 * beginning of the standby, but not two. Not thread safe.
 */
final class StandbyOracle {
    private final ClusterFacts cluster;

    /** The term of the last expiry in the current standby; 0 if there is none. */
    private long expiryTerm;

    StandbyOracle(ClusterFacts cluster) {
        this.cluster = cluster;
    }

    void executed(State state, long term) {
        if (state.store().lease(Lease.STANDBY) == null) {
            expiryTerm = 0;
        } else if (state.command() instanceof LeaseCommand.Expire) {
            if (term == expiryTerm) {
                cluster.report(
                        HeldLeaseOracle.HELD_LEASE,
                        "EXPIRY_ON_STANDBY",
                        entry(state.index()),
                        " expires leases on standby");
            }
            expiryTerm = term;
        }
    }
}
