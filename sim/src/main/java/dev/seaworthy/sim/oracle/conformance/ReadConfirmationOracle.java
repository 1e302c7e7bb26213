package dev.seaworthy.sim.oracle.conformance;

import dev.seaworthy.engine.core.ClockBound;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;

/**
 * Checks that a leader confirms a read only if a quorum has answered a message that was sent after the read arrived, or
 * if it holds a lease (thesis §6.4). A lease begins when the message was sent that a quorum has answered, and ends
 * permanently when the leader instructs a member to campaign. Covers one term.
 */
final class ReadConfirmationOracle {
    static final String READ_CONFIRMED = "ReadConfirmed";

    private static final long MILLION = 1_000_000;

    private final ProcessGhostState process;
    private final AnsweredRounds rounds;
    /** By read of another member, the lowest number that no message had carried when it arrived. */
    private final LongMap forwarded = new LongMap();

    private boolean handedOver;

    ReadConfirmationOracle(ProcessGhostState process, AnsweredRounds rounds) {
        this.process = process;
        this.rounds = rounds;
    }

    /** A message of the leader's term has arrived. */
    void received(Message message) {
        if (message instanceof Message.ReadIndex request) {
            long key = keyOf(request.from(), request.boot(), request.sequence());
            if (forwarded.get(key) == 0) {
                forwarded.put(key, rounds.next());
            }
        }
    }

    void decided(Effect effect) {
        if (effect instanceof Effect.ReadReady read) {
            check(read.sequence());
        } else if (effect instanceof Effect.Send send && send.message() instanceof Message.ReadIndexReply reply) {
            check(forwarded.get(keyOf(reply.to(), reply.boot(), reply.sequence())));
        } else if (effect instanceof Effect.Send send && send.message() instanceof Message.TimeoutNow) {
            handedOver = true;
        }
    }

    private static long keyOf(Member asker, long boot, long sequence) {
        return new Digest().add(asker.nodeId()).add(boot).add(sequence).low() | 1;
    }

    private void check(long needed) {
        if (!process.isQuorumWith(rounds.membersThatAnswered(number -> number >= needed)) && !holdsLease()) {
            process.report(
                    READ_CONFIRMED,
                    process.options.leaseClock() == null ? "WITHOUT_QUORUM" : "WITHOUT_QUORUM_OR_LEASE",
                    " confirms a read, but no quorum has answered since the read arrived, and it holds no lease");
        }
    }

    private boolean holdsLease() {
        ClockBound clock = process.options.leaseClock();
        if (clock == null || handedOver) {
            return false;
        }
        // The clocks of the others may be faster by the drift.
        long leaseNanos = process.limits.electionTimeoutMinNanos() * MILLION / (MILLION + clock.driftPpm());
        return process.isQuorumWith(rounds.membersThatAnswered(number -> rounds.wasSentWithin(number, leaseNanos)));
    }
}
