package dev.seaworthy.sim.member;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.session.SessionCommand;
import dev.seaworthy.sim.client.ClientRequest;
import dev.seaworthy.sim.event.ClientEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.server.oracle.CallFormatter;
import dev.seaworthy.sim.server.oracle.ServerOracles;

/** Passes the entries that a node is the first to apply to the clients' history, or to the oracles of servers. */
record FirstExecutions(MemberCluster cluster, SimNode node) {

    void onApplied(LogEntry entry, byte[] result) {
        if (cluster.application != null) {
            // Its driver informs the history.
            return;
        }
        if (result != null && cluster.malformedCommands.onCommitted(entry.payload())) {
            // For the specification it does not exist, so any effect on the state shows in later answers.
            if (cluster.served != null) {
                cluster.served.oracles().skipped(entry);
            }
            return;
        }
        if (cluster.served != null) {
            firstServed(entry, result);
        } else if (result != null) {
            firstApplied(entry, result);
        }
    }

    private void firstServed(LogEntry entry, byte[] result) {
        ServerOracles oracles = cluster.served.oracles();
        if (result != null) {
            cluster.world.emit(() -> new MachineEvent.ApplicationStep(
                    node.id, "applies entry " + entry.index() + ": " + CallFormatter.ofCommand(entry.payload())));
            oracles.executed(entry, result, node.process().server.store());
        } else if (entry.kind() == EntryKind.CONFIGURATION) {
            oracles.configured(entry.index(), cluster.oracles.configurationAt(entry.index()));
        }
    }

    /** The first replica to apply an entry determines the entry's effect in the clients' history. */
    private void firstApplied(LogEntry entry, byte[] result) {
        if (cluster.world.scenario().sessions() == null) {
            ClientRequest request = cluster.proposals.of(entry);
            reportExecuted(request.client(), request.operation(), entry.index());
            cluster.history.specification().timed(entry.index(), entry.timeNanos());
            cluster.history.executed(entry.index(), request, result);
        } else if (node.process().machine.lastExecuted() == entry.index()
                && SessionCommand.decode(entry.payload()) instanceof SessionCommand.Execute command) {
            onSessionCommand(entry, command, result);
        }
    }

    /** The command of a session has reached a state machine for the first time. */
    void onSessionCommand(LogEntry entry, SessionCommand.Execute command, byte[] result) {
        cluster.oracles.onExecuted(entry.index(), command.clientId(), command.sequence());
        int client = cluster.history.executed(entry.index(), command.clientId(), command.sequence());
        reportExecuted(client, cluster.history.operationOf(command.clientId(), command.sequence()), entry.index());
        cluster.history.specification().timed(entry.index(), entry.timeNanos());
        cluster.history.carriedOut(entry.index(), command, result);
    }

    private void reportExecuted(int client, long operation, long index) {
        cluster.world.emit(() -> new ClientEvent.Executed(client, operation, node.id, index));
    }
}
