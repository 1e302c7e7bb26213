package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.probe.ReplicaProbe;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;

/**
 * Detects a leader whose links or state machine are much slower than those of a quorum of its followers. The leader
 * cannot tell that from a cluster that is slow everywhere, and a transfer would have to cross its links, so the
 * followers decide.
 *
 * <p>A follower measures in rounds, beginning when the leader reports a delay. It sends the leader a
 * {@linkplain LatencyProbes probe}. If there is no answer within a heartbeat, it probes the other voters. The leader is
 * <em>late</em> if it takes four times as long as a quorum without it. A late round adds its duration to the leader's
 * lag, and any other round takes off half a heartbeat. When the lag has reached its limit, and a quorum suspects the
 * leader too, these followers end the term. An ordinary election follows.
 *
 * <p>Two rules keep an overloaded cluster from replacing one leader after the other: committed bytes count against the
 * lag, and the limit doubles if the next leader is slow, too. Any message may be lost. Safety does not depend on them.
 * Not thread safe.
 */
final class SlowLeaderDetector implements ReplicaExtension {
    private static final int SLOWER_FACTOR = 4;

    /** The limit of the lag, in longest election timeouts. A leader with a slow disk hands over before that. */
    private static final int LAG_TIMEOUTS = 4;

    /** A leader that commits this much is busy, not slow. */
    private static final long BUSY_BYTES_PER_SECOND = 256 << 10;

    /** A replacement counts as a success if no other follows within so many limits. */
    private static final int STABLE_LIMITS = 8;

    private static final int DOUBLINGS_MAX = 16;
    private static final long NEVER = Long.MAX_VALUE;

    /** One measurement. */
    private static final class Round {
        private final long startedNanos;
        private final long index;
        private final TreeSet<Member> answered = new TreeSet<>();
        private final TreeSet<Member> suspecting = new TreeSet<>();
        private long othersProbedNanos = NEVER;

        /** From when on the leader is late; known once a quorum has answered. */
        private long lateNanos = NEVER;

        Round(long startedNanos, long index) {
            this.startedNanos = startedNanos;
            this.index = index;
        }
    }

    private ExtensionHost host;
    private long term;

    /** The voters that understand probes, without the leader. */
    private List<Member> voters = List.of();

    /** Null between rounds. */
    private Round round;

    private long roundNumber;
    private long nextRoundNanos = Long.MIN_VALUE;
    private boolean isRoundWanted;
    private long lagNanos;

    /** The commit index when the last round began, and when it ended. */
    private long probedIndex;

    private long countedIndex;

    /** The leader that was replaced last; null if there is none. */
    private Member replaced;

    private long replacedNanos;
    private int doublings;

    @Override
    public void start(ExtensionHost started) {
        host = started;
    }

    /** Whether this follower has measured at least half the lag for which it would replace its leader. */
    boolean suspectsLeader() {
        return term == host.core().term() && 2 * lagNanos >= lagMaxNanos();
    }

    private boolean isReplacementRecent(long now) {
        return replaced != null && (now - replacedNanos) / STABLE_LIMITS < (lagMaxNanos() << doublings);
    }

    @Override
    public void onMessage(Member from, ExtensionMessage type, DataInputStream body) throws IOException {
        RaftCore core = host.core();
        enterTerm();
        if (type == ExtensionMessage.LEADER_DELAYED && from.equals(core.leader())) {
            TreeSet<Long> nodeIds = new TreeSet<>();
            for (int count = body.readInt(); count > 0; count--) {
                nodeIds.add(body.readLong());
            }
            voters = core.configuration().members().stream()
                    .filter(it -> nodeIds.contains(it.nodeId()))
                    .toList();
            isRoundWanted = true;
        } else if (type == ExtensionMessage.LATENCY_REPLY && round != null && body.readLong() == roundNumber) {
            round.answered.add(from);
            if (body.readBoolean()) {
                round.suspecting.add(from);
            }
        } else if (type == ExtensionMessage.LEADER_REPLACED && core.leader() != null) {
            endTerm();
        }
    }

    private void enterTerm() {
        if (term != host.core().term()) {
            term = host.core().term();
            round = null;
            isRoundWanted = false;
            lagNanos = 0;
        }
    }

    @Override
    public void afterRun() {
        enterTerm();
        if (!follows()) {
            round = null;
        } else if (round != null) {
            continueRound(host.core());
        }
        if (round == null && host.now() >= nextDeadlineNanos()) {
            beginRound(host.core());
        }
    }

    private boolean follows() {
        return host.core().role() == RoleName.FOLLOWER && host.core().leader() != null;
    }

    private void beginRound(RaftCore core) {
        roundNumber++;
        round = new Round(host.now(), core.commitIndex());
        nextRoundNanos = host.now() + host.limits().heartbeatNanos();
        isRoundWanted = false;
        probedIndex = round.index;
        countedIndex = lagNanos == 0 ? round.index : countedIndex;
        probe(core.leader());
    }

