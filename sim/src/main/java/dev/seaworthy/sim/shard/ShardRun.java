package dev.seaworthy.sim.shard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.server.repair.ServiceCommands;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.group.GroupGhost;
import dev.seaworthy.sim.group.GroupWorkload;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.scenario.ShardScenarios;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.ServiceStates;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * One run of a service that is divided by key. The commands of all groups are committed one at a time, and a group
 * learns of another only through committed commands, so their newest states always belong together. Not thread safe.
 * Internal: not part of the supported API.
 */
@OutsideTheWorld
@ApiStatus.Internal
public final class ShardRun<S> implements GroupWorkload {
    /** After the heal, for the clients, the outboxes and the timers of the application. */
    private static final long SETTLING_MINUTES = 5;

    private final World world;
    private final Definition definition;
    private final ShardedApplication<S> application;
    private final ShardClients<S> clients;
    private final SimRelays<S> relays;
    private final ShardOracle<S> oracle;
    private final List<State> states;
    private boolean isRestoring;

    public ShardRun(HostCluster cluster, ShardedApplication<S> application) {
        this.application = application;
        world = cluster.world;
        definition = ((MemoryMachine) application.service().inMemory()).definition();
        KeyRouter router = new KeyRouter(ShardScenarios.groupsOf(world.scenario()));
        states = new ArrayList<>(Collections.nCopies(router.groups(), State.EMPTY));
        clients = new ShardClients<>(cluster, application, router);
        relays = new SimRelays<>(
                cluster, application, definition.outboxes(), new ShardClients<>(cluster, application, router));
        oracle = new ShardOracle<>(cluster, application, definition, relays.delivered);
    }

    @Override
    public int groups() {
        return states.size();
    }

    @Override
    public Specification specificationOf(GroupGhost group) {
        return new ExactAnswers(group);
    }

    @Override
    public LongFunction<OutboxListener> relaysOf(HostProcess process) {
        return relays.of(process);
    }

    @Override
    public void addClient(long forNanos, DrawSequence draws, Runnable done) {
        if (isRestoring) {
            done.run();
        } else {
            clients.add(forNanos, draws, done);
        }
    }

    @Override
    public void onExecuted(GroupGhost group, StateMachine machine) {
        State state = application.unwrap().apply(machine).state();
        State before = states.set((int) group.id - 1, state);
        if (!isRestoring && before.rows().digest() != state.rows().digest()) {
            oracle.checkAlways(states, "after entry " + state.position() + " of group " + group.id);
        }
    }

    @Override
    public ServiceCommands commands() {
        LongFunction<StateMachineHandle> groups = clients.connect(0, "", _ -> {});
        return (groupIds, request) -> {
            Map<Long, String> replies = new TreeMap<>();
            // One after the other, because a simulated client admits few requests.
            for (long id : groupIds) {
                CompletableFuture<byte[]> reply = groups.apply(id).execute(request.getBytes(UTF_8));
                var _ = world.runUntil(TimeUnit.MINUTES.toNanos(SETTLING_MINUTES), reply::isDone);
                if (reply.state() == Future.State.SUCCESS) {
                    replies.put(id, new String(reply.resultNow(), UTF_8));
                }
            }
            return replies;
        };
    }

    @Override
    public void onSaved(List<byte[]> backups, DrawSequence draws) throws IOException {
        oracle.checkBackup(backups, 1 + draws.below(3 * groups()));
    }

    @Override
    public void setRestoring(boolean restoring) {
        isRestoring = restoring;
        if (restoring) {
            // What they have seen is about to be undone.
            clients.abortAll();
        } else {
            oracle.checkAlways(states, "after the restore");
        }
    }

    @Override
    public void settle(Runnable then) {
        clients.start(() -> oracle.checkOtherNumber(clients.connect(0, "", _ -> {}), states), failure -> {
            if (failure != null) {
                clients.report("a client with another number of groups", failure);
            }
        });
        awaitEnd(world.now() + TimeUnit.MINUTES.toNanos(SETTLING_MINUTES), then);
    }

    private void awaitEnd(long deadlineNanos, Runnable then) {
        boolean isLate = world.now() >= deadlineNanos;
        String waiting = new ServiceStates(definition, states).firstWaiting();
        if (clients.areIdle() && relays.tasks.areIdle() && waiting == null) {
            if (oracle.holdsEventually(states, isLate)) {
                then.run();
                return;
            }
        } else if (isLate) {
            world.report(
                    "Eventually",
                    waiting == null ? "CLIENT_RUNS" : "NOT_DELIVERED",
                    waiting == null ? "a script or a handler has not ended" : waiting + " still has messages",
                    ", " + SETTLING_MINUTES + " minutes after the last fault");
        }
        world.after(world.timeoutNanos(), () -> awaitEnd(deadlineNanos, then));
    }

    @Override
    public void close() {
        clients.abortAll();
        relays.tasks.abortAll();
    }
}
