package dev.seaworthy.sim.availability;

import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.Replica;
import dev.seaworthy.engine.host.ReplicaControl;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.TimeBound;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.TreeMap;

/**
 * Checks that a replica reports a stall if, and only if, it has long applied nothing of what it knows to be committed.
 * It may wait longer than usual only as far as its leaders' commits have repeatedly been slow.
 */
public final class StallOracle {
    /** The definition of a stall, in commit latencies. */
    private static final int COMMIT_LATENCIES = 8;

    private final int node;
    private final long timeoutNanos;
    private final SlowCommits slowCommits;
    private final ViolationSink sink;

    /** While the replica leads: by the end of its log after a turn, when that turn was. */
    private final TreeMap<Long, Long> uncommitted = new TreeMap<>();

    private long leaderCommit;
    private long appliedIndex = -1;
    private long appliedNanos;
    private long waitingNanos = Long.MAX_VALUE;

    /** Creates the oracle of one replica in one process, which starts at this time of its clock. */
    StallOracle(int node, long timeoutNanos, long startNanos, SlowCommits slowCommits, ViolationSink sink) {
        appliedNanos = startNanos;
        this.node = node;
        this.timeoutNanos = timeoutNanos;
        this.slowCommits = slowCommits;
        this.sink = sink;
    }

    /** The replica is about to handle a message. */
    public void onReceived(Message message, RaftCore core) {
        if (message instanceof Message.AppendEntries append
                && append.term() >= core.term()
                && append.to().equals(core.self())) {
            leaderCommit = append.leaderCommit();
        }
    }

    /**
     * The replica has run at this time of its clock.
     *
     * @param isDamaged whether it has lost its state to a damaged block, so that it lacks all that is committed
     */
    public void onTurnEnded(Replica replica, long nowNanos, long committedIndex, boolean isDamaged) {
        measureCommits(replica.core(), nowNanos);
        long usualNanos = TimeBound.RETRIES.units() * timeoutNanos;
        long allowedNanos = Math.max(usualNanos, COMMIT_LATENCIES * slowCommits.repeatedNanos());
        long dueNanos = Math.min(new ReplicaControl(replica).stallTimeoutNanos(), allowedNanos);
        // A replica with a damaged database lacks its state from its start on, and not only from its first turn.
        appliedNanos = appliedIndex < 0 || replica.appliedIndex() == appliedIndex ? appliedNanos : nowNanos;
        appliedIndex = replica.appliedIndex();
        // A replica with a step to do asks for another turn at once.
        boolean waits = appliedIndex < Math.max(leaderCommit, replica.core().commitIndex())
                && replica.nextDeadlineNanos() > nowNanos;
        waitingNanos = waits ? Math.max(appliedNanos, Math.min(waitingNanos, nowNanos)) : Long.MAX_VALUE;
        if (replica.core().isHalted() || isDamaged && replica.isStalled()) {
            return;
        }
        if (replica.isStalled() && (appliedIndex >= committedIndex || nowNanos - appliedNanos < usualNanos)) {
            sink.report(
                    "Health",
                    "FALSE_STALL",
                    Sentence.node(node),
                    " reports a stall, although it applies what is committed");
        } else if (!replica.isStalled() && nowNanos - dueNanos > waitingNanos) {
            sink.report(
                    "Health",
                    "SILENT_STALL",
                    Sentence.node(node),
                    " stays at ",
                    Sentence.index(appliedIndex),
                    " without reporting a stall");
        }
    }

    private void measureCommits(RaftCore core, long nowNanos) {
        if (!uncommitted.isEmpty() && uncommitted.firstKey() <= core.commitIndex()) {
            slowCommits.onCommit(nowNanos - uncommitted.firstEntry().getValue());
            uncommitted.headMap(core.commitIndex(), true).clear();
        }
        if (core.role() != RoleName.LEADER) {
            uncommitted.clear();
        } else if (core.lastEntry().index() > core.commitIndex()) {
            uncommitted.putIfAbsent(core.lastEntry().index(), nowNanos);
        }
    }
}
