package dev.seaworthy.engine.application;

import dev.seaworthy.engine.evaluation.Principal;
import dev.seaworthy.engine.host.ProposalOutcome;
import dev.seaworthy.engine.session.SessionCommand;

/** A proposal or a timer on its way through a leader that evaluates calls. Used on the replica's thread. */
final class QueuedCall {
    /** Identifies a client's command over all its attempts. */
    record Key(long clientId, long sequence) {}

    // Null for a timer.
    final byte[] proposed;
    final ApplicationCommand command;
    final ProposalOutcome.Listener listener;

    Principal sender = Principal.ANONYMOUS;

    /** Null unless it is a client's command. */
    final SessionCommand.Execute execute;

    /** Null unless it is a timer. */
    final TimerTable.Timer timer;

    /** Its place in the queue. */
    long number;

    boolean timedOut;

    /** From its evaluation until it is in the log; null at other times, and if it is logged without one. */
    byte[] outcome;

    /** What its outcome takes of the budget, until that is applied. */
    int heldBytes;

    QueuedCall(byte[] proposed, ApplicationCommand command, ProposalOutcome.Listener listener) {
        this.proposed = proposed;
        this.command = command;
        this.listener = listener;
        execute = command.execute();
        timer = null;
    }

    QueuedCall(TimerTable.Timer timer) {
        this.timer = timer;
        proposed = null;
        command = null;
        listener = null;
        execute = null;
    }

    Key key() {
        return new Key(execute.clientId(), execute.sequence());
    }
}
