package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.sim.event.Sentence;
import java.util.stream.Stream;

/**
 * Checks the limits that a leader has to enforce itself, because the member that took a call may know less. Stateless.
 */
public record ProposalOracle(ClusterFacts cluster, CommittedLog log) {

    /** A server whose store has this state passes a command to its replica. */
    public void proposed(int node, byte[] command, StoreView store) {
        if (cluster.leaderKnownTo(node) != node) {
            report("NOT_LEADER", node, "a command, although it does not lead");
        } else if (store.footprint() > cluster.spec().limits().storeBytesMax() && addsData(command)) {
            report("QUOTA_EXCEEDED", node, "more data, although its store is full");
        }
    }

    private static boolean addsData(byte[] payload) {
        KvCommand command = CommittedLog.isForStore(payload) ? KvCodec.decodeCommand(payload) : null;
        command = command instanceof UserCommand signed ? signed.command() : command;
        return mayPut(command) || command instanceof LeaseCommand.Grant;
    }

    /** Whether a command has a put, in any branch and at any depth. */
    static boolean mayPut(Object command) {
        return command instanceof Put
                || command instanceof Transaction it
                        && Stream.concat(it.then().stream(), it.otherwise().stream())
                                .anyMatch(ProposalOracle::mayPut);
    }

    private void report(String code, int node, String what) {
        cluster.report("Proposal", code, Sentence.node(node), " proposes ", what);
    }
}
