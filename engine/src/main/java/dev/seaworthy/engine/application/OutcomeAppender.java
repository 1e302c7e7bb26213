package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Admission;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.evaluation.EvaluationPorts;
import dev.seaworthy.engine.evaluation.EvaluationProbe;
import dev.seaworthy.engine.evaluation.Evaluator;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.session.SessionReply;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Appends the outcomes of one term in the order of their evaluation, and follows them until they are applied.
 *
 * <p>An outcome is valid only on the state that the one before it has left. If that one has no effect, for example
 * because its session has ended, the chain is <i>broken</i>: all later entries are void. Their calls are evaluated
 * again when the last of them has been applied. No outcome is ever appended twice. Used on the replica's thread.
 */
final class OutcomeAppender {
    /** Gets the calls that have not taken effect. */
    interface Owner {
        /** The call had no effect, and may be evaluated again. */
        void onVoid(QueuedCall call);

        /** An outcome that was evaluated has no effect, so later ones must be discarded. */
        void onChainBroken();
    }

    /** The log keeps entries in memory until they are applied, so a large outcome is not appended all at once. */
    private static final int UNAPPLIED_PARTS_MAX = 16;

    /** @param outcome null if it is too large to keep, so that the next batch has to wait until it is applied */
    private record Appended(QueuedCall call, byte[] outcome, long index, long clusterNanos) {}

    private final ExtensionHost host;
    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final EvaluationPorts ports;
    private final Owner owner;
    private final ArrayDeque<QueuedCall> ready = new ArrayDeque<>();

    /** The last entries of the outcomes that are not applied yet. */
    private final ArrayDeque<Appended> pending = new ArrayDeque<>();

    /** Of the entries of the chain that are not applied yet: their number, and the id of the last. */
    private int unapplied;

    private long lastId;

    /** How much of the first ready outcome is in the log. */
    private int partsAppended;

    private int bytesAppended;
    private boolean broken;

    OutcomeAppender(
            ExtensionHost host,
            HostedApplication application,
            CommandPrefix prefix,
            EvaluationPorts ports,
            Owner owner) {
        this.host = host;
        this.application = application;
        this.prefix = prefix;
        this.ports = ports;
        this.owner = owner;
    }

    /** Whether a batch of so many calls can be evaluated on the applied state and the {@link #pending} outcomes. */
    boolean acceptsBatch(int calls) {
        boolean isBehind = pending.size() > (long) calls * ports.limits().pendingPerCallMax()
                || !pending.isEmpty() && pending.peekLast().outcome() == null;
        return ready.isEmpty() && !broken && !isBehind;
    }

    List<Evaluator.Pending> pending() {
        return pending.stream()
                .map(it -> new Evaluator.Pending(it.index(), it.outcome()))
                .toList();
    }

    /** The commands that have a pending outcome. */
    Stream<QueuedCall.Key> pendingCommands() {
        return pending.stream()
                .map(Appended::call)
                .filter(it -> it.execute != null)
                .map(QueuedCall::key);
    }

    /** No pending or later outcome can schedule a timer before this cluster time. */
    long horizonNanos() {
        return pending.isEmpty() ? host.clusterNanos() : pending.peek().clusterNanos();
    }

    /** Whether calls wait for room in the log. */
    boolean isBlocked() {
        return !ready.isEmpty();
    }

    /** Takes the calls of a job. */
    void add(List<QueuedCall> batch) {
        ready.addAll(batch);
    }

    /** Appends as many of those as the log accepts. The replica must still lead this term. */
    void flush() {
        while (!ready.isEmpty()) {
            QueuedCall call = ready.peek();
            if (partsAppended > 0 && unapplied >= UNAPPLIED_PARTS_MAX) {
                return;
            }
            Admission admission = call.outcome == null ? appendWithoutOutcome(call) : appendNextPart(call);
            Reason refusal = admission.refusal();
            if (refusal == Reason.TOO_MANY_UNCOMMITTED_BYTES || refusal == Reason.DISK_BUSY) {
                host.probe(EvaluationProbe.APPEND_POSTPONED);
                return;
            } else if (refusal != null) {
                discardReady(it -> refuse(it, refusal));
            }
        }
    }

    private Admission appendWithoutOutcome(QueuedCall call) {
        Admission admission = host.append(
                call.proposed, prefix.add(call.command.withoutUserBytes().encode()), outcome -> report(call, outcome));
        if (admission.isAccepted()) {
            ready.remove();
        }
        return admission;
    }

