package dev.seaworthy.sim.oracle.conformance;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * Checks that a process does not read the same entries from its disk again while an earlier read is pending. It needs
 * them at most once for each peer, and once for itself. Not thread safe.
 */
public final class LogReadOracle {
    private record Read(long term, long firstIndex) {}

    private final ArrayDeque<Read> pending = new ArrayDeque<>();
    private final TreeSet<Member> members = new TreeSet<>();
    private final int node;
    private final int nodes;
    private final ViolationSink sink;

    /** Creates the oracle of a process that starts on one of {@code nodes} machines. */
    public LogReadOracle(int node, int nodes, ViolationSink sink) {
        this.node = node;
        this.nodes = nodes;
        this.sink = sink;
    }

    /** The replica writes while its configuration has these members. It may send to them after their removal. */
    public void written(List<Member> configuration) {
        members.addAll(configuration);
    }

    /** The replica asks for entries, while its configuration has these members. */
    public void requested(long term, long firstIndex, List<Member> configuration) {
        Read read = new Read(term, firstIndex);
        pending.add(read);
        // A member may have no machine, and a machine may just have been removed.
        members.addAll(configuration);
        if (Collections.frequency(pending, read) > Math.max(members.size(), nodes)) {
            sink.report(
                    FlowOracle.FLOW,
                    "REPEATED_READ",
                    Sentence.node(node),
                    " has more reads from ",
                    Sentence.index(firstIndex),
                    " waiting for its disk than it has peers");
        }
    }

    /** The oldest read has ended. */
    public void ended() {
        pending.remove();
    }
}
