package dev.seaworthy.junit.typed;

import dev.seaworthy.sim.group.GroupWorkload;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.shard.AllGroups;
import dev.seaworthy.sim.shard.ShardRun;
import dev.seaworthy.sim.shard.ShardedApplication;
import dev.seaworthy.sim.shard.ShardedApplication.Condition;
import dev.seaworthy.sim.shard.ShardedApplication.Kind;
import dev.seaworthy.sim.testing.Call;
import dev.seaworthy.sim.testing.GroupSimulation;
import dev.seaworthy.sim.testing.InspectingWorkload;
import dev.seaworthy.sim.testing.Turn;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.ServiceClient;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tests a whole application: its client code, and a service that is divided by key among real groups. Get it from
 * {@link ServiceSimulation#inShards}, whose scripts and checks it keeps.
 *
 * <pre>{@code
 * trial.run(ServiceSimulation.of(BANK)
 *         .inShards(4)
 *         .clients((client, turn) -> client.blocking().transfer(turn.oneOf(NAMES), turn.oneOf(NAMES), 5))
 *         .invariant("money is conserved", all -> sum(all) == 0));
 * }</pre>
 *
 * <p>The hosts run production's router and relay. Amid the faults, an operator moves replicas, and saves and restores
 * all groups. A run fails if a message still waits five simulated minutes after the last fault.
 *
 * <p>Every configuration method returns a new simulation. Seeds run on all processors, so the given functions must
 * share no mutable state.
 *
 * @param <S> the interface of the service
 */
public final class ShardedSimulation<S> {
    /**
     * The code of a client. It runs once, and may block in calls of the service, in {@code join} or {@code get} of
     * their futures, and in {@link Turn#sleep}, but nowhere else. It must take its randomness from the turn.
     *
     * <p>A business error or a {@code CallFailedException} ends it. Any other exception, such as an assertion, violates
     * the property {@code Client}. A restore ends it with an {@link Error} where it waits. Its subscriptions end with
     * it, and their listeners must not block.
     */
    @FunctionalInterface
    public interface Script<S> {
        /** Makes the calls. */
        void run(ServiceClient<S> client, Turn turn) throws Exception;
    }

    /** Takes the messages of an outbox, as a {@code Relay.Handler} does. It may block in calls of the service. */
    @FunctionalInterface
    public interface Handler<S, M> {
        /** After an exception, it gets the message again. An {@link AssertionError} violates {@code Client}. */
        void deliver(ServiceClient<S> client, UUID id, M message) throws Exception;
    }

    private record ShardWorkload(ShardedApplication<?> application, ServiceSimulation<?> base)
            implements InspectingWorkload, GroupWorkload.Source {
        @Override
        public boolean lacksSuccess() {
            return base.lacksSuccess();
        }

        @Override
        public Call next(Turn turn) {
            throw new IllegalStateException("the clients of shards run their own code");
        }

        @Override
        public GroupWorkload workloadOf(HostCluster cluster) {
            return new ShardRun<>(cluster, application);
        }
    }

    private final ServiceSimulation<S> base;
    private final int groups;
    private final List<ShardedApplication.Script<S>> scripts;
    private final Map<String, ShardedApplication.Handler<S>> handlers;
    private final List<Condition> conditions;
    private final Set<String> reached = ConcurrentHashMap.newKeySet();

    ShardedSimulation(
            ServiceSimulation<S> base,
            int groups,
            List<ShardedApplication.Script<S>> scripts,
            Map<String, ShardedApplication.Handler<S>> handlers,
            List<Condition> conditions) {
        this.base = base;
        this.groups = groups;
        this.scripts = scripts;
        this.handlers = handlers;
        this.conditions = conditions;
    }

    /** Adds a script. Clients choose among all with equal probability. */
    public ShardedSimulation<S> clients(Script<S> script) {
        ShardedApplication.Script<S> added = script::run;
        return new ShardedSimulation<>(
                base, groups, Stream.concat(scripts.stream(), Stream.of(added)).toList(), handlers, conditions);
    }

    /**
     * Sets the handler of an outbox. With or without one, deliveries are slow, and fail before or after it.
     *
     * @throws IllegalArgumentException if the service lacks the outbox
     */
    public <M> ShardedSimulation<S> handling(Outbox<M> outbox, Handler<S, ? super M> handler) {
        ServiceSimulation.definitionOf(base.service).requireDeclared(outbox);
        Map<String, ShardedApplication.Handler<S>> all = new TreeMap<>(handlers);
        all.put(
                outbox.name(),
                (client, id, message) ->
                        handler.deliver(client, id, outbox.messageType().cast(message)));
        return new ShardedSimulation<>(base, groups, scripts, all, conditions);
    }

    /**
     * Adds a condition on all groups that must hold after every command and timer, and in every backup. If the service
     * allows another number of groups, it must also hold after such a change. Otherwise {@code Invariant} is violated.
     *
     * @param holds may also throw an {@link AssertionError}
     */
    public ShardedSimulation<S> invariant(String name, Predicate<AllGroups> holds) {
        return with(new Condition(Kind.ALWAYS, name, holds));
    }

    /**
     * Adds a condition that must hold at the end of every run: within five simulated minutes after the last fault, when
     * the clients have ended and the outboxes are empty. Otherwise {@code Eventually} is violated.
     */
    public ShardedSimulation<S> eventually(String name, Predicate<AllGroups> holds) {
        return with(new Condition(Kind.EVENTUALLY, name, holds));
    }

    /** Adds a situation that at least one seed must reach, after any command or timer. See {@link #unreached}. */
    public ShardedSimulation<S> sometimes(String name, Predicate<AllGroups> holds) {
        return with(new Condition(Kind.OBSERVED, name, holds));
    }

    private ShardedSimulation<S> with(Condition condition) {
        return new ShardedSimulation<>(
                base,
                groups,
                scripts,
                handlers,
                Stream.concat(conditions.stream(), Stream.of(condition)).toList());
    }

    /**
     * The situations that no run of this object has reached so far. After its last seed, a {@code Trial} fails for any.
     */
    public List<String> unreached() {
        return conditions.stream()
                .filter(it -> it.kind() == Kind.OBSERVED && !reached.contains(it.name()))
                .map(Condition::name)
                .toList();
    }

    /** See {@link ServiceSimulation#untestedMethods}. */
    public List<String> untestedMethods() {
        return base.untestedMethods();
    }

    /**
     * The simulation, for further settings or for use without {@code Trial}.
     *
     * @throws IllegalStateException as {@link ServiceSimulation#inOneGroup} does
     */
    public GroupSimulation onHosts() {
        if (scripts.isEmpty()) {
            throw new IllegalStateException("the simulation has nothing to try: add a script with clients(...)");
        }
        ShardedApplication<S> application = new ShardedApplication<>(
                base.service,
                it -> ((CheckedMachine) it).machine(),
                scripts,
                base.callers,
                handlers,
                conditions.stream().map(this::recording).toList(),
                /* mustRegroup= */ false);
        return base.onHosts(new ShardWorkload(application, base))
                .groupsAtMost(groups)
                .withoutScratchChecks();
    }

    private Condition recording(Condition condition) {
        return condition.kind() != Kind.OBSERVED
                ? condition
                : new Condition(
                        Kind.OBSERVED,
                        condition.name(),
                        all -> reached.contains(condition.name())
                                || condition.holds().test(all) && reached.add(condition.name()));
    }
}
