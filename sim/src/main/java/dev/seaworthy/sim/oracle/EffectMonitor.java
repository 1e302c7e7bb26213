package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.sim.event.ProtocolEvent.Halted;
import dev.seaworthy.sim.oracle.ghost.GhostState;

/**
 * Passes the effects of the nodes' cores to the oracles. The other effects are checked later: entries when they are
 * appended, messages when they are sent, snapshots when they are used, and reads when they are answered.
 */
record EffectMonitor(GhostState ghost, Oracles oracles) {
    static final String PEER_CONTRACT = "PeerContract";

    void inspect(int node, Effect effect) {
        if (effect instanceof Effect.Send send) {
            if (send.message() instanceof Message.TimeoutNow timeoutNow) {
                oracles.transfers.handedOver(node, timeoutNow);
            }
            oracles.denials.onReply(node, send.message());
        } else if (effect instanceof Effect.AdvanceCommit commit) {
            commitAdvanced(node, commit.commitIndex());
        } else if (effect instanceof Effect.SaveHardState save) {
            // Term and vote are checked when they are durable, and when a message depends on them.
            oracles.recoveries.hardStateSaved(node, save.state());
            ghost.hardState(node, save.state());
        } else if (effect instanceof Effect.TruncateLog truncation) {
            oracles.truncated(node, truncation.fromIndex());
            oracles.log.truncated(node, truncation.fromIndex());
        } else if (effect instanceof Effect.CompactLog it) {
            oracles.snapshots.compacted(node, it.snapshot());
            oracles.log.compacted(node, it.base(), it.snapshot().last().index());
        } else if (effect instanceof Effect.InstallSnapshot install) {
            installed(node, install.snapshot());
        } else if (effect instanceof Effect.DropSnapshot drop) {
            oracles.snapshots.dropped(node, drop.snapshot());
        } else if (effect instanceof Effect.ChangeRole change) {
            roleChanged(node, change);
        } else if (effect instanceof Effect.ActivateConfiguration it) {
            oracles.memberships.activated(node, it.index(), it.configuration());
        } else if (effect instanceof Effect.EndTransfer) {
            oracles.transfers.onTransferEnded(node);
        } else if (effect instanceof Effect.Ignore ignore) {
            ignored(node, ignore);
        } else if (effect instanceof Effect.Halt halt) {
            halted(node, halt);
        }
    }

    private void commitAdvanced(int node, long commitIndex) {
        long before = oracles.commits.last();
        oracles.commits.advanced(node, commitIndex);
        boolean leads = oracles.elections.leadingTerm(node) != 0;
        if ((leads || oracles.commits.last() > before) && !ghost.reported()) {
            oracles.quorums.committed(node, commitIndex);
        }
        if (leads) {
            oracles.memberships.committed(node);
        }
    }

    private void roleChanged(int node, Effect.ChangeRole change) {
        oracles.recoveries.roleChanged(node, change.role());
        if (change.role() != RoleName.LEADER) {
            oracles.memberships.steppedDown(node);
            oracles.transfers.onTransferEnded(node);
        }
        if (oracles.elections.roleChanged(node, change) && !ghost.reported()) {
            oracles.log.elected(node);
            oracles.commits.elected(node, change.term());
            oracles.recoveries.elected(node, change.term());
        }
    }

    private void installed(int node, SnapshotMeta snapshot) {
        oracles.snapshots.installed(node, snapshot);
        if (!ghost.reported()) {
            oracles.log.installed(node, snapshot);
            oracles.commits.standsOn(node, snapshot.last(), "installed");
            oracles.promises.truncated(node, 1);
            oracles.quorums.truncated(node, snapshot.last().index() + 1);
        }
    }

    private void ignored(int node, Effect.Ignore effect) {
        oracles.denials.ignored(node, effect);
        switch (effect.reason()) {
            // The sender runs the same engine, which never sends such a message.
            case SECOND_LEADER, IMPOSSIBLE_INDEX, CONTRADICTS_COMMIT ->
                ghost.report(
                        PEER_CONTRACT,
                        effect.reason().name(),
                        node(node),
                        " received an impossible ",
                        VoteDenialOracle.describe(effect, " from "));
            default -> {
                // A network may delay and duplicate messages.
            }
        }
    }

    private void halted(int node, Effect.Halt effect) {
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
