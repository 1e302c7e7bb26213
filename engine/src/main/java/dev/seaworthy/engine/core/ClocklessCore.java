package dev.seaworthy.engine.core;

import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Drives a {@link RaftCore} without a clock, so that it has finitely many states and all can be explored. Every event
 * is given the time {@link #NOW}; instead of waiting for a deadline, the caller says which timer is due. No rule of the
 * protocol is here, and neither production nor simulation uses it.
 *
 * <p>Not thread-safe.
 */
@ApiStatus.Internal
public final class ClocklessCore {
    /** The time of every event, in nanoseconds. */
    public static final long NOW = 0;

    /** What a core waits for. */
    public enum Timer {
        /** No leader has been heard from for an election timeout. */
        ELECTION,
        /** A leader's heartbeat is due; the next flush sends it. */
        HEARTBEAT,
        /** A leader has received no message for the longest election timeout. */
        QUORUM,
        /** A leadership transfer has taken too long. */
        TRANSFER
    }

    private final RaftCore core;
    private final CoreState state;

    /** Takes over a core that has seen no other time than {@link #NOW}. */
    public ClocklessCore(RaftCore core) {
        this.core = core;
        this.state = core.state;
    }

    /** Records in the core that another member runs the same release, as the first message from it would. */
    public void introduce(Member other) {
        state.learnCapabilities(other, state.options.capabilities());
    }

    /**
     * Lets a timer expire.
     *
     * @return false, without any change, if the core has no such timer in its role, or if it is the election timer and
     *     the promise to a leader, which always ends first, has yet to {@linkplain #elapse elapse}
     */
    public boolean fire(Timer timer) {
        if (state.role instanceof Leader leader) {
            return fire(timer, leader);
        }
        if (timer != Timer.ELECTION || NOW < state.promisedUntilNanos) {
            return false;
        }
        state.electionDeadlineNanos = NOW;
        core.onTimer(NOW);
        return true;
    }

    private boolean fire(Timer timer, Leader leader) {
        Transfer transfer = leader.transfer();
        if (timer == Timer.HEARTBEAT) {
            leader.heartbeatDeadlineNanos = NOW;
            core.onTimer(NOW);
        } else if (timer == Timer.QUORUM) {
            core.onTimer(NOW + state.limits().electionTimeoutMaxNanos() * state.backoff.electionFactor());
            state.nowNanos = NOW;
            leader.diskLagNanos = 0;
        } else if (timer == Timer.TRANSFER && transfer != null) {
            leader.transfer(new Transfer(transfer.target(), NOW, transfer.asked()));
            core.onTimer(NOW);
        } else {
            return false;
        }
        return true;
    }

    /**
     * The shortest election timeout passes: the promise to a leader ends, and no round that has left so far supports a
     * lease any more. If leases are used, it must pass on all members at once.
     */
    public void elapse() {
        state.promisedUntilNanos = Long.MIN_VALUE;
        if (state.role instanceof Leader leader) {
            leader.reads().elapse();
            leader.peers().forEach(Progress::elapse);
        }
    }

    /**
     * Numbers the writes that are not durable yet from 1 again.
     *
     * @return what the host must subtract from every {@code ioSeq} that it holds
     */
    public long renumberWrites() {
        long base = state.durability.renumber();
        if (state.role instanceof Candidate candidate) {
            state.role =
                    new Candidate(candidate.tally(), Math.max(0, candidate.voteIo() - base), candidate.isTransfer());
        }
        state.heldSnapshots.replaceAll(
                held -> new RetainedSnapshot(held.snapshot(), Math.max(0, held.afterIo() - base)));
        return base;
    }

    /**
     * Resets what a leader notes about members only for three occasions, which the caller must rule out: a commit delay
     * in the limits, a disk that loses acknowledged entries, and a voter that becomes a learner.
     */
    public void forgetBookkeeping() {
        if (state.role instanceof Leader leader) {
            List<Member> learners = state.configuration().learners();
            leader.peers().forEach(peer -> peer.forgetBookkeeping(learners.contains(peer.member())));
        }
    }

    /**
     * Discards the random numbers, the deadline drawn from them, and what adapts timeouts, and encodes the rest for
     * {@link RaftCore#decode}.
     *
     * @throws IllegalStateException if effects are pending
     */
    public byte[] encode() {
        state.randomState = 0;
        state.backoff = new Backoff(state.limits());
        state.handovers = new HandoverBackoff(state.limits());
        state.durability.syncLatency.abandon();
        if (state.role instanceof Leader leader) {
            leader.commitLatency.abandon();
        } else if (state.role instanceof Candidate candidate) {
            // The cause of an election affects only the backoff.
            state.role = new Candidate(candidate.tally(), candidate.voteIo(), /* isTransfer= */ false);
        }
        state.electionDeadlineNanos = Long.MAX_VALUE;
        return core.encode();
    }

    /**
     * An encoded state as it would be if the members had had other names from the start.
     *
     * @param names a one-to-one mapping
     * @throws IllegalArgumentException if {@code encoded} is not an encoded state
     */
    public static byte[] rename(CoreOptions options, byte[] encoded, UnaryOperator<Member> names) {
        CoreState renamed = CoreCodec.decode(options, new StateReader(encoded, names));
        if (renamed.role instanceof Leader leader) {
            List<Member> members = renamed.configuration().members();
            leader.peers().sort(Comparator.comparingInt(peer -> members.indexOf(peer.member())));
        }
        return CoreCodec.encode(renamed);
    }
}
