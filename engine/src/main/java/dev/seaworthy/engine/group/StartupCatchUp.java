package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.wire.FrameCodec;
import dev.seaworthy.engine.wire.FrameException;
import dev.seaworthy.engine.wire.ServiceFrame;
import java.nio.ByteBuffer;

/**
 * Follows a replica that its host had at its start, until it has caught up once. The host is not ready before: an
 * operator would stop the next host, and the group could not commit until this replica has its snapshot.
 */
final class StartupCatchUp {
    /** A group without a leader for so many election timeouts must not keep the other groups out of service. */
    private static final int LEADERLESS_TIMEOUTS = 4;

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final long patienceNanos;

    /** What its leader had committed when it was first heard. */
    private long targetIndex = UNKNOWN;

    /** Since when it has known no leader. */
    private long leaderlessNanos = UNKNOWN;

    /** The same, while other hosts could be heard. Only that shows that the group is at fault, and not this host. */
    private long connectedNanos = UNKNOWN;

    private boolean done;

    StartupCatchUp(Limits limits) {
        patienceNanos = LEADERLESS_TIMEOUTS * limits.electionTimeoutMaxNanos();
    }

    void onFrame(ByteBuffer frame) {
        if (done || targetIndex != UNKNOWN || ServiceFrame.is(frame)) {
            return;
        }
        try {
            if (FrameCodec.decode(frame.duplicate()).message() instanceof Message.AppendEntries append) {
                targetIndex = append.leaderCommit();
            }
        } catch (FrameException damaged) {
            // The replica refuses and counts it.
        }
    }

    /** Called after each turn. */
    void update(RaftCore core, Peers peers, long nowNanos) {
        done |= nowNanos - patienceNanos > connectedNanos;
        if (done) {
            return;
        }
        connectedNanos = core.leaderId() == 0 && peers.isAnyUp() ? Math.min(connectedNanos, nowNanos) : UNKNOWN;
        leaderlessNanos = core.leaderId() == 0 ? Math.min(leaderlessNanos, nowNanos) : UNKNOWN;
        // A new leader knows what is committed only with its first entry.
        done = (core.role() == RoleName.LEADER || core.commitIndex() >= targetIndex)
                && core.termAt(core.commitIndex()) == core.term()
                && !core.hardState().recovering();
    }

    boolean isDone(long nowNanos) {
        return done || nowNanos - patienceNanos > leaderlessNanos;
    }
}
