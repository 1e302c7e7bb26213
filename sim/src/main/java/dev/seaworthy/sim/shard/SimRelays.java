package dev.seaworthy.sim.shard;

import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.evaluation.OutboxListener;
import dev.seaworthy.engine.machine.LeadershipListener;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.group.HostProcess;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import dev.seaworthy.typed.Declaration;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Relay;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.outbox.RelayScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Runs production's relay in each process, until that ends. Until the heal, a system outside is slow, and sometimes
 * fails before or after it has taken a message. Not thread safe.
 */
@OutsideTheWorld
final class SimRelays<S> {
    private static final int FAILURE_PERCENT = 5;

    /** By outbox, the messages for which its handler has returned. */
    final Map<String, List<Object>> delivered = new TreeMap<>();

    private final HostCluster cluster;
    private final World world;
    private final ShardedApplication<S> application;
    private final List<Declaration> outboxes;
    private final DrawSequence draws;

    /** Runs the handlers. They outlast a restore, unlike the clients. */
    final ShardClients<S> tasks;

    SimRelays(
            HostCluster cluster, ShardedApplication<S> application, List<Declaration> outboxes, ShardClients<S> tasks) {
        this.cluster = cluster;
        this.application = application;
        this.outboxes = outboxes;
        this.tasks = tasks;
        world = cluster.world;
        draws = world.draws(RandomStream.CALL, HostCluster.NO_GROUP, 0);
    }

    LongFunction<OutboxListener> of(HostProcess process) {
        LongFunction<StateMachineHandle> groups = tasks.connect(process.machine.id, "", _ -> {});
        ServiceClient<S> client = tasks.clientOf(groups);
        Relay relay = Relay.of(application.service());
        for (Declaration declared : outboxes) {
            relay = declared instanceof Outbox<?> outbox ? withHandler(relay, outbox, client) : relay;
        }
        LongFunction<LeadershipListener> relays = relay.on(groups, new Scheduler(process));
        return groupId -> (OutboxListener) relays.apply(groupId);
    }

    private <M> Relay withHandler(Relay relay, Outbox<M> outbox, ServiceClient<S> client) {
        ShardedApplication.Handler<S> handler = application.handlers().getOrDefault(outbox.name(), (_, _, _) -> {});
        return relay.to(outbox, (id, message) -> {
            mayFail();
            try {
                handler.deliver(client, id, message);
            } catch (AssertionError e) {
                tasks.report("the handler of " + outbox.name(), e);
            }
            delivered.computeIfAbsent(outbox.name(), _ -> new ArrayList<>()).add(message);
            mayFail();
        });
    }

    private void mayFail() throws IOException {
        if (world.now() < world.scenario().healNanos()) {
            ClientTask.current().sleep(draws.logUniform(1, world.timeoutNanos()));
            if (draws.percent(FAILURE_PERCENT)) {
                throw new IOException("an injected failure");
            }
        }
    }

    @OutsideTheWorld
    private final class Scheduler implements RelayScheduler {
        private final HostProcess process;

        Scheduler(HostProcess process) {
            this.process = process;
        }

        @Override
        public void execute(Runnable step) {
            schedule(0, step);
        }

        @Override
        public void schedule(long millis, Runnable step) {
            world.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
                if (process.equals(process.machine.process)) {
                    step.run();
                }
            });
        }

        @Override
        public void runHandler(String outbox, Runnable handler) {
            tasks.start(handler::run, _ -> {});
        }

        @Override
        public void warn(String line, Throwable cause) {
            cluster.trace(process.machine.id, HostCluster.NO_GROUP, () -> "logs: " + line);
        }
    }
}
