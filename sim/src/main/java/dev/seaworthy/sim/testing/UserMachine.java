package dev.seaworthy.sim.testing;

import dev.seaworthy.engine.core.Probes;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.campaign.EndlessRunException;
import dev.seaworthy.sim.event.Stacks;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The code of a user's state machine.
 *
 * @param instances supplies a new one for every process that starts; null if it is durable
 * @param probes the enum with its probes
 * @param application null for a plain {@link StateMachine}
 */
record UserMachine(
        Function<Probes, ? extends StateMachine> instances,
        Class<? extends Enum<?>> probes,
        ApplicationCode application) {
    static UserMachine inMemory(Function<Probes, ? extends StateMachine> instances, Class<? extends Enum<?>> probes) {
        boolean needsContext;
        try {
            needsContext = WatchedRun.of(progress -> instances.apply(Probes.NONE)) instanceof InMemoryStateMachine;
        } catch (EndlessRunException e) {
            throw new InvalidTestException("the state machine cannot be created: " + Stacks.describe(e), e);
        } catch (RuntimeException reportedByEveryRun) {
            needsContext = false;
        }
        return new UserMachine(instances, probes, needsContext ? new ApplicationCode.InMemory(null) : null);
    }

    static UserMachine durable(DurableStateMachine.Factory factory, StateDump dump) {
        return new UserMachine(
                null,
                ReplicaProbe.class,
                new ApplicationCode.Durable(
                        Objects.requireNonNull(factory, "factory"), null, Objects.requireNonNull(dump, "dump")::of));
    }

    UserMachine upgradingFrom(Supplier<? extends StateMachine> previous) {
        if (!(application instanceof ApplicationCode.InMemory)) {
            throw new IllegalStateException(
                    "a state machine in memory can be upgraded only to an InMemoryStateMachine");
        }
        return new UserMachine(
                instances, probes, new ApplicationCode.InMemory(Objects.requireNonNull(previous, "previous")));
    }

    UserMachine upgradingFrom(DurableStateMachine.Factory previous) {
        if (!(application instanceof ApplicationCode.Durable code)) {
            throw new IllegalStateException("a durable state machine can be upgraded only to another: use ofDurable");
        }
        return new UserMachine(
                instances,
                probes,
                new ApplicationCode.Durable(code.current(), Objects.requireNonNull(previous, "previous"), code.dump()));
    }

    Scenario scenario(long seed, Settings settings) {
        Scenario drawn = ScenarioGenerator.generateWithoutServer(seed, settings.portfolio());
        if (application != null) {
            drawn = ApplicationScenarios.forUser(
                    drawn,
                    settings.portfolio(),
                    application instanceof ApplicationCode.Durable,
                    application.upgrades());
        }
        Scenario tailored = settings.tailor(
                drawn, Simulation.OWN + ", " + drawn.profile(), application != null || seed % 2 != 0, false);
        // A plain state machine may also run on a RaftNode, with or without sessions.
        return application != null || Math.floorMod(seed, 4) == 3
                ? ApplicationScenarios.behindServer(tailored)
                : tailored;
    }
}
