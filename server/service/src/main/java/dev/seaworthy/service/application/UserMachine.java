package dev.seaworthy.service.application;

import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.machine.DurableStateMachine;

/** The code that a member runs beside its store. */
public sealed interface UserMachine {
    /** Only the store. */
    UserMachine NONE = new None();

    /** See {@link #NONE}. */
    record None() implements UserMachine {}

    /** A new, empty state machine. */
    record InMemory(StateMachine machine) implements UserMachine {}

    /** A state machine with a database. */
    record Durable(DurableStateMachine.Factory factory) implements UserMachine {}
}
