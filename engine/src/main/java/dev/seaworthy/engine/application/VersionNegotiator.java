package dev.seaworthy.engine.application;

import dev.seaworthy.engine.core.Capabilities;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.host.ExtensionHost;
import dev.seaworthy.engine.host.ExtensionMessage;
import dev.seaworthy.engine.host.ReplicaExtension;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Raises the cluster's version of the application to the newest one that all members support. While the leader's code
 * is newer than that version, it asks all members in rounds. Only the replies of one round count, because a member may
 * have been rolled back since an earlier one. A member that is rolled back after its reply halts at the upgrade.
 *
 * <p>A leader that has to postpone calls until the upgrade hands over to a voter with the older code, which can run
 * them.
 */
final class VersionNegotiator implements ReplicaExtension {
    /** @param postponesCalls false for release 0.6.0, which gives up timers that would have to wait */
    private record Support(int version, boolean postponesCalls) {}

    private static final Support NONE = new Support(0, false);

    /** In election timeouts. A transfer blocks commands, and a priority or a host's balance may undo it. */
    private static final int HANDOVER_PAUSE_TIMEOUTS = 10;

    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final Map<Member, Support> replies = new LinkedHashMap<>();
    private ExtensionHost host;
    private long round;
    private long nextRoundNanos;
    private long nextRequestNanos;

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

    @Override
    public void afterRun() {
        if (host.now() < nextDeadlineNanos()) {
            return;
        }
        if (host.now() >= nextRoundNanos) {
            round++;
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
        onReply(host.core().self(), new Support(application.supportedVersion(), application.evaluator() != null));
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
                    // That it can apply outcomes, which release 0.6.0 asks, and that it postpones calls.
                    out.writeBoolean(true);
                    out.writeBoolean(true);
                }
            });
        } else if (type == ExtensionMessage.VERSION_REPLY && body.readLong() == round && host.isReadyLeader()) {
            int version = body.readInt();
            // An upgrade may be the first command, which requires that all members store the state in the same way.
            boolean isSameKind = body.readBoolean() == isDurable();
            boolean hasOutcomes = readFlag(body);
            boolean postponesCalls = hasOutcomes && readFlag(body);
            onReply(from, isSameKind ? new Support(version, postponesCalls) : NONE);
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
        int common = application.supportedVersion();
        for (Member member : host.core().configuration().members()) {
            common = Math.min(common, replies.getOrDefault(member, NONE).version());
        }
        if (common > application.view().version()) {
            replies.clear();
            // The next round repeats a proposal that fails.
            nextRequestNanos = nextRoundNanos;
            host.replica().propose(prefix.add(new ApplicationCommand.Upgrade(common).encode()), outcome -> {});
        }
    }

    @Override
    public long nextDeadlineNanos() {
        boolean hasWork = host.isReadyLeader()
                && application.supportedVersion() > application.view().version();
        return hasWork ? Math.max(host.now(), nextRequestNanos) : Long.MAX_VALUE;
    }
}
