package dev.seaworthy.zoo;

import dev.seaworthy.sim.campaign.CrashViolation;
import dev.seaworthy.sim.campaign.SteeredSimulator;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * The scenarios that a steered campaign runs on the engine without a bug. Steering therefore knows nothing of the bug
 * that is hunted with them, and all hunts share its work. Thread safe.
 */
public final class SteeredScenarios {
    private final long fromSeed;
    private final List<Scenario> scenarios = new ArrayList<>();
    private SteeredSimulator steering;

    public SteeredScenarios(long fromSeed) {
        this.fromSeed = fromSeed;
    }

    /** The nth scenario, from 1. */
    public synchronized Scenario get(long nth) {
        while (scenarios.size() < nth) {
            if (scenarios.size() % SteeredSimulator.SEEDS == 0) {
                steering = new SteeredSimulator();
            }
            Scenario next = steering.scenario(fromSeed + scenarios.size(), Portfolio.DEFAULT);
            CrashViolation.orViolation(steering, next, null);
            scenarios.add(next);
        }
        return scenarios.get(Math.toIntExact(nth - 1));
    }
}
