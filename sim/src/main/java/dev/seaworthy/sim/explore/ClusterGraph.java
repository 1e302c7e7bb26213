package dev.seaworthy.sim.explore;

import dev.seaworthy.sim.kernel.OutsideTheWorld;
import dev.seaworthy.sim.schedule.Bounds;
import dev.seaworthy.sim.schedule.ClusterSchedule;
import dev.seaworthy.sim.schedule.Move;
import dev.seaworthy.sim.schedule.Reduction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Which moves are possible in a state of the cluster, and where they lead. Thread safe.
 *
 * <p>{@link Reduction#ANSWERS}: an arrival that leaves its receiver unchanged can only add messages to the network. It
 * disables no move and changes the result of none, so it commutes with all that follow, and nothing is lost by making
 * it at once. Such <em>answers</em> follow every step until none adds anything; all other moves are <em>steps</em>.
 *
 * <p>Syncs are folded into the move that writes. That would hide what happens between a write and its sync, so it is a
 * bound and no reduction: every such move has a late twin, which costs one of {@link Allowance#LATE_SYNCS}.
 */
@OutsideTheWorld
final class ClusterGraph {
    final ClusterTemplate blueprint;
    final Channels channels = new Channels();
    final Symmetry symmetry;
    final NodeGraph nodes;

    /** The state in which the search begins. */
    final ClusterState first;

    /** The edges that lead there. */
    final List<NodeEdge> opening = new ArrayList<>();

    private final Bounds bounds;
    private final int size;
    private final boolean answersAtOnce;
    private final Stimulus elapse = plain(Move.ELAPSE);

    /** The moves that need no message. */
    private final List<Stimulus> spontaneous = new ArrayList<>();

    private final Map<HostState.Watermarks, List<Stimulus>> reads = new ConcurrentHashMap<>();

    ClusterGraph(Bounds bounds, Set<Reduction> reductions) {
        this.bounds = bounds;
        size = bounds.shape().nodes();
        blueprint = new ClusterTemplate(bounds.shape());
        symmetry = new Symmetry(bounds, reductions.contains(Reduction.SYMMETRY));
        nodes = new NodeGraph(blueprint, channels, symmetry, reductions);
        answersAtOnce = reductions.contains(Reduction.ANSWERS);
        for (int node = 1; node <= size; node++) {
            for (Move.Kind kind : Move.Kind.values()) {
                for (List<Integer> others : choices(kind)) {
                    spontaneous.add(plain(new Move(node, kind, others, "", false)));
                }
            }
        }
        spontaneous.removeIf(stimulus -> !RemainingBounds.covers(RemainingBounds.of(bounds), stimulus.cost));
        first = new ClusterState(size, new int[size * size], RemainingBounds.of(bounds));
        for (int node = 1; node <= size; node++) {
            NodeEdge boot = nodes.boot(node);
            opening.add(boot);
            first.cells()[first.cell(node, node)] = boot.next();
        }
        if (bounds.settled()) {
            settle(first, opening);
        }
    }

    /** Lists the possible moves, in an order that depends on nothing but the state. */
    void moves(ClusterState state, List<NodeEdge> steps, List<NodeEdge> answers) {
        for (int node = 1; node <= size; node++) {
            forEachArrival(state, node, arrival -> {
                NodeEdge edge = edge(state, arrival);
                if (answersAtOnce && edge.isIdle()) {
                    answers.add(edge);
                } else if (edge.isIdle() || RemainingBounds.covers(state.remainingBounds(), arrival.cost)) {
                    steps.add(edge);
                }
                addLateTwin(state, edge, steps);
            });
        }
        for (Stimulus stimulus : spontaneous) {
            NodeEdge edge = RemainingBounds.covers(state.remainingBounds(), stimulus.cost)
                    ? edge(state, withHorizon(state, stimulus))
                    : null;
            if (edge != null) {
                steps.add(edge);
                addLateTwin(state, edge, steps);
            }
        }
        if (bounds.shape().leases()) {
            steps.add(edge(state, elapse));
        }
    }

    /**
     * The state after a step that does not fail. Adds the step, and the resulting steps that send new messages, to
     * {@code trail}.
     */
    ClusterState after(ClusterState state, NodeEdge step, List<NodeEdge> trail) {
        long cost = step.isIdle() && step.stimulus().message != null ? 0 : step.stimulus().cost;
        ClusterState next = new ClusterState(size, state.cells().clone(), state.remainingBounds() - cost);
        trail.add(step);
        advance(next, step);
        for (Stimulus sent : step.output().sent()) {
            post(next, sent, trail);
        }
        for (int node = 1; node <= size; node++) {
            if (next.node(node) != state.node(node)) {
                forEachArrival(state, node, arrival -> answer(next, arrival, trail));
            }
        }
        return next;
    }

    private List<List<Integer>> choices(Move.Kind kind) {
        return switch (kind) {
            case RECEIVE, ELAPSE -> List.of();
            case CHANGE -> bounds.changes();
            case TRANSFER -> IntStream.rangeClosed(1, size).mapToObj(List::of).toList();
            default -> List.of(List.of());
        };
    }

    /** Has n1 elected and send a heartbeat, while every message arrives once and in order. */
    private void settle(ClusterState state, List<NodeEdge> trail) {
        for (Move move :
                List.of(Move.ELAPSE, Move.of(1, Move.Kind.ELECTION_TIMEOUT), Move.of(1, Move.Kind.HEARTBEAT))) {
            ArrayDeque<Stimulus> due = new ArrayDeque<>(List.of(plain(move)));
            // A broken core may never fall silent, fail, or not be elected: the search then begins where it got to.
            while (!due.isEmpty() && trail.size() < ClusterSchedule.MOVES_MAX / 2) {
                NodeEdge edge = edge(state, due.remove());
                if (edge == null) {
                    return;
                }
                trail.add(edge);
                if (edge.next() == NodeEdge.FAILED) {
                    return;
                }
                advance(state, edge);
                Collections.addAll(due, edge.output().sent());
            }
        }
    }

    /** Time passes for all nodes and shows the same on each, so the edge of n1 stands for those of all. */
    private NodeEdge edge(ClusterState state, Stimulus stimulus) {
        return nodes.edge(state.node(Math.max(1, stimulus.move.node())), stimulus);
    }

    private void advance(ClusterState state, NodeEdge edge) {
        state.cells()[state.cell(edge.node(), edge.node())] = edge.next();
        if (edge.stimulus().move.kind() == Move.Kind.ELAPSE) {
            for (int node = 2; node <= size; node++) {
                state.cells()[state.cell(node, node)] =
                        nodes.edge(state.node(node), elapse).next();
            }
        }
    }

    private void addLateTwin(ClusterState state, NodeEdge edge, List<NodeEdge> steps) {
        Stimulus late = edge.stimulus().late;
        if (RemainingBounds.covers(state.remainingBounds(), late.cost)
                && edge.output().syncs()
                && !nodes.state(state.node(edge.node())).host().isDiskBehind()) {
            steps.add(edge(state, late));
        }
    }

    private Stimulus withHorizon(ClusterState state, Stimulus stimulus) {
        if (stimulus.move.kind() != Move.Kind.READ) {
            return stimulus;
        }
        HostState.Watermarks horizon = HostState.Watermarks.NONE;
        for (int node = 1; node <= size; node++) {
            horizon = horizon.max(nodes.state(state.node(node)).host().horizon());
        }
        return reads.computeIfAbsent(horizon, this::readsAt).get(stimulus.move.node() - 1);
    }

    private List<Stimulus> readsAt(HostState.Watermarks horizon) {
        return IntStream.rangeClosed(1, size)
                .mapToObj(node -> new Stimulus(Move.of(node, Move.Kind.READ), horizon))
                .toList();
    }

    private void forEachArrival(ClusterState state, int to, Consumer<Stimulus> action) {
        for (int from = 1; from <= size; from++) {
            int channel = state.channel(from, to);
            int count = from == to ? 0 : channels.size(channel);
            for (int at = 0; at < count; at++) {
                action.accept(channels.arrival(channel, at, from, to));
            }
        }
    }

    private void post(ClusterState state, Stimulus arrival, List<NodeEdge> trail) {
        if (isNew(state, arrival)) {
            int cell = state.cell(ClusterTemplate.node(arrival.message.from()), arrival.move.node());
            state.cells()[cell] = channels.with(state.cells()[cell], arrival);
            answer(state, arrival, trail);
        }
    }

    private void answer(ClusterState state, Stimulus arrival, List<NodeEdge> trail) {
        NodeEdge edge = answersAtOnce ? edge(state, arrival) : NodeEdge.NONE;
        if (edge.isIdle()) {
            for (Stimulus sent : edge.output().sent()) {
                if (isNew(state, sent)) {
                    trail.add(edge);
                    post(state, sent, trail);
                }
            }
        }
    }

    private boolean isNew(ClusterState state, Stimulus arrival) {
        int from = ClusterTemplate.node(arrival.message.from());
        return from != arrival.move.node() && !channels.contains(state.channel(from, arrival.move.node()), arrival);
    }

    private static Stimulus plain(Move move) {
        return new Stimulus(move, HostState.Watermarks.NONE);
    }
}
