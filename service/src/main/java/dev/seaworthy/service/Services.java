package dev.seaworthy.service;

import dev.seaworthy.kv.StoreView;
import dev.seaworthy.node.RaftNode;
import dev.seaworthy.service.ops.MeteredStateMachine;
import dev.seaworthy.service.ops.Meters;
import io.grpc.BindableService;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;

/** What a member offers its clients: etcd's services, the one for the application and the one for health. */
final class Services {
    private final List<BindableService> all;
    private final ApiOptions api;
    private final WatchService watches;
    private final LeaseExpiry expiry;
    private final LeaseService leases;
    private final TokenLeases tokens;

    Services(
            ServiceOptions options,
            ServiceTuning tuning,
            RaftNode node,
            MeteredStateMachine store,
            Watching watching,
            Requests requests,
            Queries queries,
            MembershipChanges changes,
            MemberLists lists,
            Headers headers,
            Leadership leadership,
            ServerThreads threads,
            Meters meters) {
        api = tuning.api();
        StoreRoom room = new StoreRoom(store::view, MeteredStateMachine.FOOTPRINT_MAX);
        CapabilityGate gate = new CapabilityGate(node, requests, store);
        KvService kv = new KvService(requests, queries, gate, room, headers, api);
        leases = new LeaseService(requests, queries, gate, room, headers, store, threads.timer(), meters);
        tokens = new TokenLeases(store, leases, api.authTokenTtl());
        WaitingLine line = new WaitingLine(kv::transact, leases::grant, queries, watching);
        watches = new WatchService(watching, headers, meters, threads::near);
        expiry = new LeaseExpiry(node, requests, store, meters);
        all = List.of(
                kv,
                watches,
                leases,
                new LockService(line, kv::transact, headers),
                new AuthService(requests, queries, gate, headers, threads.passwords(), tokens),
                new ElectionService(line, queries, watching, headers),
                new MaintenanceService(node, queries, headers, options.data(), options.version(), threads.files()),
                new StateMachineService(requests, gate, store, headers),
                new ClusterService(requests, queries, changes, lists),
                leadership.health().getHealthService());
    }

    List<BindableService> all() {
        return all;
    }

    TokenLeases tokens() {
        return tokens;
    }

    /** Starts the periodic tasks, which end with the timer. */
    void start(ScheduledExecutorService timer) {
        watches.start(timer, api.watchProgressNotifyInterval());
        expiry.start(timer);
    }

    /** Called when this member has caught up after its start. The last entry can be old, and tokens need the time. */
    void caughtUp(StoreView state) {
        if (state.auth().enabled()) {
            leases.learnTime();
        }
    }

    /** Ends the watches, keep-alive streams and lock waits whose clients require a leader. */
    void endStreamsThatRequireLeader() {
        watches.endStreamsThatRequireLeader();
        leases.endStreamsThatRequireLeader();
    }

    /** Ends the calls that would otherwise last. */
    void stop() {
        watches.stop();
    }
}
