package dev.seaworthy.sim.member;

import dev.seaworthy.engine.application.ApplicationCommand;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.application.CommandPrefix;
import dev.seaworthy.engine.application.TimerTable;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.sim.application.ApplicationCode;
import dev.seaworthy.sim.application.CodeRequirement;
import dev.seaworthy.sim.application.Execution;
import dev.seaworthy.sim.application.ExecutionLog;
import dev.seaworthy.sim.application.HandlerCall;
import dev.seaworthy.sim.application.ReferenceMachine;
import dev.seaworthy.sim.application.RemainingTimers;
import dev.seaworthy.sim.client.Clients;
import dev.seaworthy.sim.durable.RecordContract;
import dev.seaworthy.sim.durable.ReferenceDatabase;
import dev.seaworthy.sim.durable.Workspace;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.LivenessOracle;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.world.EventKind;
import dev.seaworthy.sim.world.SimEvaluation;
import dev.seaworthy.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * A user's application, or the durable store: passes its commands, timers and events to the history and the clients,
 * and checks that its timers fire and its upgrade completes. Not thread safe.
 */
final class ApplicationDriver {
    private final World world;
    private final MemberCluster cluster;
    final ApplicationCode code;
    final ApplicationLimits limits;
    final DurableLimits durableLimits;
    final ExecutionLog log = new ExecutionLog(this::onFirstExecution);
    private final List<NodeApplication> nodes = new ArrayList<>();
    private Clients clients;

    // Null for a state in memory.
    private Workspace workspace;
    private ReferenceDatabase reference;

    private final int waitingCallsMax;

    /** When a process last had more proposals without an outcome than may wait for their evaluation. */
    long overloadedNanos = -1;

    private long referenceIndex;
    private int executingNode;

    /** The timers up to this cluster time must fire before the run ends; negative until the clients are done. */
    private long horizonNanos = -1;

    private long progressNanos;
    private boolean stopped;
    private boolean isInUse;

    ApplicationDriver(MemberCluster cluster, ApplicationCode code) {
        this.cluster = cluster;
        world = cluster.world;
        this.code = code;
        waitingCallsMax = SimEvaluation.limitsOf(world).waitingCallsMax();
        DrawSequence draws = new DrawSequence(world.draws(), RandomStream.DATABASE, 0, 0);
        long unitNanos = world.scenario().progressUnitNanos();
        limits = new ApplicationLimits(
                world.scenario().sessions(),
                (int) draws.logUniform(1, 30),
                draws.logUniform(100, 10_000),
                (int) draws.logUniform(1, 16),
                draws.logUniform(unitNanos / 2, 4 * unitNanos));
        int batchCommands = (int) draws.logUniform(1, 64);
        int batchBytes = (int) draws.logUniform(50, 10_000);
        boolean hasFullBatches = cluster.service.needsFullBatches();
        durableLimits = new DurableLimits(
                hasFullBatches ? DurableLimits.DEFAULT.batchCommandsMax() : batchCommands,
                hasFullBatches ? DurableLimits.DEFAULT.batchBytesMax() : batchBytes,
                (int) draws.logUniform(3, 200),
                (int) draws.logUniform(1, 16),
                (int) draws.logUniform(1, 8),
                (int) draws.logUniform(1, 4),
                (int) draws.logUniform(2, 16));
    }

    /** Called before any node starts. {@link #close} must follow. */
    void start(Clients ofRun) {
        clients = ofRun;
        if (code instanceof ApplicationCode.Durable durable) {
            workspace = new Workspace(durable, prefix(), limits, durableLimits, world);
            reference = new ReferenceDatabase(workspace, log, RecordContract.recordBytesOf(world.scenario()));
        }
        cluster.nodes.forEach(node -> nodes.add(new NodeApplication(node, cluster, reference)));
    }

    /** Whether clients reach it through the server core. */
    boolean isServed() {
        return world.scenario().server() != null;
    }

