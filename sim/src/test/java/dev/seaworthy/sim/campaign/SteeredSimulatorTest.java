package dev.seaworthy.sim.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.depth.Depth;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.ScenarioRun;
import dev.seaworthy.sim.client.StoreSubject;
import dev.seaworthy.sim.scenario.Hazards;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Profile;
import dev.seaworthy.sim.scenario.Recipe;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.scenario.ScenarioGenerator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
class SteeredSimulatorTest {
    @Tag("slow")
    @Test
    void aSteeredRunIsRepeatedFromItsSeedAndRecipeAlone() {
        SteeredSimulator steering = new SteeredSimulator();
        Simulator plain = new RaftSimulator();
        for (long seed = 1; seed <= Depth.of(3, 12); seed++) {
            RunResult steered = steering.run(steering.scenario(seed, Portfolio.DEFAULT), null);
            Portfolio named = new Portfolio(
                    0, null, Hazards.ALL, Recipe.parse(steering.recipe(seed).toString()));

            assertEquals(Optional.empty(), steered.violation());
            assertEquals(steered, plain.run(plain.scenario(seed, named), null));
        }
    }

    @Test
    void seedsAreSteeredTowardsNewStatesAsTheseShift() {
        SteeredSimulator steering = new SteeredSimulator();

        int whileNew = seedsWith("old-entry", steering, 1, "old-entry");
        int unsteered = seedsWith("old-entry", new SteeredSimulator(), 1, "nothing");
        seedsWith("blackout", steering, 1_001, "blackout");
        int another = seedsWith("blackout", steering, 2_001, "blackout");

        assertTrue(whileNew > 2 * unsteered, whileNew + " against " + unsteered);
        assertTrue(another > 3 * unsteered / 2, another + " against " + unsteered);
    }

    /** How many of 1,000 seeds get a template, where only runs with {@code fruitful} reach states of their own. */
    private static int seedsWith(String template, SteeredSimulator steering, long from, String fruitful) {
        int count = 0;
        for (long seed = from; seed < from + 1_000; seed++) {
            String recipe = steering.recipe(seed).toString();
            steering.learn(seed, recipe.contains(fruitful) ? seed : 0);
            count += recipe.contains(template) ? 1 : 0;
        }
        return count;
    }

    @Tag("slow")
    @Test
    void calmRunsShareTheirFewStatesAndFaultsReachMany() {
        int calm = states(new Portfolio(3, Profile.CALM, Hazards.ALL));
        int stormy = states(new Portfolio(3, Profile.EVERYTHING, Hazards.ALL));

        assertTrue(calm > 3 && stormy > 3 * calm, calm + " and " + stormy);
    }

    private static int states(Portfolio portfolio) {
        TreeSet<Long> states = new TreeSet<>();
        for (long seed = 1; seed <= Depth.of(3, 8); seed++) {
            new ScenarioRun(ScenarioGenerator.generate(seed, portfolio), new StoreSubject(), null)
                    .runReaching(states::add);
        }
        return states.size();
    }

    @Tag("slow")
    @Test
    void everyRecipeGivesAScenarioWithinItsHazards() {
        Hazards hazards = Hazards.of(List.of(), List.of("disk"));
        for (long seed = 1; seed <= Depth.of(500, 3_000); seed++) {
            Recipe recipe = Recipe.draw(-seed).vary(seed);
            Scenario scenario = ScenarioGenerator.generate(seed, new Portfolio(0, null, hazards, recipe));

            assertEquals(recipe, Recipe.parse(recipe.toString()));
            assertTrue(scenario.faults().stream().allMatch(fault -> hazards.allows(fault.kind())), recipe::toString);
        }
    }
}
