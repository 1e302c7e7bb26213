package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.event.Sentence.index;
import static dev.seaworthy.sim.event.Sentence.node;
import static dev.seaworthy.sim.event.Sentence.term;

import dev.seaworthy.sim.oracle.ghost.GhostState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that reads see everything committed before they were invoked (thesis §6.4), whichever node answers them, and
 * whether a quorum or a lease confirms the answer: a linearizable read is served from a state that has applied at least
 * the highest index any replica had committed when the client first asked, and not in a term older than one that
 * already had a leader then. The second condition holds for a read confirmed by a quorum, because that quorum
 * intersects the one that elected the newer leader; for a lease, it is the very property that the lease must provide.
 *
 * <p>A local read is served from a state that has applied at least the index it asks for.
 */
final class ReadOracle {
    static final String READ_INDEX = "ReadIndex";
    static final String LEASE = "Lease";
    static final String MIN_INDEX = "MinIndex";

    private final GhostState ghost;
    private final ElectionOracle elections;
    private final CommitOracle commits;
    private final ApplyOracle applications;
    /** By client, its newest read. */
    private final Map<Integer, Read> reads = new TreeMap<>();

    /** A read, with the highest committed index and the newest term with a leader when it was first requested. */
    private record Read(long operation, long committedIndex, long ledTerm) {}

    ReadOracle(GhostState ghost, ElectionOracle elections, CommitOracle commits, ApplyOracle applications) {
        this.ghost = ghost;
        this.elections = elections;
        this.commits = commits;
        this.applications = applications;
    }

    /** The client requests a read, for the first time or again. Only the first request of an operation counts. */
    void invoked(int client, long operation) {
        if (!reads.containsKey(client) || reads.get(client).operation() != operation) {
            reads.put(client, new Read(operation, commits.last(), elections.newestLedTerm()));
        }
    }

    /** A node answers a read. Ignores answers to reads for which the client no longer waits. */
    void served(int node, int client, long operation, long appliedIndex, boolean byDatabase) {
        Read read = reads.get(client);
        if (read == null || read.operation() != operation) {
            return;
        }
        checkApplied(node, appliedIndex, byDatabase, READ_INDEX);
        if (appliedIndex < read.committedIndex()) {
            ghost.report(
                    READ_INDEX,
                    "STALE_READ",
                    node(node),
                    " answered a read of c",
                    client,
                    " from a state ",
                    (appliedIndex == 0 ? "before any entry was applied" : "of index " + appliedIndex),
                    ", although ",
                    index(read.committedIndex()),
                    " was committed before the client asked");
        } else if (elections.term(node) < read.ledTerm()) {
            ghost.report(
                    LEASE,
                    "READ_OF_OLD_LEADER",
                    node(node),
                    " answered a read of c",
                    client,
                    " in ",
                    term(elections.term(node)),
                    ", although ",
                    term(read.ledTerm()),
                    " had a leader before the client asked");
        }
    }

    /** A node answers a local read, which requires only that {@code minIndex} is applied. */
    void servedLocally(int node, long minIndex, long appliedIndex, boolean byDatabase) {
        checkApplied(node, appliedIndex, byDatabase, MIN_INDEX);
        if (appliedIndex < minIndex) {
            ghost.report(
                    MIN_INDEX,
                    "STALE_LOCAL_READ",
                    node(node),
                    " answered a read that asked for ",
                    index(minIndex),
                    " from a state of ",
                    index(appliedIndex));
        }
    }

    /** A database answers on another thread, and keeps its state over a restart: it may be at any committed index. */
    private void checkApplied(int node, long appliedIndex, boolean byDatabase, String property) {
        long actual = applications.appliedIndex(node);
        if (byDatabase ? appliedIndex > commits.last() : appliedIndex != actual) {
            ghost.report(
                    property,
                    "READ_AHEAD",
                    node(node),
                    " answered a read as if it had applied ",
                    index(appliedIndex),
                    ", but it has applied ",
                    actual);
        }
    }
}
