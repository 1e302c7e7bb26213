package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The connections between clients and hosts. All clients share one endpoint of the network. No call arrives twice. */
public final class ClientNetwork {
    static final long CLUSTER_ID = 1;

    /** The assumed size of calls and replies, which travel as objects. */
    private static final int CALL_BYTES = 120;

    final World world;
    final ServedHosts cluster;
    private final int endpoint;

    private final CatalogHistory catalog;

    private int clients;

    /** Requests without an outcome, and calls and replies in flight. */
    private int busy;

    /** @param hosts yields the committed configuration of the catalog */
    public ClientNetwork(World world, ServedHosts cluster, Supplier<Configuration> hosts) {
        this.world = world;
        catalog = new CatalogHistory(hosts);
        this.cluster = cluster;
        endpoint = world.scenario().nodes() + 1;
    }

    /** The states that the catalog has had. */
    public CatalogHistory catalog() {
        return catalog;
    }

    /** Whether no client waits for an outcome, and nothing is in flight. */
    public boolean isIdle() {
        return busy == 0;
    }

    void countBusy(int change) {
        busy += change;
    }

    DrawSequence drawsOfNewClient() {
        return world.draws(RandomStream.CONNECTION, ++clients, 0);
    }

    /**
     * Makes one attempt. At most one of the listeners is called.
     *
     * @param broken gets the failure of the connection
     * @param lost runs at once when the network drops the call or its reply
     */
    <T> void send(
            int node, HostCall<T> call, Consumer<GroupReply<T>> client, Consumer<MemberReply> broken, Runnable lost) {
        Consumer<Runnable> back = arrival -> carry(node, endpoint, true, arrival, lost);
        Runnable serve = () -> {
            ClientPort port = cluster.port(node);
            if (port == null) {
                back.accept(() -> broken.accept(new MemberReply.Failed(true, "connection refused")));
            } else {
                port.serve(
                        call,
                        reply -> back.accept(() -> client.accept(reply)),
                        () -> back.accept(() -> broken.accept(new MemberReply.Failed(false, "connection reset"))));
            }
        };
        // A change of the hosts that arrives late would apply to whatever disk has the node id by then.
        carry(endpoint, node, call.groupId() != GroupCatalog.GROUP_ID || !call.writes(), serve, lost);
    }

    private void carry(int from, int to, boolean mayBeLate, Runnable arrival, Runnable lost) {
        if (world.network().route(world.now(), from, to, 0, CALL_BYTES) == 0) {
            lost.run();
            return;
        }
        long nanos = world.network().deliveryNanos(0) - world.now();
        if (mayBeLate || nanos <= world.scenario().network().delayMaxNanos()) {
            busy++;
            world.after(nanos, () -> {
                busy--;
                arrival.run();
            });
        }
    }
}
