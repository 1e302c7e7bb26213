package dev.seaworthy.engine.machine;

import dev.seaworthy.engine.host.StateMachine;

/**
 * A {@link StateMachine} with timers, events and versions, which only a server or a simulation provides. Called on the
 * replica's thread, except for {@link #restore}. Calls never overlap.
 */
public interface InMemoryStateMachine extends StateMachine, CommandHandler {
    @Override
    byte[] query(byte[] query);

    /** Not called by a server, which passes a context instead. */
    @Override
    default byte[] apply(long index, long timeNanos, byte[] command) {
        throw new UnsupportedOperationException(
                getClass().getName() + " needs a CommandContext: run it in a RaftServer");
    }
}
