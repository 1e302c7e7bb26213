package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.Status;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The side of a replica that {@link SlowLeaderDetector} measures. A leader whose work has waited for a heartbeat asks
 * its followers to measure. Every replica answers a probe once it has applied the entries that the probe names, as far
 * as it knows them to be committed. Not thread safe.
 */
final class LatencyProbes implements ReplicaExtension {
    private record Probe(long round, long index) {}

    private final BooleanSupplier suspectsLeader;
    private final TreeMap<Member, Probe> unanswered = new TreeMap<>();
    private ExtensionHost host;
    private long term;
    private boolean hasLedTerm;
    private long nextCheckNanos = Long.MIN_VALUE;
    private long nextReportNanos = Long.MIN_VALUE;

    // The leader's work at its last check.
    private long lastIndex;
    private boolean hadReads;
    private boolean isDelayed;

    LatencyProbes(BooleanSupplier suspectsLeader) {
        this.suspectsLeader = suspectsLeader;
    }

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        if (type == ExtensionMessage.LATENCY_PROBE
                && host.core().configuration().contains(from)) {
            enterTerm();
            long round = body.readLong();
            long index = Math.min(body.readLong(), host.core().commitIndex());
            unanswered.put(from, new Probe(round, index));
        }
    }

    private void enterTerm() {
        if (term != host.core().term()) {
            term = host.core().term();
            hasLedTerm = false;
            unanswered.clear();
            lastIndex = 0;
            hadReads = false;
            isDelayed = false;
        }
    }

    @Override
    public void afterRun() {
        enterTerm();
        if (!unanswered.isEmpty()) {
            unanswered.entrySet().removeIf(it -> answer(it.getKey(), it.getValue()));
        }
        if (host.core().role() == RoleName.LEADER) {
            hasLedTerm = true;
            if (host.now() >= nextCheckNanos) {
                checkOwnWork(host.core());
            }
            if (isDelayed && host.now() >= nextReportNanos) {
                reportDelay(host.core());
            }
        }
    }

    /** Returns false if the probe has to wait. */
    private boolean answer(Member from, Probe probe) {
        if (!host.hasApplied(probe.index())) {
            return false;
        }
        Status self = host.core().status();
        // A saturated leader may drop most frames for one voter, which then cannot measure it, but may be needed.
        boolean hasLostLeader = self.role() == RoleName.PRE_CANDIDATE && !hasLedTerm && hasUsableLog(self);
        if (self.role() == RoleName.LEADER || couldLead(self) || hasLostLeader) {
            host.send(from, ExtensionMessage.LATENCY_REPLY, out -> {
                out.writeLong(probe.round());
                out.writeBoolean(hasLostLeader || suspectsLeader.getAsBoolean());
            });
        }
        return true;
    }

    /** A leader that has stepped down knows no leader, and so is silent while its queued heartbeats still arrive. */
    static boolean couldLead(Status follower) {
        return follower.leaderId() != 0 && hasUsableLog(follower);
    }

    private static boolean hasUsableLog(Status replica) {
        return !replica.recovering() && replica.disk().refusal() == null;
    }

    private void checkOwnWork(RaftCore core) {
        nextCheckNanos = host.now() + host.limits().heartbeatNanos();
        boolean hasReads = core.status().pendingReads() > 0;
        isDelayed = !host.hasApplied(lastIndex) || hadReads && hasReads;
        lastIndex = core.lastEntry().index();
        hadReads = hasReads;
    }

    private void reportDelay(RaftCore core) {
        // Out of step with the heartbeats, which may be all that a saturated link takes.
        nextReportNanos = host.now() + 5 * host.limits().heartbeatNanos() / 2;
        List<Member> voters = core.configuration().members().stream()
                .filter(it -> !it.equals(core.self())
                        && core.configuration().isVoter(it)
                        && host.core().hasHeardFrom(it))
                .toList();
        if (core.configuration().isQuorum(voters::contains)) {
            voters.forEach(voter -> askToMeasure(voter, voters));
        }
    }

    /** Followers do not know each other's capabilities. */
    private void askToMeasure(Member voter, List<Member> voters) {
        host.send(voter, ExtensionMessage.LEADER_DELAYED, out -> {
            out.writeInt(voters.size());
            for (Member member : voters) {
                out.writeLong(member.nodeId());
            }
        });
    }

    /** A leader that waits only for its state machine may be quiet. Any other runs with its heartbeats. */
    @Override
    public long nextDeadlineNanos() {
        return host.core().role() == RoleName.LEADER
                        && !host.hasApplied(host.core().commitIndex())
                ? Math.max(host.now(), nextCheckNanos)
                : Long.MAX_VALUE;
    }
}
