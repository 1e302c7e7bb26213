package dev.seaworthy.service.application;

import dev.seaworthy.engine.durable.Convertible;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;
import java.util.Optional;

/** The code that a member runs beside its store. */
public sealed interface UserMachine {
    /** Present for a typed service. */
    default Optional<Convertible> convertible() {
        Object code = this instanceof InMemory it ? it.machine() : this instanceof Durable it ? it.factory() : null;
        return code instanceof Convertible service ? Optional.of(service) : Optional.empty();
    }

    /** Only the store. */
    record None() implements UserMachine {}

    /** A new, empty state machine. */
    record InMemory(StateMachine machine) implements UserMachine {}

    /** A state machine with a database. */
    record Durable(DurableStateMachine.Factory factory) implements UserMachine {}
}
