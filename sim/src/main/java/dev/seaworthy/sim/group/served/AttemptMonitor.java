package dev.seaworthy.sim.group.served;

import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.host.ReadOutcome;
import dev.seaworthy.server.group.GroupReply;

/** Informs a group's oracles of one attempt at a command or a query, from its arrival at a process on. */
public interface AttemptMonitor {
    /** This very array is about to be proposed. */
    void onProposed(byte[] command);

    /** The proposal has ended. */
    void onProposalEnded(ProposalOutcome outcome);

    /** The read has ended. */
    void onReadEnded(ReadOutcome outcome);

    /** The host sends its reply. */
    void onReply(GroupReply<?> reply);
}
