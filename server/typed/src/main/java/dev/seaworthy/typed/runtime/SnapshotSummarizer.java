package dev.seaworthy.typed.runtime;

import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.typed.store.TableSummary;
import java.io.IOException;
import java.io.InputStream;

/** Passes the tables in the snapshot of an application to a summary. The engine's own state precedes them. */
public final class SnapshotSummarizer extends MachineWithoutRules {
    private final TableSummary summary;
    private boolean hasReachedTables;

    private SnapshotSummarizer(TableSummary summary) {
        this.summary = summary;
    }

    /** Reads such a snapshot, which may be that of any state machine in memory. */
    public static void read(InputStream snapshot, TableSummary summary) throws IOException {
        SnapshotSummarizer reader = new SnapshotSummarizer(summary);
        try {
            new ApplicationStateMachine(reader, ApplicationLimits.DEFAULT).restore(snapshot);
        } catch (IllegalArgumentException e) {
            // Before the tables, this may only mean that another kind of state machine needs its own code.
            if (reader.hasReachedTables) {
                throw e;
            }
        }
    }

    @Override
    public void restore(InputStream in) throws IOException {
        hasReachedTables = true;
        summary.addSnapshot(in);
    }

    @Override
    public SnapshotView snapshot() {
        throw noRules();
    }

    @Override
    public byte[] applyOutcome(CommandContext context, String timerId, InputStream outcome) {
        throw noRules();
    }
}
