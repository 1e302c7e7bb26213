package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.TreeSet;

/**
 * Ends the wait for a doubled election timeout once the outage that has doubled it is over. When its usual timeout has
 * passed, a replica probes the voters. Those answer that neither know a leader nor wait for their disk. If a quorum
 * does so quickly, the replica campaigns. Any message may be lost. Not thread safe.
 */
final class ElectionProbes implements ReplicaExtension {
    private final TreeSet<Member> answered = new TreeSet<>();
    private ExtensionHost host;

    /** When the last round began, which also identifies it. */
    private long probedNanos = Long.MIN_VALUE;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.ELECTION_PROBE && isIdle()) {
            long round = body.readLong();
            host.send(from, ExtensionMessage.ELECTION_PROBE_REPLY, out -> out.writeLong(round));
        } else if (type == ExtensionMessage.ELECTION_PROBE_REPLY
                && body.readLong() == probedNanos
                && host.now() <= probedNanos + host.limits().electionTimeoutMinNanos() / 2) {
            onAnswer(from);
        }
    }

    private void onAnswer(Member from) {
        answered.add(from);
        if (isIdle() && host.core().configuration().isQuorum(answered::contains)) {
            host.notifyPolicy(it -> it.onQuorumIdle(host.now()));
        }
    }

    private boolean isIdle() {
        return host.core().leader() == null && host.core().isHardStateDurable();
    }

    @Override
    public void afterRun() {
        if (host.now() < nextDeadlineNanos()) {
            return;
        }
        RaftCore core = host.core();
        probedNanos = host.now();
        answered.clear();
        for (Member member : core.configuration().members()) {
            if (member.equals(core.self())) {
                onAnswer(member);
            } else if (core.configuration().isVoter(member) && host.core().hasHeardFrom(member)) {
                host.send(member, ExtensionMessage.ELECTION_PROBE, out -> out.writeLong(probedNanos));
            }
        }
    }

    @Override
    public long nextDeadlineNanos() {
        return isIdle()
                ? Math.max(
                        host.replica().leadership().usualDeadlineNanos(),
                        probedNanos + host.limits().electionTimeoutMinNanos())
                : Long.MAX_VALUE;
    }
}
