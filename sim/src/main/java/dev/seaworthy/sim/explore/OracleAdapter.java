package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.ClocklessCore;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.LogStart;
import dev.seaworthy.engine.host.Restored;
import dev.seaworthy.sim.event.Violated;
import dev.seaworthy.sim.oracle.Oracles;
import dev.seaworthy.sim.oracle.ghost.DurableView;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.schedule.ClusterShape;
import java.util.Arrays;
import java.util.TreeMap;

/**
 * Reports to the simulator's oracles what the nodes of one schedule do, and gives them access to the disks. The state
 * of a state machine is the index and term of the entry that it applied last. Not thread safe.
 */
final class OracleAdapter implements DurableView {
    private final ClusterTemplate blueprint;
    private final Restored[] disks;
    private final Oracles oracles;
    private final ClocklessConformance[] conducts;

    /** By client, the number of its newest read. */
    private final TreeMap<Integer, Long> reads = new TreeMap<>();

    private EntryId committed = EntryId.ZERO;
    private Violated violated;

    OracleAdapter(ClusterTemplate blueprint) {
        this.blueprint = blueprint;
        disks = new Restored[blueprint.shape.nodes() + 1];
        conducts = new ClocklessConformance[disks.length];
        Arrays.fill(disks, blueprint.emptyDisk());
        oracles = new Oracles(
                this, blueprint.initial, blueprint.limits.electionTimeoutMaxNanos(), found -> violated = found);
    }

    /** The client, from 1, that waits for the read in this slot of a node. */
    static int client(ClusterShape shape, int node, int slot) {
        return slot * shape.nodes() + node;
    }

    /** The first violation so far; null if there is none. */
    Violated violated() {
        return violated;
    }

    /** Ends a move by judging the state after it. Returns the first violation so far; null if there is none. */
    Violated verdict() {
        if (violated == null) {
            violated = ElectabilityCheck.check(disks, committed);
        }
        return violated;
    }

    Oracles oracles() {
        return oracles;
    }

    void observe(int node, Observation what) {
        if (violated != null) {
            return;
        }
        switch (what) {
            case Observation.Decided it -> {
                oracles.onEffect(node, it.effect());
                conducts[node].decided(it.effect());
            }
            case Observation.Left it -> oracles.onSent(node, it.message());
            case Observation.Got it -> {
                oracles.onReceived(node, it.message());
                conducts[node].received(it.message());
            }
            case Observation.MoveEnded _ -> conducts[node].moveEnded();
            case Observation.Elapsed _ -> {
                for (int each = 1; each < conducts.length; each++) {
                    conducts[each].elapse();
                }
            }
            case Observation.Durable it -> {
                disks[node] = it.disk();
                oracles.onDurable(node);
            }
            case Observation.Appended it -> {
                oracles.onAppended(node, it.entry());
                if (it.asLeader()) {
                    oracles.onLed(node, it.entry(), ClocklessCore.NOW);
                }
            }
            case Observation.Booted it -> {
                oracles.onStarted(node, it.disk());
                conducts[node] = new ClocklessConformance(oracles, blueprint.options(node, 0));
            }
            case Observation.PowerLost _ -> oracles.onCrashed(node);
            case Observation.ChangeAsked it -> oracles.membershipAsked(node, it.change());
            case Observation.Threw it -> violated = it.violated();
            default -> observeStateMachine(node, what);
        }
    }

    private void observeStateMachine(int node, Observation what) {
        if (what instanceof Observation.EntryApplied it) {
            LogEntry entry = it.entry();
            byte[] result = entry.kind() == EntryKind.COMMAND ? ClusterTemplate.NOTHING : null;
            if (oracles.onApplied(node, entry, result, entry.index(), entry.term())) {
                committed = new EntryId(entry.term(), entry.index());
            }
        } else if (what instanceof Observation.Captured it) {
            oracles.onSnapshotSaved(node, it.snapshot());
        } else if (what instanceof Observation.Verified it) {
            oracles.onSnapshotReceived(node, it.snapshot(), true);
        } else if (what instanceof Observation.Loaded it) {
            EntryId last = it.snapshot().last();
            oracles.onRestored(node, it.snapshot(), last.index(), last.term());
        } else if (what instanceof Observation.ReadBegun it) {
            int client = client(blueprint.shape, node, it.slot());
            oracles.readInvoked(client, reads.merge(client, 1L, Long::sum));
        } else if (what instanceof Observation.ReadServed it) {
            int client = client(blueprint.shape, node, it.slot());
            oracles.readServed(node, client, reads.get(client), it.appliedIndex());
        }
    }

    @Override
    public int nodes() {
        return blueprint.shape.nodes();
    }

    @Override
    public Member member(int node) {
        return MemberName.first(node);
    }

    @Override
    public HardState hardState(int node) {
        return disks[node].hardState();
    }

    @Override
    public long termAt(int node, long index) {
        return ElectabilityCheck.termAt(disks[node], index);
    }

    @Override
    public LogStart start(int node) {
        return disks[node].start();
    }
}