    CommandPrefix prefix() {
        return isServed() ? CompositeStateMachine.APPLICATION : CommandPrefix.NONE;
    }

    /** The entry as the application gets it; null if it is not one of its commands. */
    LogEntry commandOf(LogEntry entry) {
        return entry.kind() == EntryKind.COMMAND && prefix().matches(entry.payload())
                ? new LogEntry(
                        entry.index(), entry.term(), entry.kind(), entry.timeNanos(), prefix().remove(entry.payload()))
                : null;
    }

    NodeApplication node(int id) {
        return nodes.get(id - 1);
    }

    /** A process has got a proposal, and has so many without an outcome. */
    void onProposing(int pending) {
        overloadedNanos = pending > waitingCallsMax ? world.now() : overloadedNanos;
    }

    /** Whether the run is ending, so that no more timers fire. */
    boolean isStopped() {
        return stopped;
    }

    /** A node's commit index has advanced. The reference executes each command before any node does. */
    void onCommitted(int node) {
        executingNode = node;
        while (reference != null && world.violation() == null && referenceIndex < cluster.oracles.committedIndex()) {
            LogEntry entry = commandOf(cluster.oracles.committedEntry(++referenceIndex));
            if (entry != null) {
                reference.apply(entry);
            }
        }
    }

    /** A state machine in memory has executed a command. */
    void onExecuted(int node, Execution execution) {
        executingNode = node;
        log.addOrCompare(node, execution, world);
    }

    /** Whether any node has executed a command. */
    boolean isInUse() {
        return isInUse;
    }

    private void onFirstExecution(Execution execution) {
        isInUse = true;
        LogEntry entry = execution.entry();
        ApplicationCommand command = ApplicationCommand.decode(entry.payload());
        boolean isMalformed = command instanceof ApplicationCommand.Submit submit
                && cluster.malformedCommands.onCommitted(submit.sessionCommand());
        if (!isMalformed && command.execute() != null && !execution.calls().isEmpty()) {
            new FirstExecutions(cluster, cluster.node(executingNode))
                    .onSessionCommand(entry, command.execute(), execution.result());
        }
        for (HandlerCall call : execution.calls()) {
            if (call.timerId() != null) {
                progressNanos = hasTimerToFire() ? world.now() : progressNanos;
                node(executingNode).trace("fires the timer " + call.timerId() + " at index " + entry.index());
                cluster.history.timerFired(
                        entry.index(),
                        entry.timeNanos(),
                        number -> cluster.subject.timerOperation(call.timerId(), number));
            }
            world.probes().onCalled(call.callback());
            cluster.history.specification().called(call);
            call.events().forEach(event -> clients.onEvent(event.topic(), HandlerCall.bytes(event.payload())));
        }
    }

    /** A leader has appended an entry. If that raises the version, machines outside the cluster are upgraded, too. */
    void onLeaderAppended(SimNode leader, LogEntry appended) {
        LogEntry entry = commandOf(appended);
        CodeRequirement required = entry == null ? null : CodeRequirement.of(entry.payload());
        if (required == null) {
            return;
        } else if (required.outcomes() && !required.followsCommands() && hasRunCommands()) {
            world.report(
                    "Capability",
                    "COMMANDS_DENIED",
                    Sentence.node(leader.id),
                    " switches to outcomes as if its log had no commands");
        }
        for (SimNode node : cluster.nodes) {
            if (!node.application().runsPreviousCode()
                    || required.isMetBy(node.application().hosted())) {
                continue;
            }
            if (leader.configuration().contains(node.member()) && !required.outcomes()) {
                world.report(
                        "Capability",
                        "EARLY_UPGRADE",
                        Sentence.node(leader.id),
                        " raises the application's version while ",
                        Sentence.node(node.id),
                        " runs the previous one");
            }
            world.schedule(world.now(), EventKind.SERVER_TASK, node.id, 0, () -> upgradeNow(node));
        }
    }

    private boolean hasRunCommands() {
        return log.between(0, Long.MAX_VALUE).stream()
                .anyMatch(it -> !it.calls().isEmpty());
    }

