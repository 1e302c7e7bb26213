package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.evaluation.EvaluationProbe;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Raises the cluster's version of the application to the newest one that all members support. While the leader's code
 * is newer than that version, it asks all members in rounds. Only the replies of one round count, because a member may
 * have been rolled back since an earlier one. A member that is rolled back after its reply halts at the upgrade.
 *
 * <p>It also switches an application with an evaluator to outcomes, which rules out older releases. A cluster that has
 * commands switches with its next version, if all members support that. A new one switches before its first command,
 * unless a member says that it cannot. That command waits for one round, but not for a member that is down.
 *
 * <p>A leader that has to postpone calls until the upgrade hands over to a voter with the older code, which can run
 * them.
 */
final class VersionNegotiator implements ReplicaExtension {
    /** @param postponesCalls false for release 0.6.0, which gives up timers that would have to wait */
    private record Support(int version, boolean hasOutcomes, boolean postponesCalls) {}

    private static final Support NONE = new Support(0, false, false);

    /** In election timeouts. A transfer blocks commands, and a priority or a host's balance may undo it. */
    private static final int HANDOVER_PAUSE_TIMEOUTS = 10;

    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final Map<Member, Support> replies = new LinkedHashMap<>();
    private ExtensionHost host;
    private long round;
    private long nextRoundNanos;
    private long nextRequestNanos;

    /** The term in which the first command has begun to wait for the switch. */
    private long waitingTerm;

    /** The round that the first command has begun, and when. */
    private long waitingRound;

    private long waitingSinceNanos;

    /** When that round ends early, because a quorum has answered faster than recent commits suggested. */
    private long earlyEndNanos = Long.MAX_VALUE;

    /** The term in which a member has ruled that switch out. */
    private long declinedTerm;

    /** The term in which that switch was decided, but did not fit into the log; 0 if it is not to be repeated. */
    private long refusedTerm;

    /** The term in which a call was postponed since the last handover; 0 if there is none. */
    private long postponedTerm;

    private long nextHandoverNanos;

    VersionNegotiator(HostedApplication application, CommandPrefix prefix) {
        this.application = application;
        this.prefix = prefix;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** Whether a ready leader's commands must wait, because they would be the first. If so, begins the switch. */
    boolean holdsCommands() {
        if (isNew() && waitingTerm != host.core().term()) {
            waitingTerm = host.core().term();
            waitingRound = round + 1;
            waitingSinceNanos = host.now();
            replies.clear();
            nextRoundNanos = host.now();
            nextRequestNanos = host.now();
        }
        return isNew();
    }

    /** Whether no command is in the log, or can get there, before the switch. */
    private boolean isNew() {
        return canSwitch()
                && !application.evaluator().hasCommands()
                && declinedTerm != host.core().term();
    }

    private boolean canSwitch() {
        return application.evaluator() != null && !application.view().hasOutcomes();
    }

    private boolean isCommandWaiting() {
        return waitingTerm == host.core().term() && isNew();
    }

    @Override
    public void afterRun() {
        if (host.now() < nextDeadlineNanos()) {
            return;
        }
        if (refusedTerm == host.core().term() && isCommandWaiting()) {
            refusedTerm = 0;
            nextRequestNanos = nextRoundNanos;
            enableOutcomes(application.view().version());
            return;
        }
        if (host.now() >= Math.min(nextRoundNanos, earlyEndNanos)) {
            if (isCommandWaiting() && host.core().configuration().isQuorum(replies::containsKey)) {
                host.probe(EvaluationProbe.SWITCHED_WITHOUT_ALL_REPLIES);
                enableOutcomes(application.view().version());
            }
            round++;
            earlyEndNanos = Long.MAX_VALUE;
            nextRoundNanos = host.now() + host.core().quorumTimeoutNanos();
            replies.clear();
        }
        // A new leader has not heard from all members yet, and the first commands of a cluster wait for the upgrade.
        nextRequestNanos = host.now() + host.limits().heartbeatNanos();
        for (Member member : host.core().configuration().members()) {
            if (!member.equals(host.core().self())
                    && !replies.containsKey(member)
                    && host.core().bothHave(member, Capabilities.APPLICATION_VERSIONS)) {
                host.send(member, ExtensionMessage.VERSION_REQUEST, out -> out.writeLong(round));
            }
        }
        boolean evaluates = application.evaluator() != null;
        onReply(host.core().self(), new Support(application.supportedVersion(), evaluates, evaluates));
    }

    private boolean isDurable() {
        return Capabilities.have(application.capabilities(), Capabilities.CHECKPOINTS);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.VERSION_REQUEST) {
            long asked = body.readLong();
            host.send(from, ExtensionMessage.VERSION_REPLY, out -> {
                out.writeLong(asked);
                out.writeInt(application.supportedVersion());
                out.writeBoolean(isDurable());
                if (application.evaluator() != null) {
                    // Older releases neither send nor read these.
                    out.writeBoolean(true);
                    out.writeBoolean(true);
                }
            });
        } else if (type == ExtensionMessage.VERSION_REPLY && body.readLong() == round && host.isReadyLeader()) {
            int version = body.readInt();
            // An upgrade may be the first command, which requires that all members store the state in the same way.
            boolean isSameKind = body.readBoolean() == isDurable();
            onReply(from, isSameKind ? new Support(version, readFlag(body), readFlag(body)) : NONE);
        }
    }

