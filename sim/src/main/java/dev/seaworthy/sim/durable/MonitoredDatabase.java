package dev.seaworthy.sim.durable;

import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.evaluation.EvaluationListener;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.machine.CommandContext;
import dev.seaworthy.sim.application.Callback;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.ForwardingEvaluator;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.application.Mistake;
import dev.seaworthy.sim.availability.DamageOracle.Access;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.EntryFormatter;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Variation;
import dev.seaworthy.typed.Query;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** One instance on a node, which is compared with the reference at every call. Not thread safe. */
final class MonitoredDatabase extends RecordedDatabase {
    private final DurableNode node;
    private final ReferenceDatabase reference;
    private final Workspace workspace;
    private final ViolationSink sink;
    private final Sentence.Name name;
    private final Path directory;
    private final CheckpointOracle checkpoints;
    private final TreeMap<Path, CheckpointWriter> openWriters = new TreeMap<>();
    private Diagnosis diagnosis;
    private int batchChecks;

    /** The last command that the instance has committed. */
    private long index;

    /** The last query of a client, and its answer before the open batch; null for none. */
    private byte[] lastQuery;

    private byte[] answerBeforeBatch;

    MonitoredDatabase(DurableNode node, ReferenceDatabase reference, Path directory) throws Exception {
        super(node.factory().open(directory), reference.workspace.code.dump());
        this.node = node;
        this.reference = reference;
        this.directory = directory;
        workspace = reference.workspace;
        sink = workspace.sink;
        name = Sentence.node(node.host.id());
        checkpoints = new CheckpointOracle(reference, node.factory(), node.host.id());
    }

    long index() {
        return index;
    }

    /**
     * Checks what the instance has found.
     *
     * @param files the directory before it was opened
     * @param indexMin the records must reach this far
     * @param indexMax and no further
     */
    void checkOpened(FileImage files, Opening opening, long indexMin, long indexMax) throws Exception {
        Database records = workspace.readRecords(this);
        index = records.lastCommand();
        diagnosis = new Diagnosis(reference, node.factory(), index);
        ScratchDatabase.Content content = new ScratchDatabase.Content(index, state());
        if (index >= indexMin && index <= indexMax && reference.isRight(content)) {
            checkSessions(records);
            return;
        }
        Sentence found = Sentence.of(opening.words(), ", ", name, " has the records up to ", Sentence.index(index));
        if (!content.equals(workspace.onCopy(node.factory(), files, ScratchDatabase::content))) {
            Mistake.OPEN_KEEPS_OLD_STATE.report(sink, found, ", and differs from an instance on a copy of its files");
        } else if (!reference.isRight(content)) {
            diagnosis
                    .cause()
                    .orElseGet(() -> opening == Opening.AFTER_FAILED_BATCH
                            ? Mistake.CLOSE_COMMITS
                            : reference.commitMistake(content))
                    .report(sink, found, ", but other data", reference.differenceAt(index, content.state()));
        } else if (opening != Opening.OF_CHECKPOINT && index < indexMin) {
            Mistake.SYNC_INCOMPLETE.report(sink, found, ", but it had synced ", Sentence.index(indexMin));
        } else {
            sink.report(DurableNode.DURABLE_STATE, "WRONG_INDEX", found, " instead of ", Sentence.index(indexMax));
        }
    }

    private void checkSessions(Database database) {
        Execution right = reference.log.at(index);
        if (right != null && !right.digest().equals(database.application().digest())) {
            sink.report(
                    "ExactlyOnce",
                    "SESSIONS_DIFFER",
                    name,
                    " has the wrong sessions, timers or events at ",
                    Sentence.index(index));
        }
    }

    /** The batch has thrown at this index, although the reference has not. */
    void explainFailure(long failedIndex, Throwable failure) {
        if (failedIndex > index) {
            diagnosis.onBatch(failedIndex);
            diagnosis
                    .cause()
                    .ifPresent(mistake -> mistake.report(
                            sink,
                            "at ",
                            Sentence.index(failedIndex),
                            ", ",
                            name,
                            " threw ",
                            workspace.describe(failure)));
        }
    }

    @Override
    public byte[] apply(CommandContext context, byte[] command) throws Exception {
        if (lastQuery != null && answerBeforeBatch == null) {
            diagnosis.onQuery(lastQuery);
            answerBeforeBatch = super.query(lastQuery.clone()).clone();
        }
        return super.apply(context, command);
    }

    /** In production, a query may run at this moment. It need not read in the same way as the dump. */
    private void checkQueryDuringBatch(long last) throws Exception {
        if (answerBeforeBatch != null && !Arrays.equals(answerBeforeBatch, super.query(lastQuery.clone()))) {
            Mistake.UNCOMMITTED_READ.report(
                    sink,
                    "the answer of ",
                    name,
                    " to the query ",
                    EntryFormatter.answer(lastQuery),
                    " has changed before the commit of ",
                    Sentence.index(last));
        }
        answerBeforeBatch = null;
    }

    @Override
    public void commit(int slot, byte[] record) throws Exception {
        long last = node.database().lastCommand();
        if (!node.host.isDurableInLog(last)) {
            sink.report(
                    DurableNode.DURABLE_STATE,
                    "AHEAD_OF_LOG",
                    name,
                    " applies ",
                    Sentence.index(last),
                    " before it is committed and durable in its log");
        }
        diagnosis.onBatch(last);
        checkBatch(last);
        checkQueryDuringBatch(last);
        node.beforeCommit();
        node.onAccess(directory, Access.COMMIT);
        node.host.onCalled(Callback.COMMIT);
        super.commit(slot, record);
        index = last;
        String difference = reference.differenceAt(index, state());
        if (!difference.isEmpty()) {
            reportDivergence(index, " reached another state" + difference);
        }
        checkSessions(node.database());
        checkpoints.checkUnchanged();
    }

