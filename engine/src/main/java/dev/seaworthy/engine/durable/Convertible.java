package dev.seaworthy.engine.durable;

import dev.seaworthy.engine.machine.DurableStateMachine;
import dev.seaworthy.engine.machine.InMemoryStateMachine;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A state machine in memory, or a factory of durable ones, whose state has the same content in both places and can be
 * read without the user's code. Typed services are. Internal: not part of the supported API.
 */
public interface Convertible {
    /** Opens a scratch database, with the rules of {@link DurableStateMachine.Factory#open} for its directory. */
    Machine openWithoutRules(Path directory) throws IOException;

    /**
     * Applies only outcomes. It reads and writes the snapshots of a state machine in memory, but keeps their content in
     * its database. It restores only while it is empty, and a snapshot must be written before the next entry.
     */
    interface Machine extends DurableStateMachine, InMemoryStateMachine {
        /** Marks timers and outboxes as suspended, at the latest in the next {@link #sync}. */
        void suspend();

        @Override
        void sync();

        @Override
        void close();
    }
}
