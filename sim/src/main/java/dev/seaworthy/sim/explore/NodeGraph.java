package dev.seaworthy.sim.explore;

import dev.seaworthy.engine.core.ClocklessCore;
import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.oracle.ghost.MemberName;
import dev.seaworthy.sim.schedule.Reduction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * The states of single nodes and the moves between them, computed on demand and once. Millions of states of a cluster
 * consist of thousands of these. Thread safe.
 */
@OutsideTheWorld
final class NodeGraph {
    private final ClusterTemplate blueprint;
    private final Channels channels;
    private final Symmetry symmetry;
    private final Set<Reduction> reductions;
    private final Map<String, NodeState> statesByDigest = new ConcurrentHashMap<>();
    private final Map<List<Observation>, NodeEdge.Output> outputs = new ConcurrentHashMap<>();
    private final InternTable<NodeState> states = new InternTable<>();
    private final InternTable<NodeEdge> edges = new InternTable<>();

    NodeGraph(ClusterTemplate blueprint, Channels channels, Symmetry symmetry, Set<Reduction> reductions) {
        this.blueprint = blueprint;
        this.channels = channels;
        this.symmetry = symmetry;
        this.reductions = reductions;
    }

    NodeState state(int number) {
        return states.get(number);
    }

    /** The first start of a node, which has no stimulus. */
    NodeEdge boot(int node) {
        List<Observation> observed = new ArrayList<>();
        HostState host = new HostState(blueprint.emptyDisk());
        CoreHost process = new CoreHost(blueprint, node, host, observed::add);
        process.boot();
        int first = freeze(node, process.core(), host);
        return edges.add(number -> new NodeEdge(number, node, null, first, false, output(observed)));
    }

    NodeEdge edge(int number) {
        return edges.get(number);
    }

    /** What the move does to a node in this state; null if it is not possible. */
    NodeEdge edge(int state, Stimulus stimulus) {
        NodeState from = states.get(state);
        NodeEdge edge = from.edges().get(stimulus);
        if (edge == null) {
            edge = from.edges().computeIfAbsent(stimulus, absent -> compute(from, stimulus));
        }
        return edge.number() < 0 ? null : edge;
    }

    private NodeEdge compute(NodeState from, Stimulus stimulus) {
        List<Observation> observed = new ArrayList<>();
        HostState host = from.host().copy();
        CoreHost process = new CoreHost(blueprint, from.node(), host, observed::add);
        process.resume(RaftCore.decode(blueprint.options(from.node(), 0), from.core()));
        if (!process.applyMove(stimulus.move, stimulus.message, stimulus.horizon)) {
            return NodeEdge.NONE;
        }
        from.staleness().verify(stimulus.message, process.core().term(), observed);
        int next = process.hasFailed() ? NodeEdge.FAILED : freeze(from.node(), process.core(), host);
        NodeEdge.Output output = outputs.computeIfAbsent(observed, this::output);
        return edges.add(number -> new NodeEdge(number, from.node(), stimulus, next, next == from.number(), output));
    }

    private NodeEdge.Output output(List<Observation> observed) {
        List<Stimulus> sent = new ArrayList<>();
        boolean syncs = false;
        for (Observation what : observed) {
            if (what instanceof Observation.Left left) {
                sent.add(channels.arrival(left.message()));
            }
            syncs |= what instanceof Observation.Durable || what instanceof Observation.Verified;
        }
        return new NodeEdge.Output(observed.toArray(Observation[]::new), sent.toArray(Stimulus[]::new), syncs);
    }

    private int freeze(int node, RaftCore core, HostState host) {
        ClocklessCore clockless = new ClocklessCore(core);
        if (reductions.contains(Reduction.BOOKKEEPING)) {
            // Reduction.BOOKKEEPING: numbers of writes are only compared with each other. The rest is read only with a
            // commit delay, a damaged disk or a voter that becomes a learner, none of which a schedule has.
            host.renumberWrites(clockless.renumberWrites());
            clockless.forgetBookkeeping();
        }
        byte[] encoded = clockless.encode();
        return statesByDigest
                .computeIfAbsent(image(node, encoded, host, 0).hex(), absent -> {
                    long[] images = new long[symmetry.size()];
                    Arrays.setAll(
                            images,
                            renaming -> image(node, encoded, host, renaming).low());
                    Digest view = new Digest()
                            .add(node)
                            .add(core.role() == RoleName.LEADER ? 1 : 0)
                            .add(core.commitIndex());
                    host.digestVisible(view, UnaryOperator.identity());
                    StaleMessageFilter staleness = reductions.contains(Reduction.STALENESS)
                            ? StaleMessageFilter.of(core, host)
                            : StaleMessageFilter.NONE;
                    return states.add(number -> new NodeState(
                            number, node, encoded, host, images, view.low(), staleness, new ConcurrentHashMap<>()));
                })
                .number();
    }

    private Digest image(int node, byte[] core, HostState host, int renaming) {
        UnaryOperator<Member> names = symmetry.names(renaming);
        Digest digest = new Digest().add(names.apply(MemberName.first(node)).nodeId());
        digest.add(renaming == 0 ? core : ClocklessCore.rename(blueprint.options(node, 0), core, names));
        host.digestAll(digest, names);
        return digest;
    }
}
