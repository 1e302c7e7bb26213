package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.evaluation.AuthenticatedRequest;
import dev.seaworthy.engine.evaluation.EvaluationJob;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.EvaluationProbe;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ProposalInterceptor;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReplicaExtension;
import dev.seaworthy.engine.session.RetainedAnswers;
import dev.seaworthy.engine.session.StateDigest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns a leader's commands and timers into outcomes, so that only the leader runs the user's code, and only once.
 *
 * <p>Proposals wait in a queue until the leader has applied all entries of earlier terms. One {@link EvaluationJob} at
 * a time evaluates some of them, on the applied state and the outcomes that are in the log but not applied yet. It then
 * drops its state, so nothing is ever undone. The {@link OutcomeAppender} puts the outcomes into the log.
 *
 * <ul>
 *   <li>Only the log decides about sessions. The leader merely predicts that a command is a duplicate, and logs it
 *       without an outcome. If any prediction is wrong, entries are void and their calls are evaluated again.
 *   <li>Failures and rejections are logged like other outcomes, because they may rest on uncommitted state, and another
 *       attempt must get the same answer.
 *   <li>A call whose outcome is not in the log when the term ends is refused as not executed. So is a call that still
 *       waits when its caller has given up.
 * </ul>
 *
 * <p>A log begins to have outcomes with an {@link ApplicationCommand.EnableOutcomes}. The leader appends that before
 * the first call, and at once if the log has the commands of an earlier release. Used on the replica's thread.
 */
final class EvaluatingProposer implements ReplicaExtension, ProposalInterceptor {
    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final EvaluationPorts ports;
    private final VersionNegotiator versions;
    private final CommandStamper stamper;
    private final StateBudgetTracker budget;
    private ExtensionHost host;

    /** Null unless this replica leads and has had work in its term. */
    private Leadership leadership;

    private long evaluations;

