package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.retry.MemberReply;
import dev.seaworthy.server.group.GroupReply;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The connections between clients and hosts. Partitions do not affect them, so clients reach hosts that are cut off.
 * While frames are lost or late, so are calls and replies; no call arrives twice.
 */
public final class ClientNetwork {
    static final long CLUSTER_ID = 1;

    private static final int LOSS_PERCENT = 10;
    private static final int LATE_PERCENT = 15;
    private static final int LATE_TIMEOUTS_MAX = 4;

    final ServedWorld world;

    private final CatalogHistory catalog;
    private final DrawSequence draws;
    private int clients;

    /** Requests without an outcome, and calls and replies in flight. */
    private int busy;

    /** @param hosts yields the committed configuration of the catalog */
    public ClientNetwork(ServedWorld world, Supplier<Configuration> hosts) {
        this.world = world;
        catalog = new CatalogHistory(hosts);
        draws = world.draws(RandomStream.CONNECTION, 0, 0);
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
     * Makes one attempt. At most one of the listeners is called, and none if the call or its reply is lost.
     *
     * @param broken gets the failure of the connection
     */
    <T> void send(int node, HostCall<T> call, Consumer<GroupReply<T>> client, Consumer<MemberReply> broken) {
        // A change of the hosts that arrives late would apply to whatever disk has the node id by then.
        carry(call.groupId() != GroupCatalog.GROUP_ID || !call.writes(), () -> {
            ClientPort port = world.port(node);
            if (port == null) {
                carry(false, () -> broken.accept(new MemberReply.Failed(true, "connection refused")));
            } else {
                port.serve(
                        call,
                        reply -> carry(true, () -> client.accept(reply)),
                        () -> carry(false, () -> broken.accept(new MemberReply.Failed(false, "connection reset"))));
            }
        });
    }

    private void carry(boolean mayBeLate, Runnable arrival) {
        if (world.losesFrames() && draws.percent(LOSS_PERCENT)) {
            return;
        }
        long frameNanos = world.scenario().network().delayMaxNanos();
        long nanos = mayBeLate && world.delaysFrames() && draws.percent(LATE_PERCENT)
                ? draws.logUniform(frameNanos, LATE_TIMEOUTS_MAX * world.timeoutNanos())
                : draws.between(frameNanos / 4, frameNanos);
        busy++;
        world.after(nanos, () -> {
            busy--;
            arrival.run();
        });
    }
}
