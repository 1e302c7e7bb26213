package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.oracle.ghost.QuorumConfiguration;

/**
 * Checks leadership transfers (thesis §3.10): leadership is handed over only to a voter whose disk holds the leader's
 * whole log, and from then until the end of the transfer the leader accepts no entry that its successor would lack.
 */
final class TransferOracle {
    static final String TRANSFER = "Transfer";

    private final GhostState ghost;
    private final ElectionOracle elections;
    private final DataLossTracker losses;
    private final RecoveryOracle recoveries;
    private final boolean[] handedOver;

    TransferOracle(GhostState ghost, ElectionOracle elections, DataLossTracker losses, RecoveryOracle recoveries) {
        this.ghost = ghost;
        this.elections = elections;
        this.losses = losses;
        this.recoveries = recoveries;
        handedOver = new boolean[ghost.nodes() + 1];
    }

    /** The node instructs another one to campaign. */
    void handedOver(int node, Message.TimeoutNow message) {
        handedOver[node] = true;
        Sentence what = Sentence.of(node(node), " told ", MemberName.in(message.to()), " to campaign ");
        int newest = ghost.logs().newest(node);
        if (elections.leadingTerm(node) != message.term()) {
            ghost.report(TRANSFER, "NOT_LEADING", what, "without leading ", term(message.term()));
        } else if ((ghost.electorate(node).voters() & ghost.roster().bit(message.to())) == 0) {
            ghost.report(
                    TRANSFER,
                    "TARGET_NO_VOTER",
                    what,
                    "although it does not vote in ",
                    ghost.electorate(node).describe());
        } else if (!message.last().equals(ghost.lastEntry(node))) {
            ghost.report(
                    TRANSFER,
                    "WRONG_LAST_ENTRY",
                    what,
                    "as if its own log ended at ",
                    index(message.last().index()));
        } else if (!holds(node, message, newest)) {
            ghost.report(
                    TRANSFER,
                    "TARGET_NOT_CAUGHT_UP",
                    what,
                    "although its disk does not hold ",
                    index(message.last().index()),
                    ", the leader's last");
        }
    }

    private boolean holds(int node, Message.TimeoutNow message, int newest) {
        int target = ghost.roster().machineOf(message.to());
        int member = ghost.roster().number(message.to());
        // A deposed leader does not know of a newer term, in which the target may have replaced its entries; the target
        // then ignores the message.
        return target != 0
                        && (ghost.holds(
                                        target,
                                        message.last().index(),
                                        message.last().term())
                                || ghost.disks().hardState(target).term() > message.term())
                || losses.excuses(member, message.last().index(), newest, recoveries.knownIncarnation(node, member));
    }

    /** A leader appended an entry. */
    void appended(int node, LogEntry entry, QuorumConfiguration before) {
        // A leader leaves a joint configuration on its own, even during a transfer.
        boolean ownMaking = entry.kind() == EntryKind.NOOP
                || entry.kind() == EntryKind.CONFIGURATION
                        && before.configuration().isJoint();
        if (handedOver[node] && !ownMaking) {
            ghost.report(
                    TRANSFER,
                    "APPENDED_DURING_TRANSFER",
                    node(node),
                    " appended ",
                    index(entry.index()),
                    " although it has told another node to campaign and the transfer is still in progress");
        }
    }

    /** The node has no transfer in progress, or no longer one. */
    void onTransferEnded(int node) {
        handedOver[node] = false;
    }
}
