package dev.seaworthy.engine.host;

import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.CoreStart;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.LeadershipEvents;
import dev.seaworthy.engine.core.MembershipChange;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The loop around the core, the same in production and simulation. It drains the inbox into the core and then flushes
 * once: it submits one storage batch, sends the messages that are ready, applies committed entries and reports outcomes
 * to callers.
 *
 * <p>Methods that take an input only queue it; all work is done in {@link #run}. Deterministic: the same inputs at the
 * same times have the same effects.
 *
 * <p>A runtime calls {@link #start} once. It then repeatedly waits for inputs, until {@link #nextDeadlineNanos} at the
 * latest, passes on all that have arrived and calls {@link #run}. To stop the replica, it stops calling.
 *
 * <p>Not thread safe: all calls must come from one thread. Every port and listener is called on that thread.
 */
public final class Replica {
    private final ReplicaOptions options;
    private final Ports ports;
    private final RaftCore core;
    private final LogCache log;
    private final Outbox outbox;
    private final ApplyLoop applyLoop;
    private final Applier applier;
    private final BatchBuilder batch = new BatchBuilder();
    private final PendingOperations waiting = new PendingOperations();
    private final ArrayDeque<Input> inbox = new ArrayDeque<>();
    private final InputHandler inputs;
    private final List<ReplicaExtension> extensions;
    private final ExtensionHost host;
    private final FullDiskPolicy fullDisks;
    private final RollbackDetector rollbacks;
    private final StallTimeout stallTimeout = new StallTimeout();
    private final ConditionTracker conditions;
    private final FitnessReporter fitness = new FitnessReporter();
    private final LeadershipEvents leadership;
    private final EffectRunner.Parts parts;
    private final EffectRunner effects;
    private final RequestedChanges changes;
    private final ProposalStamper stamper;
    private final ProposalInterceptor interceptor;

    private long nowNanos;

    /**
     * Creates a replica from the contents of its disk. Restores the state machine from the snapshot if needed, but does
     * nothing else before {@link #start}.
     *
     * @throws IllegalArgumentException if log, snapshot and state machine do not match
     */
    public Replica(ReplicaOptions options, Ports ports, Restored restored) {
        this(options, ports, restored, List.of());
    }

    /** The same with extensions, which are not part of the supported API. */
    public Replica(ReplicaOptions options, Ports ports, Restored restored, List<ReplicaExtension> extensions) {
        fullDisks = new FullDiskPolicy(ports.store(), List.copyOf(extensions));
        rollbacks = new RollbackDetector(ports.observer());
        conditions = new ConditionTracker(ports.observer(), stallTimeout);
        SlowLeaderDetector slowLeaders = new SlowLeaderDetector();
        this.extensions = Stream.concat(
                        extensions.stream(),
                        Stream.of(
                                fullDisks,
                                new LatencyProbes(slowLeaders::suspectsLeader),
                                slowLeaders,
                                fitness,
                                new ElectionProbes(),
                                new DurableHalts(),
                                rollbacks,
                                stallTimeout,
                                conditions,
                                new LevelResponder()))
                .toList();
        stamper = ReplicaExtension.find(extensions, ProposalStamper.class).orElse(command -> Optional.empty());
        interceptor =
                ReplicaExtension.find(extensions, ProposalInterceptor.class).orElse((command, listener) -> false);
        this.options = options;
        this.ports = ports;
        outbox = new Outbox(ports.transport(), ports.observer(), options.core().capabilities());
        LogReads logReads = new LogReads(ports.store());
        SnapshotMeta snapshot =
                restored.start() == null ? null : restored.start().snapshot();
        log = LogCache.of(restored);
        applier = new Applier(options, ports, restored, extensions);
        core = new RaftCore(
                options.core(),
                new CoreStart(
                        snapshot == null ? restored.configuration() : snapshot.configuration(),
                        snapshot == null ? 0 : snapshot.configurationIndex(),
                        restored.hardState(),
                        snapshot,
                        restored.base(),
                        restored.log(),
                        applier.appliedIndex()));
        leadership = new LeadershipEvents(core);
        core.reportProbesTo(ports.observer()::onProbe);
        CatchUpReads catchUp = new CatchUpReads(ports, outbox, core, logReads);
        RequestedChanges.States states = new RequestedChanges.States(
                conditions, applier.external(), ReplicaExtension.find(extensions, PromotionCheck.class));
        changes = new RequestedChanges(core, ports.observer(), waiting.changes(), states);
        parts = new EffectRunner.Parts(log, batch, outbox, catchUp, applier, waiting, logReads, changes);
        effects = new EffectRunner(ports, core, parts);
        applyLoop = new ApplyLoop(options, core, parts);
        inputs = new InputHandler(this, ports, options.core().limits(), effects, parts);
        host = new ExtensionHost(this, ports, options.core().limits(), parts);
        waiting.snapshots().onDurable(snapshot == null ? 0 : snapshot.last().index());
    }

    /** Starts the replica. Must be called once, before {@link #run}. */
    public void start(long now) {
        begin(now);
        run(now);
    }

    void begin(long now) {
        nowNanos = now;
        extensions.forEach(extension -> extension.start(host));
        core.onStart(now);
        carryOut();
    }

    /** Receives one whole frame from another replica. The frame must not be changed afterwards. */
    public void receive(ByteBuffer frame) {
        inbox.add(new Input.Frame(frame));
    }

    /** Proposes a command. The listener is called once with the outcome. */
    public void propose(byte[] command, ProposalOutcome.Listener listener) {
        inbox.add(new Input.Proposal(command, listener));
    }

    /**
     * Executes a linearizable query. The listener is called once with the outcome. Any replica that knows the leader
     * can answer. If leases are enabled, a leader that holds its lease answers without asking its followers.
     */
    public void read(byte[] query, ReadOutcome.Listener listener) {
        inbox.add(new Input.Read(new PendingReads.Read(query, listener)));
    }

    /**
     * Executes a query on any state that includes entry {@code minIndex}; not linearizable. With 0 the current state
     * answers at once. With an index that the client has seen, the answer is from a state no older than that. Waits as
     * long as it takes to apply the entry.
     */
    public void readAt(byte[] query, long minIndex, ReadOutcome.Listener listener) {
        inbox.add(new Input.ReadAt(new PendingReads.Read(query, listener), minIndex));
    }

    /** Fails the {@link #readAt} with this index and listener, if it still waits for its entry. */
    public void cancelReadAt(long minIndex, ReadOutcome.Listener listener) {
        execute(() -> waiting.reads().cancelAt(minIndex, listener));
    }

    /**
     * Changes the membership. The listener is called once with the outcome: {@link ProposalOutcome.Committed} when the
     * target configuration is in force and committed.
     */
    public void changeMembership(MembershipChange wanted, ProposalOutcome.Listener listener) {
        inbox.add(new Input.Change(wanted, listener));
    }

    /**
     * Transfers the leadership to another node. The listener is called once with the outcome.
     *
     * @param nodeId the voter that is to lead; 0 for the best placed one
     */
    public void transferLeadership(long nodeId, TransferOutcome.Listener listener) {
        inbox.add(new Input.Transfer(nodeId, listener));
    }

    /**
     * Takes a snapshot of what this replica has applied since its start, unless there is one, and compacts the log.
     *
     * @param listener gets the snapshot's last index once a restart would begin with it; nothing if the replica halts
     */
    public void takeSnapshot(Consumer<OptionalLong> listener) {
        inbox.add(new Input.Task(() ->
                waiting.snapshots().add(applier.wantSnapshot(core.status().disk() == DiskCondition.FULL), listener)));
    }

    /** Reports that every write up to {@code ioSeq} (inclusive) is durable. */
    public void persisted(long ioSeq) {
        inbox.add(new Input.Persisted(ioSeq));
    }

    /** Reports that a write or a sync failed. The replica halts. */
    public void storageFailed(String evidence) {
        inbox.add(new Input.Failed(HaltCode.STORAGE_FAILED, evidence));
    }

    /** Reports that the state machine threw while its {@link SnapshotView} was written. The replica halts. */
    public void stateMachineFailed(String evidence) {
        inbox.add(new Input.Failed(HaltCode.STATE_MACHINE_FAILED, evidence));
    }

    /** Reports that members of this cluster decide independently of this replica. The replica halts. */
    public void splitBrain(String evidence) {
        inbox.add(new Input.Failed(HaltCode.SPLIT_BRAIN, evidence));
    }

    /**
     * Reports a change in the condition of the log's disk, which is initially taken to be {@link DiskCondition#OK}.
     * While the disk is full or has too much to write, the replica accepts no entries, neither from clients nor from
     * its leader.
     */
    public void diskCondition(DiskCondition condition) {
        inbox.add(new Input.Disk(condition));
    }

    /** Answers {@link LogStore#read} with the requested entries that the store still holds, in order. */
    public void entriesRead(List<LogEntry> entries) {
        inbox.add(new Input.EntriesRead(entries));
    }

    /** Answers {@link SnapshotStore#read}. The content must not be changed afterwards. */
    public void chunkRead(byte[] content) {
        inbox.add(new Input.ChunkRead(content));
    }

    /** Answers {@link SnapshotStore#save}: the snapshot is durable. */
    public void snapshotSaved(SnapshotMeta snapshot) {
        inbox.add(new Input.SnapshotSaved(snapshot));
    }

    /**
     * Answers {@link SnapshotStore#finish}.
     *
     * @param sound whether size and digest are correct and the snapshot is durable
     */
    public void snapshotReceived(SnapshotMeta snapshot, boolean sound) {
        inbox.add(new Input.SnapshotReceived(snapshot, sound));
    }

    /** Answers {@link SnapshotStore#save} after {@link SnapshotStore#cancelSave}: nothing was saved. */
    public void snapshotCancelled() {
        inbox.add(new Input.Task(() -> applier.endSave(null)));
    }

    /** Answers {@link SnapshotStore#load}: the task has ended. */
    public void snapshotLoaded() {
        inbox.add(new Input.Task(() -> haltOnFailure(HaltCode.STORAGE_FAILED, applier::finishLoad)));
    }

    /**
     * Handles all inputs that have arrived and everything that is due, however long the state machine takes.
     *
     * @param now nanoseconds on the replica's own monotonic clock, never less than before
     */
    public void run(long now) {
        run(now, WorkBudget.UNLIMITED);
    }

    /**
     * Like {@link #run(long)}, but leaves work on the state machine to the next run once the budget is used.
     * {@link #nextDeadlineNanos} is then now.
     */
    public void run(long now, WorkBudget budget) {
        nowNanos = now;
        fullDisks.update();
        while (!inbox.isEmpty()) {
            inputs.handle(inbox.remove());
            carryOut();
        }
        fitness.update();
        carryOut();
        if (now >= core.nextDeadlineNanos()) {
            core.onTimer(now);
            carryOut();
        }
        acceptReads();
        applyLoop.expireReads(now);
        changes.admit(now);
        carryOut();
        core.onFlush(now);
        carryOut();
        flush(budget);
    }

    /** The latest time at which to call {@link #run}, in nanoseconds; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineNanos() {
        return deadlineWith(core.nextDeadlineNanos());
    }

    long deadlineWith(long coreNanos) {
        boolean behind = !core.isHalted() && applyLoop.hasWork();
        long hostNanos = core.isHalted() ? Long.MAX_VALUE : hostDeadlineNanos();
        // A listener may have made a request during the last run.
        return behind || !inbox.isEmpty() ? nowNanos : Math.min(coreNanos, hostNanos);
    }

    private long hostDeadlineNanos() {
        long deadline = applyLoop.nextDeadlineNanos();
        for (ReplicaExtension extension : extensions) {
            deadline = Math.min(deadline, extension.nextDeadlineNanos());
        }
        return deadline;
    }

    /** The consensus core, for inspection only. */
    public RaftCore core() {
        return core;
    }

    /** The faults that the replica knows of, as of its last run. */
    public ReplicaCondition condition() {
        return conditions.condition(core.status(), applier);
    }

    /** The same as {@link ReplicaCondition#stalled}, in constant time. */
    public boolean isStalled() {
        return conditions.isStalled();
    }

    /** The capabilities that this replica's frames announce. */
    public int capabilities() {
        return options.core().capabilities();
    }

    /** Index of the last entry whose effect the state machine reflects. */
    public long appliedIndex() {
        return applier.appliedIndex();
    }

    /** The last entry whose effect the state machine reflects. */
    public EntryId lastApplied() {
        return new EntryId(applier.appliedTerm(), applier.appliedIndex());
    }

    /** Index of the first entry whose payload is in memory. */
    long firstCachedIndex() {
        return log.firstIndex();
    }

    /** Number of frames refused as malformed. */
    public long refusedFrames() {
        return inputs.refusedFrames();
    }

    EffectRunner.Parts parts() {
        return parts;
    }

    ProposalStamper stamper() {
        return stamper;
    }

    ProposalInterceptor interceptor() {
        return interceptor;
    }

    InputHandler inputs() {
        return inputs;
    }

    long obsoleteIndex() {
        return host.obsoleteIndex;
    }

    ConditionTracker conditions() {
        return conditions;
    }

    RollbackDetector rollbacks() {
        return rollbacks;
    }

    long seed() {
        return options.core().seed();
    }

    FullDiskPolicy fullDisks() {
        return fullDisks;
    }

    LeadershipEvents leadership() {
        return leadership;
    }

    Effect.Halt haltCause() {
        return effects.haltCause();
    }

    long nowNanos() {
        return nowNanos;
    }

    boolean hasHungDatabase() {
        return fitness.isHung();
    }

    long databaseBusySinceNanos() {
        return applyLoop.databaseBusySinceNanos();
    }

    int electionPriority() {
        return options.core().electionPriority();
    }

    long clusterNanos() {
        effects.setTime(nowNanos);
        return effects.timeNow();
    }

    void execute(Runnable task) {
        inbox.add(new Input.Task(() -> {
            if (!core.isHalted()) {
                task.run();
            }
        }));
    }

    boolean deliverToExtensions(ByteBuffer frame) {
        return host.deliver(frame, extensions);
    }

    void carryOut() {
        while (!core.effects().isEmpty()) {
            effects.setTime(nowNanos);
            core.effects().drain(effects);
        }
    }

    private void acceptReads() {
        if (waiting.reads().haveArrived()) {
            Admission admission = core.onRead(nowNanos);
            if (admission.isAccepted()) {
                waiting.reads().onAccepted(admission.number());
            } else {
                ports.observer().onRefused(admission.refusal());
                waiting.reads().onRefused(admission.refusal(), core.leaderId());
            }
            carryOut();
        }
    }

    private void flush(WorkBudget budget) {
        if (!core.isHalted() && !batch.isEmpty()) {
            ports.store().submit(batch.build());
        }
        haltOnFailure(HaltCode.STORAGE_FAILED, applier::startLoad);
        haltOnFailure(HaltCode.STATE_MACHINE_FAILED, () -> applyLoop.apply(budget, nowNanos));
        if (core.isHalted()) {
            // A halted replica sends nothing more, and every pending request ends.
            outbox.clear();
            changes.admit(nowNanos);
            waiting.loseAll(core.leaderId());
            extensions.forEach(ReplicaExtension::stop);
            return;
        }
        applyLoop.finishRun(budget, nowNanos);
        extensions.forEach(ReplicaExtension::afterRun);
    }

    /** Runs a step that returns the reason for its failure or null, unless the replica has halted. */
    private void haltOnFailure(HaltCode code, Supplier<String> step) {
        String failure = core.isHalted() ? null : step.get();
        if (failure != null) {
            core.onFailure(nowNanos, code, failure);
            carryOut();
        }
    }
}
