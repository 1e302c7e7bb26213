package dev.seaworthy.sim.server.oracle;

import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.sim.event.Sentence;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/**
 * Checks the leadership callbacks: they alternate, each term is gained once, and only by a leader that has applied all
 * commands of earlier terms. Not thread safe.
 */
public final class LeadershipOracle {
    private static final String LEADERSHIP = "Leadership";

    private record Gain(int node, long appliedIndex) {}

    private final ViolationSink sink;
    private final IntToLongFunction appliedIndex;

    /** By node, the term that its process has gained and not lost. */
    private final Map<Integer, Long> held = new TreeMap<>();

    private final TreeMap<Long, Gain> gainByTerm = new TreeMap<>();
    private final TreeMap<Long, Long> lastCommandByTerm = new TreeMap<>();

    /** Creates the oracle of one group, with the applied index of each node. */
    public LeadershipOracle(ViolationSink sink, IntToLongFunction appliedIndex) {
        this.sink = sink;
        this.appliedIndex = appliedIndex;
    }

    /** A server reports that it leads. */
    public void gained(int node, long term) {
        Gain gain = new Gain(node, appliedIndex.applyAsLong(node));
        if (held.put(node, term) != null) {
            report("NOT_ALTERNATING", node, "gains term " + term + " without having lost the one before");
        } else if (gainByTerm.put(term, gain) != null) {
            report("TERM_GAINED_TWICE", node, "gains term " + term + ", which was gained before");
        }
        checkCaughtUp(term, gain);
    }

    /** A server reports that it no longer leads. */
    public void lost(int node, long term) {
        if (!held.remove(node, term)) {
            report("NOT_ALTERNATING", node, "loses term " + term + ", which it does not hold");
        }
    }

    /** The first replica has applied a command. */
    public void executed(LogEntry command) {
        lastCommandByTerm.put(command.term(), command.index());
        gainByTerm.tailMap(command.term(), false).forEach(this::checkCaughtUp);
    }

    private void checkCaughtUp(long term, Gain gain) {
        Map.Entry<Long, Long> earlier = lastCommandByTerm.lowerEntry(term);
        if (earlier != null && earlier.getValue() > gain.appliedIndex()) {
            report(
                    "NOT_CAUGHT_UP",
                    gain.node(),
                    "has gained term " + term + " before applying entry " + earlier.getValue());
        }
    }

    /** A replica has run, and knows this leader. */
    public void ran(int node, long leaderId) {
        if (held.containsKey(node) && leaderId != node) {
            report("LOSS_NOT_REPORTED", node, "does not lead, but has not reported the loss");
        }
    }

    public void processEnded(int node) {
        held.remove(node);
    }

    private void report(String code, int node, String what) {
        sink.report(LEADERSHIP, code, Sentence.node(node), " " + what);
    }
}
