package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.LongMap;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Recipe;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A simulator that learns from its runs: it gives most seeds a variation of a {@link Recipe} whose run reached states
 * of the protocol that few others have reached. A recipe counts less each time it is varied, so attention stays only
 * where variations reach rare states, too.
 *
 * <p>For one thread at a time, which runs each seed before it asks for the next. The recipes then depend only on the
 * seeds and their order.
 */
@ApiStatus.Internal
public final class SteeredSimulator implements Simulator {
    /** How many seeds one instance is given by default. Instances share nothing, so that they can run anywhere. */
    public static final int SEEDS = 1_024;

    private static final int FRESH_PPM = 200_000;
    private static final int TOURNAMENT = 8;

    private final TreeMap<Long, Recipe> recipes = new TreeMap<>();
    private final List<Tried> tried = new ArrayList<>();

    /** For each state, the number of runs that have reached it. */
    private final LongMap runsByState = new LongMap();

    /** For each seed, how often its recipe has been varied. */
    private final LongMap variations = new LongMap();

    private record Tried(long seed, Recipe recipe, long[] states) {}

    /** Of the portfolio, only the hazards count. */
    @Override
    public Scenario scenario(long seed, Portfolio portfolio) {
        return new RaftSimulator().scenario(seed, new Portfolio(0, null, portfolio.hazards(), recipe(seed)));
    }

    /** The recipe of a seed, which is chosen at the first call. */
    public Recipe recipe(long seed) {
        return recipes.computeIfAbsent(seed, this::choose);
    }

    @Override
    public RunResult run(Scenario scenario, RunSink listener) {
        TreeSet<Long> states = new TreeSet<>();
        RunResult result = new ScenarioRun(scenario, new StoreSubject(), listener).runReaching(states::add);
        learn(scenario.seed(), states.stream().mapToLong(Long::longValue).toArray());
        return result;
    }

    /** The run of a seed has reached these states, each of which is named once. */
    void learn(long seed, long... states) {
        tried.add(new Tried(seed, recipe(seed), states));
        for (long state : states) {
            runsByState.increment(state);
        }
    }

    private Recipe choose(long seed) {
        KeyedRandom draws = new KeyedRandom(seed);
        if (tried.size() < TOURNAMENT || draws.chance(FRESH_PPM, RandomStream.STEERING, 0, 0, 0)) {
            return Recipe.draw(seed);
        }
        Tried parent = IntStream.range(0, TOURNAMENT)
                .mapToObj(nth -> tried.get((int) draws.between(0, tried.size() - 1, RandomStream.STEERING, 1, nth, 0)))
                .max(Comparator.comparingDouble(run -> rarity(run) / (1 + variations.get(run.seed()))))
                .orElseThrow();
        variations.increment(parent.seed());
        return parent.recipe().vary(seed);
    }

    /** Each state is worth one, which the runs that reached it share. */
    private double rarity(Tried run) {
        double sum = 0;
        for (long state : run.states()) {
            sum += 1.0 / runsByState.get(state);
        }
        return sum;
    }
}
