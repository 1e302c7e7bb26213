package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.sim.event.DecisionReason;
import dev.seaworthy.sim.event.Members;
import dev.seaworthy.sim.event.MessageEvent;
import dev.seaworthy.sim.event.ProtocolEvent;
import dev.seaworthy.sim.event.QuorumCount;
import dev.seaworthy.sim.event.RunEvent;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import java.util.List;

/**
 * Turns what the replica of one process decides, sends and receives into events, with the grounds that the replica had.
 * Used only if anyone listens to the run. Not thread safe.
 */
public final class EventEmitter {
    private final int node;
    private final DecisionReasons reasons = new DecisionReasons();
    private final QuorumRecount recount = new QuorumRecount();

    public EventEmitter(int node) {
        this.node = node;
    }

    /** The replica is about to handle a message. */
    public RunEvent received(Message message, RaftCore core) {
        reasons.onMessage(message);
        recount.onMessage(message, core);
        return new MessageEvent.Received(node, PacketFactory.of(message));
    }

    /** The replica has sent a message. */
    public RunEvent sent(Message message) {
        return new MessageEvent.Sent(node, PacketFactory.of(message), reasons.takeReason(message));
    }

    /** The core has emitted an effect; null if it is only a step towards another event. */
    public RunEvent decided(Effect effect, RaftCore core) {
        reasons.decided(effect, core);
        recount.decided(effect, core);
        RunEvent stored = ofStorage(effect);
        return stored != null ? stored : ofProtocol(effect, core);
    }

    /** The engine's reason for a refusal or a change. */
    public static DecisionReason why(Reason reason) {
        return DecisionReason.of(reason.name(), reason.sentence());
    }

    /** A configuration as part of an event. */
    static Members members(Configuration configuration) {
        return new Members(
                named(configuration.voters()), named(configuration.outgoing()), named(configuration.learners()));
    }

    /** The members' names, in the given order. */
    public static String names(List<Member> members) {
        return Members.names(named(members));
    }

    private static List<Sentence.Name> named(List<Member> members) {
        return members.stream().map(MemberName::in).toList();
    }

    private RunEvent ofStorage(Effect effect) {
        return switch (effect) {
            case Effect.SaveHardState it -> {
                HardState state = it.state();
                Sentence.Name vote = state.votedFor() == null ? null : MemberName.in(state.votedFor());
                yield new ProtocolEvent.HardStateSaved(
                        node, state.term(), vote, state.incarnation(), state.recovering(), it.ioSeq());
            }
            case Effect.TruncateLog it -> new ProtocolEvent.EntriesRemoved(node, it.fromIndex(), it.ioSeq());
            case Effect.AppendLog it ->
                new ProtocolEvent.EntriesAppended(node, it.firstIndex(), it.lastIndex(), it.ioSeq());
            case Effect.AppendOwn it -> {
                String what = it.configuration() == null
                        ? "no-op"
                        : members(it.configuration()).toString();
                yield new ProtocolEvent.OwnEntryAppended(node, it.index(), what, it.ioSeq());
            }
            case Effect.CompactLog it ->
                new ProtocolEvent.LogCompacted(
                        node, it.snapshot().last().index(), it.base().index(), it.ioSeq());
            case Effect.InstallSnapshot it ->
                new ProtocolEvent.SnapshotInstalled(node, it.snapshot().last().index(), it.ioSeq());
            case Effect.FinishSnapshot it ->
                step("has received the whole snapshot of entry "
                        + it.snapshot().last().index());
            case Effect.DropSnapshot it ->
                step("drops the snapshot of entry " + it.snapshot().last().index());
            default -> null;
        };
    }

    /** Entries, chunks and messages that need not wait become events when they are sent or received. */
    private RunEvent ofProtocol(Effect effect, RaftCore core) {
        return switch (effect) {
            case Effect.Send it
            when it.afterIo() != 0 ->
                new MessageEvent.Held(node, PacketFactory.of(it.message()), it.afterIo(), reasons.of(it.message()));
            case Effect.AdvanceCommit it ->
                new ProtocolEvent.Committed(node, it.commitIndex(), recount.copies(it.commitIndex(), core));
            case Effect.ReadReady it -> {
                boolean byLease = recount.counts() && core.holdsLease();
                QuorumCount count = byLease ? null : recount.acknowledgements(it.sequence(), core);
                yield new ProtocolEvent.ReadConfirmed(node, it.sequence(), it.readIndex(), byLease, count);
            }
            case Effect.ReadFailed it ->
                step("fails read " + it.sequence() + ": " + it.reason().sentence());
            case Effect.ChangeRole it ->
                new ProtocolEvent.RoleChanged(node, it.role().name(), it.term(), it.leaderId(), why(it.reason()));
            case Effect.ActivateConfiguration it ->
                new ProtocolEvent.ConfigurationUsed(
                        node, it.index(), members(it.configuration()), recount.before(it.index()));
            case Effect.EndTransfer it -> {
                String target = it.target() == null ? "nobody" : MemberName.of(it.target());
                yield step("ends the transfer to " + target + ": " + it.reason().sentence());
            }
            case Effect.Ignore it -> new MessageEvent.Ignored(node, PacketFactory.of(it.message()), why(it.reason()));
            case Effect.Halt it -> new ProtocolEvent.Halted(node, it.code().name(), it.evidence());
            default -> null;
        };
    }

    private RunEvent step(String line) {
        return new ProtocolEvent.Step(node, line);
    }
}
