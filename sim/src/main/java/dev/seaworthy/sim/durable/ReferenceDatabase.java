package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.application.ApplicationStateMachine;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.ExecutionLog;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.application.RemainingTimers;
import dev.seaworthy.sim.application.StateDescription;
import dev.seaworthy.sim.event.Sentence;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The instance that defines the right result and state of each command. It runs the newest code, commits after every
 * command, answers no client's query and never restarts. Not thread safe.
 */
public final class ReferenceDatabase implements RemainingTimers.Reference {
    final Workspace workspace;
    final ExecutionLog log;
    private final int recordBytes;
    private final TreeMap<Long, String> states = new TreeMap<>();
    private ScratchDatabase database;
    private boolean hasChanged;

    /**
     * Opens the instance, or reports a violation.
     *
     * @param recordBytes for the {@link RecordContract}; 0 if that is not to be checked
     */
    public ReferenceDatabase(Workspace workspace, ExecutionLog log, int recordBytes) {
        this.recordBytes = recordBytes;
        this.workspace = workspace;
        this.log = log;
        try {
            database = new ScratchDatabase(workspace, workspace.code.current(), FileImage.EMPTY);
            states.put(0L, database.machine().state());
            checkIsolation();
        } catch (Exception e) {
            workspace.reportFailure(e, "while two instances were opened, each in an empty directory of its own");
        }
    }

    /** Executes the next committed command, or reports a violation. */
    @Override
    public void apply(LogEntry entry) {
        byte[] result;
        try {
            FileImage before = hasChanged ? null : database.files();
            result = database.apply(List.of(entry)).get(0);
            recordState(entry.index());
            if (before != null && hasChanged) {
                checkTornCommit(before, entry.index());
                // Only now is it known that instances share no state.
                if (recordBytes > 0) {
                    RecordContract.check(workspace, recordBytes);
                }
            }
        } catch (Exception e) {
            workspace.reportFailure(e, "while applying the command at ", Sentence.index(entry.index()));
            return;
        }
        ApplicationStateMachine application = database.application();
        log.add(new Execution(
                entry,
                result,
                database.machine().takeCalls(entry.index()),
                application.view(),
                application.digest(),
                false));
    }

    @Override
    public Evaluator evaluator() {
        return database.application().evaluator();
    }

    @Override
    public void applyTwice(LogEntry entry) {
        try {
            database.machine().sync();
            FileImage before = database.files();
            apply(entry);
            if (log.at(entry.index()) != null) {
                workspace.onCopy(workspace.code.current(), before, twin -> repeat(entry, twin));
            }
        } catch (Exception e) {
            workspace.reportFailure(e, "while the remaining timers fired");
        }
    }

    private Void repeat(LogEntry entry, ScratchDatabase twin) throws Exception {
        ScratchDatabase.Content found = twin.content();
        boolean isBehind = found.index() < log.lastCommandUpTo(entry.index() - 1);
        if (isBehind || !isRight(found)) {
            (isBehind ? Mistake.SYNC_INCOMPLETE : Mistake.STATE_NOT_STORED)
                    .report(
                            workspace.sink,
                            "a copy of the files after the last sync() of the run ends at ",
                            Sentence.index(found.index()),
                            differenceAt(entry.index() - 1, found.state()));
            return null;
        }
        twin.apply(List.of(entry));
        String calls = HandlerCall.difference(
                twin.machine().takeCalls(entry.index()), log.at(entry.index()).calls());
        String state = differenceAt(entry.index(), twin.machine().state());
        if (!calls.isEmpty() || !state.isEmpty()) {
            Mistake.NONDETERMINISTIC.report(
                    workspace.sink, RemainingTimers.TWIN, calls.isEmpty() ? " reached another state" + state : calls);
        }
        twin.reopen();
        if (!isRight(twin.content())) {
            Mistake.STATE_NOT_STORED.report(
                    workspace.sink,
                    RemainingTimers.TWIN,
                    " had another state after a restart",
                    differenceAt(entry.index(), twin.machine().state()));
        }
        return null;
    }

    @Override
    public byte[] query(byte[] query) {
        try {
            return database.machine().query(query);
        } catch (Exception e) {
            workspace.reportFailure(e, "during a query");
            return null;
        }
    }

    private void recordState(long index) throws Exception {
        String state = database.machine().state();
        String again = database.machine().state();
        if (!again.equals(state)) {
            Mistake.QUERY_CHANGED_STATE.report(workspace.sink, "two dumps in a row differ", difference(again, state));
        }
        states.put(index, state);
        if (states.size() == 2 || !hasChanged && !state.equals(stateAt(0))) {
            hasChanged = !state.equals(stateAt(0));
            checkIsolation();
        }
    }

    /** Crashes rarely fall between two transactions of one commit, so each run tears its first change on purpose. */
    private void checkTornCommit(FileImage before, long index) throws Exception {
        ScratchDatabase.Content torn = workspace.onCopy(
                workspace.code.current(), before.partWayTo(database.files(), 99), ScratchDatabase::content);
        if (!isRight(torn)
                && isRight(workspace.onCopy(workspace.code.current(), database.files(), ScratchDatabase::content))) {
            commitMistake(torn)
                    .report(
                            workspace.sink,
                            "a crash just before the end of the commit of ",
                            Sentence.index(index),
                            " leaves the records up to ",
                            Sentence.index(torn.index()),
                            ", but other data",
                            differenceAt(torn.index(), torn.state()));
        }
    }

    /** Instances that share state would make every later comparison misleading. */
    private void checkIsolation() throws Exception {
        ScratchDatabase.Content fresh =
                workspace.onCopy(workspace.code.current(), FileImage.EMPTY, ScratchDatabase::content);
        if (database.hasFilesBesideItsDirectory()) {
            Mistake.OUTSIDE_DIRECTORY.report(workspace.sink, "an instance has created files beside its directory");
        } else if (fresh.index() > 0 || !isRight(fresh)) {
            Mistake.OUTSIDE_DIRECTORY.report(
                    workspace.sink, "a new instance in an empty directory has data or records");
        }
    }

    String stateAt(long index) {
        return states.floorEntry(index).getValue();
    }

    /** Whether the data is that of the index at which the records end. */
    boolean isRight(ScratchDatabase.Content content) {
        return content.state().equals(stateAt(content.index()));
    }

    /** Names the mistake that has left data and records at different indexes. */
    Mistake commitMistake(ScratchDatabase.Content content) {
        long dataIndex = indexOfData(content);
        if (dataIndex == content.index()) {
            return Mistake.PARTIAL_COMMIT;
        }
        return dataIndex > content.index() ? Mistake.DATA_BEFORE_RECORD : Mistake.RECORD_BEFORE_DATA;
    }

    /** The index nearest to the records' at which the data was right; the records' own if there is none. */
    long indexOfData(ScratchDatabase.Content content) {
        return states.keySet().stream()
                .filter(index -> states.get(index).equals(content.state()))
                .min(Comparator.comparingLong(index -> Math.abs(index - content.index())))
                .orElse(content.index());
    }

    /** How a state differs from the right one of an index, as the end of a sentence; empty if it does not. */
    String differenceAt(long index, String state) {
        return difference(state, stateAt(index));
    }

    private static String difference(String actual, String expected) {
        return new StateDescription(actual, new byte[0]).insteadOf(new StateDescription(expected, new byte[0]));
    }

    /** Closes the instance, or reports a violation. */
    public void close() {
        try {
            if (database != null) {
                database.close();
            }
        } catch (Exception e) {
            workspace.reportFailure(e, "in close()");
        }
    }
}
