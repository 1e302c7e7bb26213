package dev.seaworthy.sim.oracle.conformance;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.ProcessGhostState;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * The numbers that a leader's AppendEntries have carried during one term, and which of them each member has answered.
 * An answer to a number proves that the member was following the leader after that number was first sent.
 */
final class AnsweredRounds {
    private final ProcessGhostState process;
    /** By member, the highest number that it has answered. */
    private final TreeMap<Member, Long> answered = new TreeMap<>();
    /** By number, when a message first carried it. Filled only if leases are used. */
    private final LongMap sentNanos = new LongMap();

    private long lastSent;

    AnsweredRounds(ProcessGhostState process) {
        this.process = process;
    }

    /** A message of the leader's term has arrived. */
    void received(Message message) {
        if (message instanceof Message.AppendEntriesReply reply) {
            answered.merge(reply.from(), reply.readSequence(), Math::max);
        }
    }

    void decided(Effect effect) {
        if (effect instanceof Effect.SendEntries send && send.header().readSequence() > lastSent) {
            lastSent = send.header().readSequence();
            if (process.options.leaseClock() != null) {
                sentNanos.put(lastSent, process.nowNanos);
            }
        }
    }

    /** The lowest number that no message has carried yet. */
    long next() {
        return lastSent + 1;
    }

    /** Whether a number was first sent at most so long ago. Requires leases. */
    boolean wasSentWithin(long number, long nanos) {
        return number > 0 && process.nowNanos - sentNanos.get(number) <= nanos;
    }

    /** The members whose highest answer counts, as bits of the roster. */
    long membersThatAnswered(LongPredicate counts) {
        long members = 0;
        for (Map.Entry<Member, Long> member : answered.entrySet()) {
            if (counts.test(member.getValue())) {
                members |= process.ghost.roster().bit(member.getKey());
            }
        }
        return members;
    }
}
