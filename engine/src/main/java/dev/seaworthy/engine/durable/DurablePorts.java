package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;

/** The environment of a {@link DurableApplication}. */
public record DurablePorts(
        DurableStateMachine.Factory factory, StateFiles files, StateWorkers workers, DurableObserver observer) {}