    private void checkBatch(long last) throws Exception {
        for (Execution right : reference.log.between(index, last)) {
            String difference = HandlerCall.difference(takeCalls(right.entry().index()), right.calls());
            if (!difference.isEmpty()) {
                reportDivergence(right.entry().index(), difference);
                return;
            }
        }
        String difference = reference.differenceAt(index, state());
        if (!difference.isEmpty()) {
            boolean isStored = !reference.isRight(
                    workspace.onCopy(node.factory(), FileImage.read(directory), ScratchDatabase::content));
            new Diagnosis(reference, node.factory(), last)
                    .cause()
                    .orElse(isStored ? Mistake.DATA_BEFORE_RECORD : Mistake.UNCOMMITTED_READ)
                    .report(
                            sink,
                            "the dump of ",
                            name,
                            " has changed before the commit of ",
                            Sentence.index(last),
                            difference);
        }
    }

    /** If this instance's own history is not the cause, then it has inherited data that the dump does not show. */
    private void reportDivergence(long at, String difference) {
        String code = node.factory().equals(workspace.code.current()) ? "" : " with the old code";
        Sentence evidence = Sentence.of("at ", Sentence.index(at), ", ", name, code, difference);
        diagnosis
                .cause()
                .ifPresentOrElse(
                        mistake -> mistake.report(sink, evidence),
                        () -> sink.report(
                                "StateMachineSafety",
                                "STATES_DIFFER",
                                evidence,
                                ". To find the cause, include all stored data in the dump"));
    }

    @Override
    public Evaluator evaluator() {
        Evaluator inner = super.evaluator();
        return inner == null
                ? null
                : new ForwardingEvaluator(inner) {
                    @Override
                    public Batch begin(Basis basis, EvaluationListener failures) {
                        Batch begun = inner.begin(basis, failures);
                        return new ForwardingBatch(() -> begun) {
                            @Override
                            public void open(List<Pending> pending) {
                                super.open(pending);
                                node.onAccess(directory, Access.EVALUATION);
                            }
                        };
                    }

                    @Override
                    public Query prepare(byte[] query, EvaluationListener failures) {
                        node.host.onCalled(Callback.QUERY);
                        Query prepared = inner.prepare(query, failures);
                        return ForwardingEvaluator.before(() -> node.onAccess(directory, Access.QUERY), prepared);
                    }
                };
    }

    @Override
    public byte[] query(byte[] query) throws Exception {
        node.host.onCalled(Callback.QUERY);
        node.onAccess(directory, Access.QUERY);
        diagnosis.onQuery(query);
        byte[] answer = super.query(query.clone());
        lastQuery = query;
        String difference = reference.differenceAt(index, state());
        if (!difference.isEmpty()) {
            Mistake.QUERY_CHANGED_STATE.report(
                    sink, name, " has answered one after ", Sentence.index(index), difference);
        }
        return answer;
    }

    @Override
    public boolean isBatchFull() {
        return super.isBatchFull() || node.host.has(Variation.FULL_BATCHES) && ++batchChecks % 3 == 0;
    }

    @Override
    public boolean checkpointsLinkFiles() {
        return super.checkpointsLinkFiles() || node.host.has(Variation.LINKED_CHECKPOINTS);
    }

    @Override
    public void sync() throws Exception {
        node.host.onCalled(Callback.SYNC);
        node.onAccess(directory, Access.SYNC);
        super.sync();
        node.onDatabaseSynced(index);
        checkpoints.checkUnchanged();
    }

    @Override
    public CheckpointWriter checkpoint(Path target) throws Exception {
        node.host.trace("begins a checkpoint of index " + index);
        node.onUse();
        if (node.host.failsCheckpoint()) {
            throw new InjectedFailure();
        }
        if (node.host.usableBytes() == 0 && !checkpointsLinkFiles()) {
            sink.report("Checkpoint", "WRITTEN_WITHOUT_SPACE", name, " copies its database on a full disk");
        }
        node.host.onCalled(Callback.CHECKPOINT);
        long pinnedIndex = index;
        CheckpointWriter writer = super.checkpoint(target);
        if (writer == null) {
            return null;
        }
        openWriters.put(target, writer);
        return () -> {
            openWriters.remove(target).write();
            node.onAccess(directory, Access.CHECKPOINT);
            checkpoints.onComplete(target, pinnedIndex);
        };
    }

    @Override
    public Optional<byte[]> scrub(byte[] position) throws Exception {
        node.onAccess(directory, Access.SCRUB);
        return super.scrub(position);
    }

    @Override
    public void verifyCheckpoint(Path checkpoint) throws Exception {
        if (node.host.failsCheckpoint()) {
            throw new InjectedFailure();
        }
        node.host.onCalled(Callback.VERIFY_CHECKPOINT);
        super.verifyCheckpoint(checkpoint);
        node.onVerified(checkpoint);
    }

    @Override
    public void close() throws Exception {
        if (!openWriters.isEmpty()) {
            sink.report(DurableNode.DURABLE_STATE, "CLOSED_IN_USE", name, " closes its database during a checkpoint");
        }
        release();
        node.onClosed(directory);
    }

    /** Frees what the end of a real process would. */
    void release() throws Exception {
        try {
            while (!openWriters.isEmpty()) {
                openWriters.pollFirstEntry().getValue().write();
            }
        } finally {
            super.close();
        }
    }
}
