package dev.seaworthy.sim;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvStateMachine;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.sim.scenario.WorkloadSpec;
import dev.seaworthy.sim.watch.WatchRequest;
import dev.seaworthy.sim.watch.WatchStreams;

/**
 * What one process does around its key-value store, besides answering clients: it lets leases expire, and serves
 * watchers.
 */
final class StoreService {
    private final SimNode node;
    private final World world;
    private final KvStateMachine store;
    private final SimLeaseExpiry expiry;
    private final WatchStreams streams;

    private StoreService(SimNode node, KvStateMachine store, World world) {
        this.node = node;
        this.world = world;
        this.store = store;
        expiry = new SimLeaseExpiry(node, store, world);
        streams = new WatchStreams(
                store::view,
                world.draws(),
                world.scenario().limits().electionTimeoutMaxNanos(),
                (watcher, message) -> world.watching().send(node.id(), watcher, message));
    }

    /** The service of a process that starts; null if the scenario has no use for it. */
    static StoreService of(SimNode node, StateMachine tested, World world) {
        WorkloadSpec workload = world.scenario().workload();
        return world.store() != null && (workload.hasLeases() || workload.watcherCount() > 0)
                ? new StoreService(node, (KvStateMachine) tested, world)
                : null;
    }

    /** The store has changed, and reflects the log up to this cluster time. */
    void applied(long timeNanos) {
        expiry.applied(timeNanos);
        streams.moved();
    }

    /** The store has executed a command that no other replica has executed yet. */
    void firstExecuted(long index, byte[] command) {
        if (world.scenario().workload().hasLeases()) {
            KvCommand decoded = KvCodec.decodeCommand(command);
            KvCommand meant = decoded instanceof UserCommand users ? users.command() : decoded;
            world.leases().executed(world.now(), index, meant, store.view());
            world.fencing().executed(index, meant, store.view());
        }
    }

    /** A watcher asks for a stream of events. */
    void watch(WatchRequest request) {
        streams.open(request);
    }

    /** The replica has handled everything that had arrived. */
    void ran() {
        expiry.look();
        streams.serve(node.localNow());
    }
}
