package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;

import dev.seaworthy.engine.session.SessionLimits;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.oracle.ghost.GhostState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that commands take effect exactly once: of all log entries that carry the same command of the same client, at
 * most one changes the state, whether or not the client's session still exists. Also checks that the session table
 * stays within its limits.
 */
final class SessionOracle {
    static final String EXACTLY_ONCE = "ExactlyOnce";
    static final String SESSIONS_BOUNDED = "SessionsBounded";

    private final GhostState ghost;
    /** By client and sequence, the index that executed a command. */
    private final Map<Long, LongMap> executions = new TreeMap<>();

    SessionOracle(GhostState ghost) {
        this.ghost = ghost;
    }

    /** The entry at this index executed the command. Called once per index. */
    void executed(long index, long clientId, long sequence) {
        LongMap indexOfCommand = executions.computeIfAbsent(clientId, id -> new LongMap());
        long before = indexOfCommand.get(sequence);
        if (before != 0 && before != index) {
            ghost.report(
                    EXACTLY_ONCE,
                    "EXECUTED_TWICE",
                    "command ",
                    sequence,
                    " of client ",
                    clientId,
                    " was executed at ",
                    index(before),
                    " and again at ",
                    index(index));
        }
        indexOfCommand.put(sequence, index);
    }

    /** Reports the size of the node's session table. */
    void onTableSize(int node, int sessions, long resultBytes, SessionLimits limits) {
        if (sessions > limits.sessionsMax() || resultBytes > limits.resultBytesMax()) {
            ghost.report(
                    SESSIONS_BOUNDED,
                    "TOO_MANY_SESSIONS",
                    node(node),
                    " keeps ",
                    sessions,
                    " sessions with ",
                    resultBytes,
                    " bytes of answers, but at most ",
                    limits.sessionsMax(),
                    " sessions and ",
                    limits.resultBytesMax(),
                    " bytes are allowed");
        }
    }
}
