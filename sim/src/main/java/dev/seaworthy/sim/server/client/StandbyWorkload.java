package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.sim.server.Environment;

/** Puts the cluster on standby for a while, as following another cluster does. Not thread safe. */
final class StandbyWorkload {
    private static final int STANDBY_UNITS_MAX = 20;

    private final Environment world;
    private final int client;
    private final Libraries libraries;
    private long operations;

    /** The last operation; null before the first. */
    private Operation last;

    /** @param firstOperation a number from which on the client has no other operations */
    StandbyWorkload(Environment world, int client, Libraries libraries, long firstOperation) {
        this.world = world;
        this.client = client;
        this.libraries = libraries;
        operations = firstOperation;
    }

    /** The client's user may lack the permission for either request. */
    void begin() {
        Operation grant = next();
        grant.perform(libraries.draw(grant, 70), new LeaseRequest.Grant(Lease.STANDBY, Lease.TTL_SECONDS_MAX));
        grant.after(grant.draws.between(1, grant.units(STANDBY_UNITS_MAX)), () -> {
            Operation revoke = next();
            revoke.perform(libraries.draw(revoke, 70), new LeaseRequest.Revoke(Lease.STANDBY));
        });
    }

    /** Ends a standby that is still on, because no lease would expire otherwise. Called repeatedly after the heal. */
    void finish() {
        if ((last == null ? client == 1 : last.isEnded())
                && world.oracles().log().latest().store().lease(Lease.STANDBY) != null) {
            next().withLongTimeout()
                    .withSyncedEndpoints()
                    .perform(libraries.certifiedRoot(), new LeaseRequest.Revoke(Lease.STANDBY));
        }
    }

    private Operation next() {
        last = new Operation(world, client, operations++);
        return last;
    }
}