    private static boolean readFlag(DataInputStream body) throws IOException {
        return body.available() > 0 && body.readBoolean();
    }

    /** This leader has postponed a call that the code of the cluster's version could run. */
    void onCallPostponed() {
        postponedTerm = host.core().term();
    }

    private void handOverIfOlder(Member member, Support support) {
        if (postponedTerm == host.core().term()
                && host.now() >= nextHandoverNanos
                && support.version() == application.view().version()
                && support.postponesCalls()
                && host.core().configuration().isVoter(member)) {
            postponedTerm = 0;
            nextHandoverNanos =
                    host.now() + HANDOVER_PAUSE_TIMEOUTS * host.limits().electionTimeoutMaxNanos();
            host.replica().transferLeadership(member.nodeId(), outcome -> {});
        }
    }

    private void onReply(Member from, Support support) {
        replies.put(from, support);
        handOverIfOlder(from, support);
        if (!support.hasOutcomes() && isCommandWaiting()) {
            host.probe(EvaluationProbe.SWITCH_DECLINED);
            declinedTerm = host.core().term();
        }
        if (round == waitingRound
                && isCommandWaiting()
                && host.core().configuration().isQuorum(replies::containsKey)) {
            // The others get an election timeout, and twice the time that the quorum has taken.
            long graceNanos = host.limits().electionTimeoutMaxNanos() + 2 * (host.now() - waitingSinceNanos);
            earlyEndNanos = Math.min(earlyEndNanos, host.now() + graceNanos);
        }
        int common = application.supportedVersion();
        boolean switches = canSwitch();
        for (Member member : host.core().configuration().members()) {
            common = Math.min(common, replies.getOrDefault(member, NONE).version());
            switches &= replies.getOrDefault(member, NONE).hasOutcomes();
        }
        if (common > application.view().version() || switches && isCommandWaiting()) {
            replies.clear();
            // The next round repeats a proposal that fails.
            nextRequestNanos = nextRoundNanos;
            if (switches) {
                enableOutcomes(common);
            } else {
                upgradeTo(common);
            }
        }
    }

    /** The switch comes first: after the upgrade, nothing would repeat it. */
    private void enableOutcomes(int version) {
        if (!isNew()) {
            host.probe(EvaluationProbe.SWITCHED_AFTER_COMMANDS);
        }
        List<Member> asked = host.core().configuration().members();
        host.replica().propose(prefix.add(new ApplicationCommand.EnableOutcomes(!isNew()).encode()), outcome -> {
            if (outcome instanceof ProposalOutcome.Committed
                    && version > application.view().version()
                    // A member that has joined meanwhile is asked in the next round.
                    && asked.containsAll(host.core().configuration().members())) {
                upgradeTo(version);
            } else if (outcome instanceof ProposalOutcome.Refused && isCommandWaiting()) {
                // The command must not wait for another round, which a member that has failed since would prolong.
                refusedTerm = host.core().term();
                nextRequestNanos = host.now() + host.limits().heartbeatNanos();
            }
        });
    }

    private void upgradeTo(int version) {
        host.replica().propose(prefix.add(new ApplicationCommand.Upgrade(version).encode()), outcome -> {});
    }

    @Override
    public long nextDeadlineNanos() {
        boolean hasWork = host.isReadyLeader()
                && (application.supportedVersion() > application.view().version() || isCommandWaiting());
        return hasWork ? Math.max(host.now(), nextRequestNanos) : Long.MAX_VALUE;
    }
}
