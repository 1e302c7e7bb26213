package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.StampedCommand;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.kv.members.CompositeStateMachine;

/** Decodes the entries of an application. */
public final class ApplicationEntries {
    private ApplicationEntries() {}

    /** A command without the prefix that it has behind a server core. */
    public static StampedCommand decode(LogEntry entry) {
        CommandPrefix prefix = CompositeStateMachine.APPLICATION;
        return StampedCommand.decode(
                prefix.matches(entry.payload()) ? prefix.remove(entry.payload()) : entry.payload());
    }
}
