package dev.seaworthy.sim.shard;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.client.StateMachineHandle;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.server.recovery.BackupLoader;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.group.HostCluster;
import dev.seaworthy.sim.shard.ShardedApplication.Condition;
import dev.seaworthy.sim.shard.ShardedApplication.Kind;
import dev.seaworthy.typed.CallFailedException;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.runtime.Definition;
import dev.seaworthy.typed.runtime.MemoryMachine;
import dev.seaworthy.typed.runtime.Regrouping;
import dev.seaworthy.typed.runtime.ServiceStates;
import dev.seaworthy.typed.runtime.SortedPairs;
import dev.seaworthy.typed.store.State;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Checks the conditions of an application on its groups, on their backups, and on those divided anew. */
record ShardOracle<S>(
        HostCluster cluster,
        ShardedApplication<S> application,
        Definition definition,
        Map<String, List<Object>> delivered) {
    private static final int STATE_CHARACTERS_MAX = 2_000;

    /** @param when continues the report of a violation */
    void checkAlways(List<State> states, String when) {
        for (Condition condition : application.conditions()) {
            if (condition.kind() != Kind.EVENTUALLY) {
                var _ = holds(condition, states, condition.kind() == Kind.ALWAYS ? when : null);
            }
        }
    }

    boolean holdsEventually(List<State> states, boolean isLate) {
        return application.conditions().stream()
                .filter(it -> it.kind() == Kind.EVENTUALLY)
                .allMatch(it -> holds(it, states, isLate ? "at the end of the run" : null));
    }

    /** @param when null if it need not hold */
    private boolean holds(Condition condition, List<State> states, String when) {
        Throwable cause = null;
        try {
            if (condition.holds().test(new AllGroups(new ServiceStates(definition, states), delivered))) {
                return true;
            }
        } catch (RuntimeException | AssertionError e) {
            cause = e;
        }
        if (when != null) {
            String story = "'" + condition.name() + "' does not hold " + when
                    + (cause == null ? "" : ": " + Stacks.describe(cause)) + ". The state is: " + describe(states);
            cluster.world.onThrown(cause);
            cluster.world.report(condition.kind() == Kind.ALWAYS ? "Invariant" : "Eventually", condition.name(), story);
        }
        return false;
    }

    private String describe(List<State> states) {
        String all = IntStream.range(0, states.size())
                .mapToObj(it -> "group " + (it + 1) + ": "
                        + definition.dump(states.get(it).rows()))
                .collect(Collectors.joining(" | "));
        return all.length() > STATE_CHARACTERS_MAX ? all.substring(0, STATE_CHARACTERS_MAX) + "…" : all;
    }

    /** @param otherGroups the number of groups into which they are then divided, if the service allows that */
    void checkBackup(List<byte[]> backups, int otherGroups) throws IOException {
        List<State> saved = new ArrayList<>();
        for (byte[] backup : backups) {
            StateMachine machine = cluster.subject.stateMachine();
            var _ = new BackupLoader(ApplicationLimits.DEFAULT, 0, /* acceptsDamagedDatabase= */ false)
                    .inMemory(new ByteArrayInputStream(backup), machine);
            saved.add(application.unwrap().apply(machine).state());
        }
        checkAlways(saved, "in a backup of all groups");
        if (application.mustRegroup()) {
            new InferenceOracle(cluster.world, definition).check(saved, otherGroups);
        }
        long epochMillis = saved.stream().mapToLong(State::epochMillis).max().orElseThrow();
        Regrouping regrouping =
                new Regrouping(SortedPairs.inMemory(), saved.size(), new KeyRouter(otherGroups), epochMillis);
        IntStream.range(0, saved.size()).forEach(it -> regrouping.add(it + 1, saved.get(it)));
        regrouping.finish();
        if (!regrouping.gaps().isEmpty()) {
            cluster.world.report(
                    "Backup",
                    "GAPS",
                    "in a backup of all groups, " + regrouping.gaps().getFirst());
        } else if (regrouping.obstacles().isEmpty() && regrouping.separations().isEmpty()) {
            checkAlways(
                    IntStream.rangeClosed(1, otherGroups)
                            .mapToObj(it -> stateAfter(regrouping.logOf(it)))
                            .toList(),
                    "after a change to " + otherGroups + " groups");
        } else if (application.mustRegroup()) {
            cluster.world.report(
                    "Backup",
                    "NOT_ROUTED",
                    "the groups cannot be changed: ",
                    regrouping.obstacles(),
                    regrouping.separations());
        }
    }

    private State stateAfter(Iterator<byte[]> log) {
        MemoryMachine machine = new MemoryMachine(definition);
        ApplicationStateMachine replica = new ApplicationStateMachine(machine, ApplicationLimits.DEFAULT);
        for (long index = 1; log.hasNext(); index++) {
            var _ = replica.apply(index, 0, log.next());
        }
        return machine.state();
    }

    /** Blocks. A client with more groups must be refused, if any client has been served. */
    void checkOtherNumber(LongFunction<StateMachineHandle> groups, List<State> states) {
        if (states.stream().noneMatch(ServiceStates::hasShard)) {
            return;
        }
        ServiceClient<S> other =
                ServiceClient.of(application.service().type(), new KeyRouter(2 * states.size()), groups);
        for (ServiceClient<S> group : other.inEachGroup().subList(0, states.size())) {
            try {
                var _ = group.parkedTimers();
                throw new AssertionError("it was served");
            } catch (CallFailedException expected) {
                // It is refused, or the group has not recovered from its faults yet.
            }
        }
    }
}
