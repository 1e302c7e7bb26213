package dev.seaworthy.sim.scenario;

import dev.seaworthy.sim.kernel.KeyedRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Draws episodes in which two faults meet a request: the second fault and the request begin during the first fault, or
 * just after it. Independent draws seldom produce that. Consecutive episodes and seeds go through all combinations.
 */
final class Overlaps {
    /** Of one run. */
    static final int EPISODES = 6;

    /** Long enough for the cluster to recover from most episodes, in longest election timeouts. */
    static final int EPISODE_TIMEOUTS = 5;

    /**
     * The periods of the first fault, the second fault and the request. They are primes, so that no combination is left
     * out, whichever seeds the mixture gives to this profile.
     */
    private static final int[] PERIODS = {41, 43, 17};

    private static final int SAME_NODE_PERCENT = 50;

    /** A fault or a request. */
    record Event<K>(K kind, int node, long atNanos, long forNanos) {}

    record Episode<F, R>(List<Event<F>> faults, Event<R> request) {}

    private final long seed;
    private final Dice dice;
    private final int nodes;
    private final long timeoutNanos;

    Overlaps(long seed, int nodes, long timeoutNanos) {
        this.seed = seed;
        dice = new Dice(new KeyedRandom(seed), Dice.Part.OVERLAPS);
        this.nodes = nodes;
        this.timeoutNanos = timeoutNanos;
    }

    /** Adds the episodes of a run with members. */
    static void addTo(FaultPlan plan, long seed) {
        Overlaps overlaps = new Overlaps(seed, plan.nodes(), plan.electionNanos());
        List<ActionKind> requests = Stream.of(ActionKind.values())
                .filter(it -> it.isDirect()
                        || it == ActionKind.ROLLING_RESTART && plan.allows(FaultKind.UPGRADE) && plan.voters() > 2
                        || it == ActionKind.EXCEED_LIMITS)
                .toList();
        for (var episode : overlaps.draw(plan.hazards().briefKinds(), requests, 2 * plan.electionNanos())) {
            episode.faults().forEach(it -> overlaps.add(plan, it));
            Event<ActionKind> request = episode.request();
            boolean namesNode = request.kind().isDirect() && overlaps.dice.chance(50);
            plan.addAction(request.atNanos(), request.kind(), Manner.PATIENT, namesNode ? request.node() : 0, 1);
        }
    }

    private void add(FaultPlan plan, Event<FaultKind> fault) {
        List<PartitionShape> shapes = TimedFaults.shapes(nodes);
        PartitionShape shape =
                fault.kind() == FaultKind.PARTITION ? shapes.get(dice.between(0, shapes.size() - 1)) : null;
        boolean hasNode = shape == null ? fault.kind() != FaultKind.MALFORMED_COMMANDS : shape.isAboutANode();
        plan.at(fault.atNanos(), fault.kind(), shape, hasNode ? fault.node() : 0, fault.forNanos());
    }

    <F, R> List<Episode<F, R>> draw(List<F> faults, List<R> requests, long fromNanos) {
        List<Episode<F, R>> episodes = new ArrayList<>();
        for (int i = 0; i < EPISODES; i++) {
            long number = seed * EPISODES + i;
            Event<F> first = new Event<>(
                    inTurn(faults, number, PERIODS[0]),
                    dice.between(1, nodes),
                    fromNanos + timeoutNanos * EPISODE_TIMEOUTS * i,
                    durationNanos());
            episodes.add(new Episode<>(
                    List.of(first, during(first, inTurn(faults, number, PERIODS[1]))),
                    during(first, inTurn(requests, number, PERIODS[2]))));
        }
        return episodes;
    }

    /** The part of the period beyond the list is drawn. */
    private <K> K inTurn(List<K> kinds, long number, int period) {
        if (kinds.size() > period) {
            throw new IllegalArgumentException("the period " + period + " is too short for " + kinds);
        }
        int position = Math.floorMod(number, period);
        return kinds.get(position < kinds.size() ? position : dice.between(0, kinds.size() - 1));
    }

    private <K> Event<K> during(Event<?> first, K kind) {
        long offsetNanos = dice.chance(75)
                ? dice.between(0, first.forNanos())
                : first.forNanos() + dice.logUniform(1 + timeoutNanos / 1_000, timeoutNanos / 2);
        int node = dice.chance(SAME_NODE_PERCENT) ? first.node() : dice.between(1, nodes);
        return new Event<>(kind, node, first.atNanos() + offsetNanos, durationNanos());
    }

    private long durationNanos() {
        return dice.logUniform(timeoutNanos / 10, 5 * timeoutNanos / 2);
    }
}
