package dev.seaworthy.sim.group;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.ExecutionLog;
import dev.seaworthy.sim.application.RemainingTimers;
import dev.seaworthy.sim.durable.ReferenceDatabase;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.kernel.DrawSequence;

/** The directory and the reference database of a group whose state is on disk. */
public final class DurableGroup implements AutoCloseable {
    public final ReferenceDatabase reference;

    private final GroupGhost group;
    private final Workspace workspace;
    private final ExecutionLog log;
    private long referenceIndex;

    DurableGroup(GroupGhost group, ApplicationCode.Durable code, DrawSequence draws, int recordBytes) {
        this.group = group;
        DurableLimits limits = new DurableLimits(
                (int) draws.logUniform(1, 64),
                (int) draws.logUniform(50, 10_000),
                DurableLimits.DEFAULT.backlogEntriesMax(),
                DurableLimits.DEFAULT.waitingQueriesMax(),
                (int) draws.logUniform(1, 8),
                (int) draws.logUniform(1, 4),
                (int) draws.logUniform(2, 16));
        workspace = new Workspace(code, CommandPrefix.NONE, ApplicationLimits.DEFAULT, limits, group);
        log = new ExecutionLog(group.history::onExecuted);
        reference = new ReferenceDatabase(workspace, log, recordBytes);
    }

    /** The reference executes each command before any replica does. */
    void onCommitted() {
        while (referenceIndex < group.oracles.committedIndex()
                && !group.oracles.ghost().reported()) {
            apply(group.oracles.committedEntry(referenceIndex + 1));
        }
    }

    void apply(LogEntry entry) {
        referenceIndex = entry.index();
        if (entry.kind() == EntryKind.COMMAND) {
            reference.apply(entry);
        }
    }

    void fireRemainingTimers() {
        RemainingTimers.fire(log, referenceIndex, reference, group.history.specification::repeatQueries);
    }

    /** A replica has no result for a command that its database held when it started. */
    byte[] resultOf(LogEntry entry, byte[] result) {
        Execution first = log.at(entry.index());
        return result != null && result.length == 0 && first != null ? first.result() : result;
    }

    @Override
    public void close() {
        try (workspace) {
            reference.close();
        }
    }
}
