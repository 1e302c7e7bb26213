package dev.seaworthy.sim.testing;

import dev.seaworthy.engine.machine.DurableStateMachine;

/**
 * Describes the state of a durable state machine, so that a simulation can compare its instances. Must be thread safe.
 */
@FunctionalInterface
public interface StateDump {
    /**
     * Returns all data except the records, in a fixed order. Like a query, it must see only committed transactions and
     * change nothing, so the simplest dump is the answer to a query. Called several times for each command.
     *
     * @param machine an open instance, as the factory has returned it
     */
    String of(DurableStateMachine machine) throws Exception;
}
