package dev.seaworthy.sim.member;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.engine.session.SessionReply;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.sim.client.Specification;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.world.World;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;

/**
 * Proposes corrupted copies of committed commands, as a program with a bug or with a later format would. Each must be
 * rejected as malformed; the other oracles see whether it changes a state or halts a replica. Not thread safe.
 */
final class MalformedCommands {
    private static final int PER_FAULT = 6;
    private static final int ATTEMPTS_MAX = 40;
    private static final byte APPLICATION = CompositeStateMachine.forApplication(new byte[0])[0];
    private static final List<Integer> BYTES = List.of(0, 0, 1, 0x7F, 0x80, 0xFF);

    private final World world;
    private final MemberCluster cluster;
    private final List<byte[]> committed = new ArrayList<>();
    private final TreeSet<ByteBuffer> malformed = new TreeSet<>();

    MalformedCommands(MemberCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    /** A command is applied for the first time. Returns whether it is one of the malformed ones. */
    boolean onCommitted(byte[] command) {
        if (contains(command)) {
            return true;
        }
        if (cluster.served == null || command[0] != APPLICATION) {
            committed.add(command);
        }
        return false;
    }

    boolean contains(byte[] command) {
        return malformed.contains(ByteBuffer.wrap(command));
    }

    /** Proposes a few at the leader, if there is one. */
    void propose(int faultId) {
        int leader = cluster.oracles.leader();
        // Without sessions or a server, the bytes would reach a user's state machine, whose format is unknown.
        boolean formatIsKnown = cluster.served != null || world.scenario().sessions() != null;
        if (leader == 0 || !cluster.node(leader).isUp() || committed.isEmpty() || !formatIsKnown) {
            return;
        }
        DrawSequence draws = new DrawSequence(world.draws(), RandomStream.MALFORMED, faultId, 0);
        int proposed = 0;
        for (int attempt = 0; attempt < ATTEMPTS_MAX && proposed < PER_FAULT; attempt++) {
            byte[] command = corrupt(draws.oneOf(committed), draws);
            if (isMalformed(command)) {
                proposed++;
                malformed.add(ByteBuffer.wrap(command));
                byte[] payload = cluster.application == null
                        ? command
                        : cluster.application.prefix().add(command);
                cluster.node(leader).replica().propose(payload, outcome -> check(command, outcome));
            }
        }
        cluster.node(leader).run();
    }

    /** Keeps the first byte, which selects the format. */
    private static byte[] corrupt(byte[] command, DrawSequence draws) {
        int at = (int) draws.logUniform(1, command.length);
        if (at == command.length || draws.percent(15)) {
            return Arrays.copyOf(command, at == command.length ? at + 1 : at);
        }
        byte[] copy = command.clone();
        int value = draws.percent(70) ? draws.oneOf(BYTES) : draws.below(256);
        Arrays.fill(copy, at, Math.min(copy.length, at + (draws.percent(70) ? 1 : Long.BYTES)), (byte) value);
        return copy;
    }

    /** Every command has exactly one encoding, so a decoder that accepts other bytes is too lenient. */
    private boolean isMalformed(byte[] command) {
        try {
            if (!Arrays.equals(command, reencoded(command))) {
                world.report(
                        Specification.AS_SPECIFIED,
                        "MALFORMED_DECODED",
                        "the bytes " + HexFormat.of().formatHex(command) + " are decoded, but no command has them");
            }
            return false;
        } catch (IllegalArgumentException expected) {
            return !Arrays.equals(command, KvCodec.encodeEnableLargeTransactions());
        }
    }

    private byte[] reencoded(byte[] command) {
        if (cluster.served == null) {
            return SessionCommand.decode(command).encode();
        }
        return command[0] == MemberCodec.FIRST_BYTE
                ? MemberCodec.encode(MemberCodec.decodeCommand(command))
                : KvCodec.encode(KvCodec.decodeCommand(command));
    }

    private void check(byte[] command, ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Committed done && !isRejection(command, done.result())) {
            world.report(
                    Specification.AS_SPECIFIED,
                    "MALFORMED_ACCEPTED",
                    "the malformed command at ",
                    Sentence.index(done.id().index()),
                    " was not rejected as malformed");
        }
    }

    private boolean isRejection(byte[] command, byte[] result) {
        if (cluster.served == null) {
            return SessionReply.decode(result).status() == SessionReply.Status.MALFORMED;
        } else if (command[0] == MemberCodec.FIRST_BYTE) {
            return MemberCodec.decodeAnswer(result) == null;
        }
        return KvCodec.decodeReply(result) instanceof KvReply.Refusal refusal
                && refusal.reason() == KvReply.Reason.MALFORMED;
    }
}
