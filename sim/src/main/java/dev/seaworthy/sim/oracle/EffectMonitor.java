package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.sim.event.ProtocolEvent.Halted;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;

/** Passes the effects of the nodes' cores to the oracles. */
final class EffectMonitor implements Effect.Handler {
    static final String PEER_CONTRACT = "PeerContract";

    private final GhostState ghost;
    private final OracleGroup family;
    private int node;

    EffectMonitor(GhostState ghost, OracleGroup family) {
        this.ghost = ghost;
        this.family = family;
    }

    void inspect(int itsNode, Effect effect) {
        node = itsNode;
        effect.applyTo(this);
    }

    @Override
    public void saveHardState(Effect.SaveHardState effect) {
        // Term and vote are checked when they are durable, and when a message depends on them.
        family.recoveries.hardStateSaved(node, effect.state());
        ghost.hardState(node, effect.state());
    }

    @Override
    public void truncateLog(Effect.TruncateLog effect) {
        family.truncated(node, effect.fromIndex());
        family.log.truncated(node, effect.fromIndex());
    }

    @Override
    public void appendLog(Effect.AppendLog effect) {
        // The entries themselves arrive through onAppended.
    }

    @Override
    public void appendOwn(Effect.AppendOwn effect) {
        // The entry itself arrives through onAppended.
    }

    @Override
    public void compactLog(Effect.CompactLog effect) {
        family.compacted(node, effect.snapshot(), effect.base());
    }

    @Override
    public void installSnapshot(Effect.InstallSnapshot effect) {
        family.installed(node, effect.snapshot());
    }

    @Override
    public void receiveChunk(Effect.ReceiveChunk effect) {
        // Nothing depends on a chunk before all of them have arrived.
    }

    @Override
    public void finishSnapshot(Effect.FinishSnapshot effect) {
        // The snapshot is checked when it is used.
    }

    @Override
    public void sendChunk(Effect.SendChunk effect) {
        // Messages are checked when they are sent.
    }

    @Override
    public void dropSnapshot(Effect.DropSnapshot effect) {
        family.snapshots.dropped(node, effect.snapshot());
    }

    @Override
    public void send(Effect.Send effect) {
        if (effect.message() instanceof Message.TimeoutNow timeoutNow) {
            family.transfers.handedOver(node, timeoutNow);
        }
        family.denials.onReply(node, effect.message());
    }

    @Override
    public void sendEntries(Effect.SendEntries effect) {
        // Messages are checked when they are sent.
    }

    @Override
    public void advanceCommit(Effect.AdvanceCommit effect) {
        family.commitAdvanced(node, effect.commitIndex());
    }

    @Override
    public void readReady(Effect.ReadReady effect) {
        // Reads are checked when they are answered.
    }

    @Override
    public void readFailed(Effect.ReadFailed effect) {
        // Nothing was promised.
    }

    @Override
    public void changeRole(Effect.ChangeRole effect) {
        family.roleChanged(node, effect);
    }

    @Override
    public void activateConfiguration(Effect.ActivateConfiguration effect) {
        family.memberships.activated(node, effect.index(), effect.configuration());
    }

    @Override
    public void endTransfer(Effect.EndTransfer effect) {
        family.transfers.onTransferEnded(node);
    }

    @Override
    public void ignore(Effect.Ignore effect) {
        family.denials.ignored(node, effect);
        switch (effect.reason()) {
            // The sender runs the same engine, which never sends such a message.
            case SECOND_LEADER, IMPOSSIBLE_INDEX, CONTRADICTS_COMMIT ->
                ghost.report(
                        PEER_CONTRACT,
                        effect.reason().name(),
                        node(node),
                        " received an impossible ",
                        effect.message().getClass().getSimpleName(),
                        " from ",
                        MemberName.in(effect.message().from()),
                        " in ",
                        term(effect.message().term()),
                        ": ",
                        effect.reason().sentence());
            default -> {
                // A network may delay and duplicate messages.
            }
        }
    }

    @Override
    public void halt(Effect.Halt effect) {
        // A disk may fail, and then it is right for the replica to halt. DivergenceOracle judges its own halts.
        if (effect.code() != HaltCode.STORAGE_FAILED && effect.code() != HaltCode.DIVERGED) {
            ghost.report(
                    Halted.PROPERTY,
                    effect.code().name(),
                    node(node),
                    " halted, ",
                    effect.code(),
                    ": ",
                    effect.evidence());
        }
    }
}
