package dev.seaworthy.sim.shard;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineException;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.client.Subscription;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.served.SimGroupClient;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.runtime.Contract;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** Runs the scripts of a {@link ShardRun}. Not thread safe. */
@OutsideTheWorld
final class ShardClients<S> {
    private static final int SCRIPTS_PER_CLIENT_MAX = 6;

    private final HostCluster cluster;
    private final World world;
    private final ShardedApplication<S> application;
    private final KeyRouter router;
    private final Set<ClientTask> running = new LinkedHashSet<>();
    private int clients;

    ShardClients(HostCluster cluster, ShardedApplication<S> application, KeyRouter router) {
        this.cluster = cluster;
        this.application = application;
        this.router = router;
        world = cluster.world;
    }

    /** The handles of a new instance of the client library. */
    LongFunction<StateMachineHandle> connect(int nearest, String caller, Consumer<Subscription> onSubscribed) {
        SimGroupClient library = new SimGroupClient(cluster.clients, nearest);
        return groupId -> new SimHandle(cluster, library, groupId, caller, onSubscribed);
    }

    ServiceClient<S> clientOf(LongFunction<StateMachineHandle> groups) {
        return ServiceClient.of(application.service().type(), router, groups);
    }

    void add(long forNanos, DrawSequence draws, Runnable done) {
        int id = ++clients;
        List<String> callers = application.callers();
        List<Subscription> subscriptions = new ArrayList<>();
        ServiceClient<S> client =
                clientOf(connect(0, callers.isEmpty() ? "" : callers.get(id % callers.size()), subscriptions::add));
        long endNanos = world.now() + forNanos;
        int scripts = 1 + draws.below(SCRIPTS_PER_CLIENT_MAX);
        start(
                () -> {
                    for (int number = 0; number < scripts && world.now() <= endNanos; number++) {
                        run(client, id, number);
                        subscriptions.forEach(Subscription::close);
                        ClientTask.current().sleep(draws.between(0, forNanos / scripts));
                    }
                },
                failure -> {
                    subscriptions.forEach(Subscription::close);
                    if (failure != null) {
                        report("a client's script", failure);
                    }
                    done.run();
                });
    }

    void report(String code, Throwable failure) {
        world.onThrown(failure);
        world.report("Client", "THREW", code, " threw ", Stacks.describe(failure));
    }

    private void run(ServiceClient<S> client, int id, int number) throws Exception {
        Turn turn = Turn.withSleep(
                id, number, world.draws(), nanos -> ClientTask.current().sleep(nanos));
        try {
            turn.oneOf(application.scripts()).run(client, turn);
        } catch (Exception e) {
            if (!isOutcome(e instanceof CompletionException || e instanceof ExecutionException ? e.getCause() : e)) {
                throw e;
            }
        }
    }

    /** Whether a call may end with this exception. */
    private boolean isOutcome(Throwable thrown) {
        return thrown instanceof CallFailedException
                || thrown instanceof StateMachineException
                || Contract.of(application.service().type()).methods().values().stream()
                        .flatMap(it -> it.errors().values().stream())
                        .anyMatch(it -> it.type().isInstance(thrown));
    }

    /** Starts a task, which {@link #abortAll} ends. */
    void start(ClientTask.Body body, Consumer<Throwable> onEnd) {
        ClientTask[] task = {null};
        task[0] = new ClientTask(world, body, failure -> {
            running.remove(task[0]);
            onEnd.accept(failure);
        });
        running.add(task[0]);
    }

    boolean areIdle() {
        return running.isEmpty();
    }

    void abortAll() {
        List.copyOf(running).forEach(ClientTask::abort);
    }
}
