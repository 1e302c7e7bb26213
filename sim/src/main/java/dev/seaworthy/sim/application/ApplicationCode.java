package dev.seaworthy.sim.application;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.util.function.Supplier;

/** The code of a state machine that needs the replica's extensions. Shared by concurrent runs. */
public sealed interface ApplicationCode {
    /** Whether nodes begin with a previous version. */
    boolean upgrades();

    /**
     * The subject's state machine is an {@link InMemoryStateMachine}.
     *
     * @param previous null without an upgrade
     */
    record InMemory(Supplier<? extends StateMachine> previous) implements ApplicationCode {
        @Override
        public boolean upgrades() {
            return previous != null;
        }
    }

    /** @param previous null without an upgrade */
    record Durable(DurableStateMachine.Factory current, DurableStateMachine.Factory previous, Dump dump)
            implements ApplicationCode {
        @Override
        public boolean upgrades() {
            return previous != null;
        }
    }

    /** Returns the committed state as text. */
    interface Dump {
        String of(DurableStateMachine machine) throws Exception;
    }
}