    private void upgradeNow(SimNode node) {
        boolean wasUp = node.isUp();
        world.disturbances().begin(node.id);
        node.kill();
        node.upgrade();
        if (wasUp) {
            node.start();
        }
        world.disturbances().end(node.id);
    }

    /**
     * Called repeatedly once the clients are done. Returns true when the next timers have fired and any upgrade is
     * complete.
     */
    boolean finish() {
        long committedIndex = cluster.oracles.committedIndex();
        if (horizonNanos < 0 || !cluster.operatorDriver.operator.isDone()) {
            long clusterNanos = committedIndex == 0
                    ? 0
                    : cluster.oracles.committedEntry(committedIndex).timeNanos();
            horizonNanos = clusterNanos + 2 * world.scenario().progressUnitNanos();
            progressNanos = world.now();
        } else if (!stopped) {
            stopped = isOver(hasTimerToFire(), "TIMER_OVERDUE", "a timer that is due has not fired")
                    && isOver(
                            canUpgrade(),
                            "UPGRADE_OVERDUE",
                            "the cluster's version has not followed that of its members");
        }
        return stopped;
    }

    /** See {@link RemainingTimers}. */
    void fireRemainingTimers() {
        long lastIndex = cluster.oracles.committedIndex();
        if (reference != null) {
            RemainingTimers.fire(log, lastIndex, reference, cluster.history.specification()::repeatQueries);
        } else if (log.view().timers().size() > 0) {
            ReferenceMachine machine =
                    new ReferenceMachine(() -> cluster.subject.stateMachine(world.probes()), limits, log, world);
            log.between(0, lastIndex).forEach(execution -> machine.execute(execution.entry()));
            RemainingTimers.fire(log, lastIndex, machine, cluster.history.specification()::repeatQueries);
        }
    }

    private boolean hasTimerToFire() {
        TimerTable.Timer first = log.view().timers().first();
        return first != null && first.deadlineNanos() <= horizonNanos;
    }

    private boolean canUpgrade() {
        long present = cluster.nodes.stream()
                .filter(node -> cluster.oracles.isMember(node.id))
                .count();
        return log.view().version() < node(1).hosted().supportedVersion()
                && present == cluster.oracles.committedConfiguration().members().size();
    }

    /** Called while the cluster is otherwise at rest. */
    boolean isAtRest() {
        return isOver(
                        nodes.stream().anyMatch(NodeApplication::hasCheckpoint),
                        "CHECKPOINT_LEFT",
                        "a checkpoint that no member needs has not been deleted")
                && isOver(
                        cluster.nodes.stream().anyMatch(this::keepsCommands),
                        "COMMANDS_LEFT",
                        "a log has kept the commands from before the switch to outcomes");
    }

    /** Changed rules would run them again, here or on a new member. */
    private boolean keepsCommands(SimNode node) {
        long lastIndex = lastCommandBeforeSwitch();
        return node.isUp()
                && node.appliedIndex() >= lastIndex
                && node.storage.durable().base() < lastIndex;
    }

    /** 0 unless the cluster has switched to outcomes after commands. */
    long lastCommandBeforeSwitch() {
        return log.view().hasOutcomes() ? log.view().outcomes().lastCommandIndex() : 0;
    }

    private boolean isOver(boolean isPending, String failure, String story) {
        long waitedNanos = world.now() - progressNanos;
        if (isPending
                && waitedNanos
                        > TimeBound.CONVERGENCE.units() * world.scenario().progressUnitNanos()) {
            world.report(LivenessOracle.LIVENESS, failure, story, " for ", waitedNanos / 1_000_000, " ms");
        }
        return !isPending;
    }

    /** Closes all databases, and deletes their files. */
    void close() {
        try {
            nodes.forEach(NodeApplication::close);
            if (reference != null) {
                reference.close();
            }
        } finally {
            if (workspace != null) {
                workspace.close();
            }
        }
    }
}