    EvaluatingProposer(
            HostedApplication application,
            CommandPrefix prefix,
            EvaluationPorts ports,
            VersionNegotiator versions,
            CommandStamper stamper,
            StateBudgetTracker budget) {
        this.application = application;
        this.prefix = prefix;
        this.ports = ports;
        this.versions = versions;
        this.stamper = stamper;
        this.budget = budget;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public boolean intercept(byte[] proposed, ProposalOutcome.Listener listener) {
        if (!prefix.matches(proposed) || host.core().isHalted()) {
            return false;
        }
        AuthenticatedRequest request = AuthenticatedRequest.decode(prefix.remove(proposed));
        QueuedCall call = new QueuedCall(
                request.sender().equals(Principal.ANONYMOUS) ? proposed : prefix.add(request.bytes()),
                ApplicationCommand.decode(request.bytes()),
                listener);
        call.sender = request.sender();
        if (call.execute == null && !(call.command instanceof ApplicationCommand.FireTimers)) {
            return false;
        }
        endIfDeposed();
        leadership = leadership == null ? new Leadership() : leadership;
        // The scheduler has one proposal at a time, which clients must not crowd out.
        if (call.execute != null && leadership.queue.isFull()) {
            host.probe(EvaluationProbe.QUEUE_FULL);
            host.refuse(listener, Reason.OVERLOADED, 0);
        } else {
            leadership.queue.add(call);
        }
        return true;
    }

    @Override
    public void afterRun() {
        endIfDeposed();
        if (leadership == null && host.isReadyLeader() && hasOnlyCommands()) {
            leadership = new Leadership();
        }
        if (leadership != null && host.isReadyLeader()) {
            leadership.advance();
        }
        // Corrected rules must not meet old commands, in a replay or on a new replica.
        OutcomeChain outcomes = application.view().outcomes();
        if (outcomes != null && outcomes.lastCommandIndex() <= host.replica().appliedIndex()) {
            host.discardLogThrough(outcomes.lastCommandIndex());
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return leadership == null || !host.isReadyLeader() ? Long.MAX_VALUE : leadership.nextDeadlineNanos();
    }

    @Override
    public void stop() {
        end(Reason.HALTED);
    }

    private boolean hasOnlyCommands() {
        return !application.view().hasOutcomes() && application.evaluator().hasCommands();
    }

    private void endIfDeposed() {
        if (leadership != null && !leadership.isCurrent()) {
            end(Reason.NOT_LEADER);
        }
    }

    private void end(Reason reason) {
        Leadership ended = leadership;
        leadership = null;
        if (ended != null) {
            ended.end(reason);
        }
    }

    /** The calls of one term. */
    private final class Leadership implements OutcomeAppender.Owner {
        private final long term = host.core().term();
        private final CallQueue queue = new CallQueue(ports.limits());
        private final OutcomeAppender appender = new OutcomeAppender(host, application, prefix, ports, this);

        // Null while no job runs.
        private EvaluationJob job;
        private List<QueuedCall> batch;

        /** When a job that has not ended makes the leader test its database. */
        private long databaseTestNanos;

        /** The timer that has timed out, until that is evaluated as its failure; otherwise null. */
        private TimerTable.Timer timedOutTimer;

        /** After a lack of memory or of room in the log: when to try again, unless more is applied before. */
        private long retryNanos;

        private long retryAfterIndex = -1;

        private boolean isEnablingOutcomes;

        boolean isCurrent() {
            return host.core().role() == RoleName.LEADER
                    && host.core().term() == term
                    && !host.core().isHalted();
        }

        /** Entries can be appended only while the replica handles its inputs. */
        private void inNextRun(Runnable task) {
            host.execute(() -> {
                if (isCurrent()) {
                    task.run();
                }
            });
        }

        void advance() {
            if (job != null) {
                if (host.now() >= job.nextDeadlineNanos()) {
                    inNextRun(this::checkJob);
                }
            } else if (mustWait()) {
                return;
            } else if (appender.isBlocked()) {
                postpone();
                inNextRun(appender::flush);
            } else if (application.view().hasOutcomes()) {
                if (!queue.isEmpty() && appender.acceptsBatch(queue.size())) {
                    startJob();
                }
            } else if (!isEnablingOutcomes) {
                enableOutcomes();
            }
        }

        private boolean mustWait() {
            return host.replica().appliedIndex() == retryAfterIndex && host.now() < retryNanos;
        }

        private void postpone() {
            retryAfterIndex = host.replica().appliedIndex();
            retryNanos = host.now() + host.limits().heartbeatNanos();
        }

        long nextDeadlineNanos() {
            return job != null ? job.nextDeadlineNanos() : mustWait() ? retryNanos : Long.MAX_VALUE;
        }

        private void enableOutcomes() {
            isEnablingOutcomes = true;
            if (hasOnlyCommands()) {
                host.probe(EvaluationProbe.SWITCHED_AFTER_COMMANDS);
            }
            byte[] entry = prefix.add(new ApplicationCommand.EnableOutcomes(hasOnlyCommands()).encode());
            host.replica().propose(entry, outcome -> {
                isEnablingOutcomes = false;
                if (!(outcome instanceof ProposalOutcome.Committed)) {
                    postpone();
                }
            });
        }

        private void startJob() {
            batch = new ArrayList<>();
            while (!queue.isEmpty() && batch.size() < ports.limits().batchCallsMax()) {
                QueuedCall call = queue.remove();
                if (call.command instanceof ApplicationCommand.FireTimers fire) {
                    addDueTimers(fire.countMax());
                } else if (!call.timedOut && call.listener.isAbandoned()) {
                    host.probe(EvaluationProbe.ABANDONED_CALL_DROPPED);
                    host.execute(() -> appender.refuse(call, Reason.OVERLOADED));
                    continue;
                }
                batch.add(call);
            }
            Set<QueuedCall.Key> evaluated =
                    appender.pendingCommands().collect(Collectors.toCollection(LinkedHashSet::new));
            RetainedAnswers answers = application.answers();
            List<Evaluator.Call> calls = new ArrayList<>(batch.size());
            batch.forEach(it -> calls.add(callOf(it, answers, evaluated)));
            List<Evaluator.Pending> pending = appender.pending();
            if (!pending.isEmpty()) {
                host.probe(EvaluationProbe.PENDING_OUTCOMES_ASSUMED);
            }
            databaseTestNanos = host.now() + host.limits().electionTimeoutMinNanos();
            Evaluator.Basis basis = stamper.basis(budget.headroom());
            job = new EvaluationJob(host, ports, application.evaluator(), basis, this::onResult);
            job.start(pending, calls);
        }

        /** Timers fire in the order of their deadlines, so none may overtake one that a pending outcome schedules. */
        private void addDueTimers(int countMax) {
            if (application.awaitsCall()) {
                batch.add(new QueuedCall(TimerScheduler.AFTER_UPGRADE));
                return;
            }
            long horizonNanos = appender.horizonNanos();
            Iterator<TimerTable.Timer> timers = application.view().timers().iterator();
            for (int count = 0; count < countMax && timers.hasNext(); count++) {
                QueuedCall call = new QueuedCall(timers.next());
                if (call.timer.deadlineNanos() > horizonNanos) {
                    return;
                }
                call.timedOut = call.timer.equals(timedOutTimer);
                batch.add(call);
            }
        }

        /** Null if it is logged without an outcome. */
        private Evaluator.Call callOf(QueuedCall call, RetainedAnswers answers, Set<QueuedCall.Key> evaluated) {
            if (call.timer != null) {
                return new Evaluator.Call(null, call.timer.id(), nextSeed(), call.timedOut);
            } else if (!(call.command instanceof ApplicationCommand.Submit submit)
                    || submit.version() > application.view().version()) {
                return null;
            } else if (!answers.wouldExecute(call.execute) || !evaluated.add(call.key())) {
                host.probe(EvaluationProbe.DUPLICATE_NOT_EVALUATED);
                return null;
            }
            byte[] request = new AuthenticatedRequest(call.sender, call.execute.command()).encode();
            return new Evaluator.Call(request, null, nextSeed(), call.timedOut);
        }

        /** The process id differs between the groups of a host. Only the key is secret. */
        private StateDigest nextSeed() {
            Digest unique = new Digest().add(host.processId()).add(++evaluations);
            StateDigest key = ports.process().randomKey();
            return new StateDigest(key.high() ^ unique.high(), key.low() ^ unique.low());
        }

        private void checkJob() {
            if (job != null && host.now() >= databaseTestNanos) {
                // A hung database is noticed only by an entry that waits for it.
                databaseTestNanos = Long.MAX_VALUE;
                byte[] empty = prefix.add(new ApplicationCommand.FireTimers(0).encode());
                Admission _ = host.append(empty, empty, outcome -> {});
            }
            if (job != null) {
                job.check();
            }
        }

        private void onResult(EvaluationJob.Result result) {
            if (job.awaitsUpgrade()) {
                versions.onCallPostponed();
            }
            int count = result.outcomes().size();
            List<QueuedCall> ended = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                QueuedCall call = batch.get(i);
                call.outcome = result.outcomes().get(i);
                call.heldBytes = call.outcome == null ? 0 : call.outcome.length;
                if (call.outcome != null || call.timer == null) {
                    ended.add(call);
                } else {
                    host.probe(EvaluationProbe.TIMER_CHANGED);
                }
            }
            if (result.timedOut()) {
                QueuedCall stuck = batch.get(count);
                stuck.timedOut = true;
                timedOutTimer = stuck.timer == null ? timedOutTimer : stuck.timer;
            } else if (result.failure() != null) {
                onReadFailure(result.failure());
            } else if (count == 0) {
                host.probe(EvaluationProbe.MEMORY_EXHAUSTED);
                postpone();
            }
            int reached = result.timedOut() ? count + 1 : count;
            returnRest(count, batch.subList(0, reached).stream().anyMatch(it -> it.timer != null));
            appender.add(ended);
            if (isCurrent()) {
                appender.flush();
            }
            if (appender.isBlocked()) {
                postpone();
            }
        }

        /** If the database is replaced, the calls wait until another replica leads, and are refused then. */
        private void onReadFailure(Throwable cause) {
            if (!host.onReadFailure(cause)) {
                host.replica().stateMachineFailed("the state could not be read for a call: " + cause);
            }
        }

        private void returnRest(int from, boolean timersHadTheirTurn) {
            List<QueuedCall> rest = batch.subList(from, batch.size());
            job = null;
            batch = null;
            for (QueuedCall call : rest) {
                if (timersHadTheirTurn && isCurrent() && call.command instanceof ApplicationCommand.FireTimers) {
                    // Slow timers must not starve commands, nor the reverse.
                    queue.add(call);
                } else {
                    onVoid(call);
                }
            }
        }

        @Override
        public void onVoid(QueuedCall call) {
            if (!isCurrent()) {
                appender.refuse(call, host.core().isHalted() ? Reason.HALTED : Reason.NOT_LEADER);
            } else if (call.timer == null) {
                // Timers are chosen anew.
                queue.putBack(call);
            }
        }

        @Override
        public void onChainBroken() {
            if (job != null) {
                host.probe(EvaluationProbe.JOB_CANCELLED);
                job.cancel();
                returnRest(0, false);
            }
        }

        void end(Reason reason) {
            appender.discardReady(call -> appender.refuse(call, reason));
            onChainBroken();
            while (!queue.isEmpty()) {
                appender.refuse(queue.remove(), reason);
            }
        }
    }
}
