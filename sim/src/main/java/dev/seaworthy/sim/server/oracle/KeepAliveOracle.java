package dev.seaworthy.sim.server.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.sim.oracle.HeldLeaseOracle;
import dev.seaworthy.sim.server.oracle.CommittedLog.State;
import java.util.List;

/**
 * Checks that every grant and renewal that a member acknowledges was committed after its call arrived, and passes it on
 * to the {@link HeldLeaseOracle}. Also checks that a renewal waits only for the leader's answer. Stateless.
 */
record KeepAliveOracle(ClusterFacts cluster, CommittedLog log, HeldLeaseOracle held) {
    static final String KEEP_ALIVE = "KeepAlive";

    void ended(CallRecord<?> call) {
        Object value = call.done() == null ? null : call.done().value();
        if (value instanceof LeaseRequest.Granted granted) {
            check(call, granted.id(), granted.ttlSeconds());
        } else if (value instanceof Long ttlSeconds && call.request() instanceof LeaseRequest.KeepAlive keepAlive) {
            check(call, keepAlive.id(), ttlSeconds);
        } else if (value instanceof List<?> ttls && call.request() instanceof LeaseRequest.Renew renew) {
            for (int i = 0; i < renew.ids().size(); i++) {
                check(call, renew.ids().get(i), (Long) ttls.get(i));
            }
        }
    }

    /**
     * A follower whose disk hangs applies nothing, and must still keep its clients' leases alive. Each write that waits
     * to be applied has a committed entry of its own, so there must be enough entries that are no renewals.
     */
    void checkWaiting(int node) {
        long appliedIndex = cluster.appliedIndex(node);
        int waiting = appliedIndex < log.latest().index() ? cluster.usage(node).unapplied() : 0;
        if (waiting == 0) {
            return;
        }
        long renewals = log.after(appliedIndex).stream()
                .filter(state -> state.command() instanceof LeaseCommand.Renew)
                .count();
        if (waiting > cluster.committedIndex() - appliedIndex - renewals) {
            cluster.report(
                    KEEP_ALIVE,
                    "WAITS_FOR_APPLYING",
                    node(node),
                    " holds back the answer to a renewal until it has applied the entries after ",
                    index(appliedIndex));
        }
    }

    private void check(CallRecord<?> call, long id, long ttlSeconds) {
        if (ttlSeconds == 0) {
            if (log.since(call.committedIndex).stream()
                    .allMatch(it -> it.store().lease(id) != null)) {
                call.report(KEEP_ALIVE, "LIVE_LEASE_DENIED", "was told that lease ", id, " has ended");
            }
            return;
        }
        State backing = null;
        for (State state : log.after(call.committedIndex)) {
            boolean names = call.request() instanceof LeaseRequest.Grant
                    ? state.command() instanceof LeaseCommand.Grant grant && grant.id() == id
                    : state.command() instanceof LeaseCommand.Renew renew
                            && renew.ids().contains(id);
            Lease lease = state.store().lease(id);
            if (names && state.tookEffect() && lease != null && lease.ttlSeconds() == ttlSeconds) {
                backing = state;
            }
        }
        if (backing == null) {
            call.report(
                    KEEP_ALIVE,
                    "NOT_RENEWED",
                    "was told that lease " + id + " lasts for " + ttlSeconds + " s, but no entry after ",
                    index(call.committedIndex),
                    " says so");
        } else {
            held.answered(backing.index(), id, call.arrivedNanos);
        }
    }
}
