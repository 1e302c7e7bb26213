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
 */
final class VersionNegotiator implements ReplicaExtension {
    private final HostedApplication application;
    private final CommandPrefix prefix;
    private final Map<Member, Integer> replies = new LinkedHashMap<>();
    private ExtensionHost host;
    private long round;
    private long nextRoundNanos;
    private long nextRequestNanos;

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
        onReply(host.core().self(), application.supportedVersion());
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
            });
        } else if (type == ExtensionMessage.VERSION_REPLY && body.readLong() == round && host.isReadyLeader()) {
            int version = body.readInt();
            // An upgrade may be the first command, which requires that all members store the state in the same way.
            onReply(from, body.readBoolean() == isDurable() ? version : 0);
        }
    }

    private void onReply(Member from, int version) {
        replies.put(from, version);
        int common = application.supportedVersion();
        for (Member member : host.core().configuration().members()) {
            common = Math.min(common, replies.getOrDefault(member, 0));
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
        boolean canUpgrade = application.supportedVersion() > application.view().version() && host.isReadyLeader();
        return canUpgrade ? Math.max(host.now(), nextRequestNanos) : Long.MAX_VALUE;
    }
}