    private Admission appendNextPart(QueuedCall call) {
        long base = unapplied == 0 ? application.view().outcomes().lastId() : lastId;
        long id = new Digest()
                .add(host.processId())
                .add(host.core().term())
                .add(host.core().lastEntry().index())
                .low();
        ApplicationCommand.Outcome entry = nextPart(call, base, id);
        byte[] payload = prefix.add(entry.encode());
        Admission admission = host.append(
                entry.isPart() || call.proposed == null ? payload : call.proposed,
                payload,
                outcome -> onEnded(entry.isPart() ? null : call, outcome));
        if (admission.isAccepted()) {
            unapplied++;
            lastId = id;
            partsAppended = entry.isPart() ? partsAppended + 1 : 0;
            bytesAppended = entry.isPart() ? bytesAppended + entry.bytes().length : 0;
            if (entry.isPart()) {
                host.probe(EvaluationProbe.OUTCOME_IN_PARTS);
            } else {
                // Such an outcome has ended its batch.
                byte[] kept = call.outcome.length >= ports.limits().batchBytesMax() ? null : call.outcome;
                pending.add(new Appended(ready.remove(), kept, admission.number(), host.lastEntryNanos()));
                call.outcome = null;
            }
        }
        return admission;
    }

    private ApplicationCommand.Outcome nextPart(QueuedCall call, long base, long id) {
        String timerId = call.timer == null ? null : call.timer.id();
        ApplicationCommand.Outcome last =
                new ApplicationCommand.Outcome(base, id, partsAppended, call.execute, timerId, call.outcome);
        int roomBytes = host.limits().entryBytesMax() - prefix.length() - last.headerBytes();
        int end = (int) Math.min(
                call.outcome.length,
                (long) bytesAppended
                        + Math.max(1, Math.min(roomBytes, ports.limits().partBytesMax())));
        if (bytesAppended == 0 && end == call.outcome.length) {
            return last;
        }
        byte[] bytes = Arrays.copyOfRange(call.outcome, bytesAppended, end);
        return end == call.outcome.length
                ? new ApplicationCommand.Outcome(base, id, partsAppended, call.execute, timerId, bytes)
                : new ApplicationCommand.Outcome(base, id, partsAppended, null, null, bytes);
    }

    /** @param call null for a part */
    private void onEnded(QueuedCall call, ProposalOutcome outcome) {
        unapplied--;
        if (call != null) {
            pending.remove();
            release(call);
        }
        if (!broken && !tookEffect(call, outcome)) {
            broken = true;
            discardReady(owner::onVoid);
            owner.onChainBroken();
        }
        broken &= unapplied > 0;
        if (call != null) {
            report(call, outcome);
        }
    }

    private static boolean tookEffect(QueuedCall call, ProposalOutcome outcome) {
        return outcome instanceof ProposalOutcome.Committed committed
                && committed.result().length > 0
                && (call == null
                        || call.execute == null
                        || SessionReply.decode(committed.result()).status() == SessionReply.Status.APPLIED);
    }

    /** Passes the outcome of a call's last entry on, unless that was void. */
    void report(QueuedCall call, ProposalOutcome outcome) {
        if (call.execute != null
                && outcome instanceof ProposalOutcome.Committed committed
                && committed.result().length == 0) {
            host.probe(EvaluationProbe.VOID_ENTRY);
            owner.onVoid(call);
        } else if (call.listener != null) {
            call.listener.onOutcome(asSeenBySender(call, outcome));
        }
    }

    /** For a sender that meets another one's answer, the session has ended: its own command was not executed. */
    private ProposalOutcome asSeenBySender(QueuedCall call, ProposalOutcome outcome) {
        if (call.execute == null || !(outcome instanceof ProposalOutcome.Committed committed)) {
            return outcome;
        }
        SessionReply reply = SessionReply.decode(committed.result());
        if (!reply.isAnswered() || reply.status() == SessionReply.Status.APPLIED && !call.sender.isRestricted()) {
            return outcome;
        }
        SessionReply seen = application
                .evaluator()
                .answerFor(call.sender, reply.result())
                .map(answer -> new SessionReply(reply.status(), 0, 0, answer))
                .orElseGet(() -> new SessionReply(SessionReply.Status.EXPIRED, 0, 0, new byte[0]));
        return new ProposalOutcome.Committed(committed.id(), seen.encode());
    }

    /** Ends a call that is not in the log, or only as a void entry. */
    void refuse(QueuedCall call, Reason reason) {
        if (call.listener != null) {
            host.refuse(call.listener, reason, call.proposed.length);
        }
    }

    /** Discards the outcomes that are not wholly in the log, and passes their calls on. */
    void discardReady(Consumer<QueuedCall> next) {
        partsAppended = 0;
        bytesAppended = 0;
        while (!ready.isEmpty()) {
            QueuedCall call = ready.remove();
            release(call);
            next.accept(call);
        }
    }

    private void release(QueuedCall call) {
        ports.memory().release(ports.groupId(), call.heldBytes);
        call.heldBytes = 0;
        call.outcome = null;
    }
}
