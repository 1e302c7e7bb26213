package dev.seaworthy.sim.group.served;

import dev.seaworthy.retry.ClientCore;
import dev.seaworthy.retry.EventCursor;
import dev.seaworthy.retry.GroupTable;
import dev.seaworthy.retry.RequestOutcome;
import dev.seaworthy.retry.RetryPolicy;
import dev.seaworthy.sim.client.ClientOperation;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/**
 * One instance of the client library: a real table of groups, with bounds that are small enough to be reached, and a
 * real core for each group in use. Every request ends with one call of its listener, in a later event.
 */
public final class SimGroupClient {
    /** Each request counts as one byte. */
    private static final int PENDING_MAX = 32;

    private static final int IDLE_GROUPS_MAX = 4;

    /**
     * Who waits for a request, and for how long.
     *
     * @param deadlineNanos {@link Long#MAX_VALUE} for none
     */
    public record Caller(long deadlineNanos, Consumer<RequestOutcome> done) {}

    private final ClientNetwork network;
    private final World world;
    private final GroupTable<GroupLoop> loops;

    /** @param nearest the first host of its list; 0 for any */
    public SimGroupClient(ClientNetwork network, int nearest) {
        this.network = network;
        world = network.world;
        DrawSequence draws = network.drawsOfNewClient();
        List<Integer> nodes = new ArrayList<>();
        for (int node = 1; node <= world.scenario().nodes(); node++) {
            nodes.add(draws.below(node), node);
        }
        Collections.rotate(nodes, -Math.max(0, nodes.indexOf(nearest)));
        loops = new GroupTable<>(
                draws.logUniform(1, PENDING_MAX),
                draws.below(IDLE_GROUPS_MAX + 1),
                groupId -> new GroupLoop(network, groupId, nodes));
    }

    /**
     * Executes a command in a session.
     *
     * @param monitors yields the monitor of an attempt that has reached the host with this node id
     */
    public void execute(long groupId, ClientOperation operation, IntFunction<AttemptMonitor> monitors, Caller caller) {
        submit(
                groupId,
                core -> core.execute(world.now(), operation.encode(), operation.version(), caller.deadlineNanos()),
                monitors,
                caller);
    }

    /** Reads; otherwise like {@link #execute}. */
    public void query(long groupId, ClientOperation operation, IntFunction<AttemptMonitor> monitors, Caller caller) {
        boolean stale = operation.request() != ClientRequest.Kind.READ;
        submit(
                groupId,
                core -> core.query(world.now(), operation.encode(), stale, caller.deadlineNanos()),
                monitors,
                caller);
    }

    /** Waits for the next page of a subscription. */
    public void awaitEvents(long groupId, EventCursor cursor, Consumer<RequestOutcome> done) {
        submit(groupId, core -> core.awaitEvents(world.now(), cursor), null, new Caller(Long.MAX_VALUE, done));
    }

    /** Makes a call outside a session, with the core of this group. Its value is {@link RequestOutcome.Returned}. */
    public void call(long groupId, HostCall<?> call, RetryPolicy policy, Caller caller) {
        submit(groupId, core -> core.call(world.now(), call, policy, caller.deadlineNanos()), null, caller);
    }

    private void submit(
            long groupId, ToLongFunction<ClientCore> request, IntFunction<AttemptMonitor> monitors, Caller caller) {
        Optional<GroupLoop> loop = loops.acquire(groupId, 1);
        if (loop.isEmpty()) {
            world.after(0, () -> caller.done().accept(new RequestOutcome.Unavailable("too many requests are pending")));
            return;
        }
        network.countBusy(1);
        loop.get().submit(request, new GroupLoop.Listener(monitors, outcome -> {
            network.countBusy(-1);
            loops.release(groupId, 1).ifPresent(GroupLoop::close);
            caller.done().accept(outcome);
        }));
    }

    /** Ends all sessions. No request may be pending, and none may follow. */
    public void close() {
        loops.states().forEach(GroupLoop::close);
    }
}
