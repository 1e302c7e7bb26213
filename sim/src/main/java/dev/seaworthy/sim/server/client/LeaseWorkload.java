package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.Put;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.scenario.RequestFeature;
import dev.seaworthy.sim.server.oracle.ServerOracles;
import java.util.List;

/** Operations on leases. Stateless. */
final class LeaseWorkload {
    private static final int TTL_SECONDS_MAX = 4;
    private static final int HELD_UNITS_MAX = 10;

    private LeaseWorkload() {}

    static void perform(Operation operation, ClientLibrary library) {
        DrawSequence draws = operation.draws;
        long lease = anyLease(operation);
        long ttlSeconds = draws.percent(3) ? Lease.TTL_SECONDS_MAX + 1 : draws.below(TTL_SECONDS_MAX + 1);
        switch (draws.below(12)) {
            case 0, 1 -> operation.perform(library, new LeaseRequest.Grant(chosenLease(operation), ttlSeconds));
            case 2 -> operation.perform(library, new LeaseRequest.Grant(0, ttlSeconds));
            case 3 -> operation.perform(library, new LeaseRequest.Revoke(lease));
            case 4 -> operation.perform(library, new LeaseRequest.Renew(List.of(lease, anyLease(operation))));
            case 5 -> operation.perform(library, new LeaseRequest.KeepAlive(lease));
            case 6, 7 -> operation.perform(library, new LeaseRequest.TimeToLive(lease, draws.percent(50)));
            case 8 -> operation.perform(library, new LeaseRequest.ListLeases());
            default -> hold(operation, library);
        }
    }

    /** The id of a lease that exists, or of one that may not. Never that of a token. */
    static long anyLease(Operation operation) {
        List<Lease> leases = operation.store().leases();
        long id = leases.isEmpty() || operation.draws.percent(15)
                ? 0
                : operation.draws.oneOf(leases).id();
        return id > 0 ? id : chosenLease(operation);
    }

    private static long chosenLease(Operation operation) {
        return 1L + operation.draws.below(ServerOracles.CHOSEN_LEASE_MAX);
    }

    /** Keeps a lease with a key alive for a while. */
    private static void hold(Operation operation, ClientLibrary library) {
        operation.begin(() -> "hold a lease");
        ClientLibrary.SessionListener listener = new ClientLibrary.SessionListener() {
            @Override
            public void onGranted(long lease) {
                Put put = new Put(KeyWorkload.keys(operation).key(), operation.uniqueValue(), false, lease, false);
                KeyWorkload.write(operation, library, put, outcome -> {});
                if (KeyWorkload.keys(operation).uses(RequestFeature.FOLLOW_UPS, 60)) {
                    onGranted(lease);
                }
            }

            @Override
            public void onEnded() {
                operation.end("ended");
            }
        };
        closeLater(operation, library.session(operation, 1L + operation.draws.below(2), null, listener));
    }

    /** Closes a session at a drawn time, mostly by revoking its lease. */
    static void closeLater(Operation operation, ClientLibrary.Session session) {
        operation.after(
                operation.draws.between(1, operation.units(HELD_UNITS_MAX)),
                () -> session.close(operation.draws.percent(70)));
    }
}
