package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.sim.event.Violated;
import java.util.Arrays;

/** The ghost state that all oracles share: the members, all in-memory logs, and what the disks hold. */
public final class GhostState implements ViolationSink {
    private final ViolationSink sink;
    private final DurableView disks;
    private final MemberRegistry roster;
    private final EntryTree tree;
    private final NodeLogs logs;
    private final HardState[] hardStates;
    private boolean reported;

    public GhostState(DurableView disks, Configuration initial, ViolationSink sink) {
        this.disks = disks;
        this.sink = sink;
        roster = new MemberRegistry(disks.nodes());
        tree = new EntryTree(initial, roster);
        logs = new NodeLogs(disks.nodes());
        hardStates = new HardState[disks.nodes() + 1];
        Arrays.fill(hardStates, HardState.INITIAL);
    }

    @Override
    public void found(Violated violated) {
        if (!reported) {
            reported = true;
            sink.found(violated);
        }
    }

    @Override
    public String difference() {
        return sink.difference();
    }

    /** Whether a violation was reported, after which further checks prove nothing. */
    public boolean reported() {
        return reported;
    }

    public int nodes() {
        return disks.nodes();
    }

    public DurableView disks() {
        return disks;
    }

    public MemberRegistry roster() {
        return roster;
    }

    public EntryTree tree() {
        return tree;
    }

    public NodeLogs logs() {
        return logs;
    }

    /** The hard state that the node has in memory. */
    public HardState hardState(int node) {
        return hardStates[node];
    }

    public void hardState(int node, HardState state) {
        hardStates[node] = state;
    }

    /** The configuration in force according to the node's in-memory log. */
    public QuorumConfiguration electorate(int node) {
        return tree.electorate(logs.newest(node));
    }

    /** The last entry in the log of a node. */
    public EntryId lastEntry(int node) {
        return new EntryId(tree.term(logs.newest(node)), tree.index(logs.newest(node)));
    }

    /** Whether the node's disk holds this entry, or a snapshot that covers it. */
    public boolean holds(int node, long index, long term) {
        if (disks.termAt(node, index) == term) {
            return true;
        }
        LogStart start = disks.start(node);
        return start != null && start.snapshot().last().index() >= index;
    }
}