    private void probe(Member member) {
        host.send(member, ExtensionMessage.LATENCY_PROBE, out -> {
            out.writeLong(roundNumber);
            // A stalled follower's own index is old, possibly because it waits for a checkpoint from the slow leader.
            out.writeLong(
                    host.replica().isStalled() ? host.replica().conditions().knownCommitIndex() : round.index);
        });
    }

    private void continueRound(RaftCore core) {
        long now = host.now();
        if (round.answered.contains(core.leader())) {
            endRound(-host.limits().heartbeatNanos() / 2);
        } else if (round.othersProbedNanos == NEVER) {
            if (now >= nextRoundNanos) {
                round.othersProbedNanos = now;
                voters.stream().filter(it -> !it.equals(core.self())).forEach(this::probe);
            }
        } else {
            if (round.lateNanos == NEVER && isQuorumWithSelf(round.answered)) {
                // The followers may have synced an entry a whole sync earlier than the leader.
                long quorumNanos = Math.max(now - round.othersProbedNanos, core.syncAllowanceNanos());
                round.lateNanos = round.startedNanos + SLOWER_FACTOR * quorumNanos;
            }
            if (now >= round.lateNanos) {
                onLeaderLate(core);
            } else if (now >= nextDeadlineNanos()) {
                endRound(-host.limits().heartbeatNanos() / 2);
            }
        }
    }

    private boolean isQuorumWithSelf(TreeSet<Member> others) {
        RaftCore core = host.core();
        // A follower that is a quorum by itself has no link to compare the leader's with.
        return !others.isEmpty()
                && host.hasApplied(round.index)
                && core.configuration().isQuorum(it -> it.equals(core.self()) || others.contains(it))
                && LatencyProbes.couldLead(core.status());
    }

    private void onLeaderLate(RaftCore core) {
        boolean isSuspected = isQuorumWithSelf(round.suspecting);
        // A pause of this process is no evidence.
        endRound(Math.min(host.now() - round.startedNanos, timeoutNanos()) - busyNanos(core));
        isRoundWanted = true;
        if (isSuspected && lagNanos >= lagLimitNanos()) {
            host.probe(ReplicaProbe.SLOW_LEADER_REPLACED);
            for (Member member : core.configuration().members()) {
                if (member.equals(core.leader()) || voters.contains(member) && !member.equals(core.self())) {
                    host.send(member, ExtensionMessage.LEADER_REPLACED, out -> {});
                }
            }
            endTerm();
        }
    }

    /** How much time the entries explain that were committed since the last round. */
    private long busyNanos(RaftCore core) {
        long bytes = (core.commitIndex() - countedIndex) * SnapshotSchedule.ENTRY_OVERHEAD_BYTES;
        for (long index = Math.max(countedIndex, core.baseEntry().index()) + 1; index <= core.commitIndex(); index++) {
            bytes += core.bytesAt(index);
        }
        return bytes * (1_000_000_000L / BUSY_BYTES_PER_SECOND);
    }

    private void endRound(long changeNanos) {
        round = null;
        countedIndex = host.core().commitIndex();
        lagNanos = Math.max(0, Math.min(lagNanos + changeNanos, lagLimitNanos()));
    }

    private long lagLimitNanos() {
        return isReplacementRecent(host.now()) && !replaced.equals(host.core().leader())
                ? lagMaxNanos() << doublings
                : lagMaxNanos();
    }

    private void endTerm() {
        doublings = isReplacementRecent(host.now()) ? Math.min(doublings + 1, DOUBLINGS_MAX) : 1;
        replaced = host.core().leader();
        replacedNanos = host.now();
        host.replica().core().onSlowLeader(host.now());
        host.replica().carryOut();
        // The new term has to be written, also if this run has submitted its batch already.
        host.execute(() -> {});
        enterTerm();
    }

    /** An idle leader is not measured: it would answer quickly however slow its state machine is. */
    @Override
    public long nextDeadlineNanos() {
        if (!follows()) {
            return NEVER;
        }
        if (round == null) {
            boolean isWanted = isRoundWanted || lagNanos > 0 && host.core().commitIndex() > probedIndex;
            return isWanted ? Math.max(host.now(), nextRoundNanos) : NEVER;
        }
        if (round.othersProbedNanos == NEVER) {
            return nextRoundNanos;
        }
        return round.lateNanos == NEVER ? round.othersProbedNanos + timeoutNanos() : round.lateNanos;
    }

    private long lagMaxNanos() {
        return LAG_TIMEOUTS * timeoutNanos();
    }

    private long timeoutNanos() {
        return host.limits().electionTimeoutMaxNanos();
    }
}
