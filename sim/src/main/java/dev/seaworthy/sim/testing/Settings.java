package dev.seaworthy.sim.testing;

import dev.seaworthy.checker.OutsideTheWorld;
import dev.seaworthy.sim.RunResult;
import dev.seaworthy.sim.campaign.Campaign;
import dev.seaworthy.sim.campaign.CampaignPlan;
import dev.seaworthy.sim.campaign.CampaignProgress;
import dev.seaworthy.sim.campaign.CampaignResult;
import dev.seaworthy.sim.kernel.RecordDraft;
import dev.seaworthy.sim.scenario.ApplicationScenarios;
import dev.seaworthy.sim.scenario.Portfolio;
import dev.seaworthy.sim.scenario.Scenario;
import dev.seaworthy.sim.shrink.RemovableParts;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * The settings of a simulation. Where a number is 0, each seed draws its own.
 *
 * @param fromSeed the first seed
 * @param toSeed the last seed, inclusive
 * @param portfolio the portfolio from which each seed draws its scenario, including the number of machines
 * @param clients the number of clients
 * @param callsPerClient how many calls each client makes before the heal
 * @param stormNanos the maximum time during which faults may strike, in virtual nanoseconds
 * @param jobs the number of threads, at least one
 * @param warnings receives what does not fail a test
 * @param checksScratch whether {@link ScratchChecks} follow the seeds
 */
@OutsideTheWorld
record Settings(
        long fromSeed,
        long toSeed,
        Portfolio portfolio,
        int clients,
        int callsPerClient,
        long stormNanos,
        int jobs,
        Consumer<String> warnings,
        boolean checksScratch) {
    static final Settings DEFAULT = new Settings(1, 100, Portfolio.DEFAULT, 0, 0, 0, 1, Settings::log, true);

    Settings {
        if (fromSeed > toSeed || toSeed == Long.MAX_VALUE) {
            throw new IllegalArgumentException("no seeds from " + fromSeed + " to " + toSeed);
        }
        if (clients < 0 || callsPerClient < 0 || stormNanos < 0 || jobs < 1) {
            throw new IllegalArgumentException("need clients, calls and a duration above 0 and at least one job, got "
                    + clients + ", " + callsPerClient + ", " + stormNanos + " ns and " + jobs);
        }
    }

    Settings withSeeds(long from, long to) {
        return new Settings(from, to, portfolio, clients, callsPerClient, stormNanos, jobs, warnings, checksScratch);
    }

    Settings withPortfolio(Portfolio other) {
        return new Settings(
                fromSeed, toSeed, other, clients, callsPerClient, stormNanos, jobs, warnings, checksScratch);
    }

    Settings withClients(int count, int calls) {
        return new Settings(fromSeed, toSeed, portfolio, count, calls, stormNanos, jobs, warnings, checksScratch);
    }

    Settings withStorm(long nanos) {
        return new Settings(fromSeed, toSeed, portfolio, clients, callsPerClient, nanos, jobs, warnings, checksScratch);
    }

    Settings withWarnings(Consumer<String> listener) {
        return new Settings(
                fromSeed,
                toSeed,
                portfolio,
                clients,
                callsPerClient,
                stormNanos,
                jobs,
                Objects.requireNonNull(listener, "listener"),
                checksScratch);
    }

    Settings withoutScratchChecks() {
        return new Settings(fromSeed, toSeed, portfolio, clients, callsPerClient, stormNanos, jobs, warnings, false);
    }

    static void log(String warning) {
        System.getLogger(Simulation.class.getName()).log(System.Logger.Level.WARNING, warning);
    }

    Settings withJobs(int count) {
        return new Settings(
                fromSeed, toSeed, portfolio, clients, callsPerClient, stormNanos, count, warnings, checksScratch);
    }

    /** Runs all seeds, and blocks until they are done. */
    CampaignResult run(LongFunction<RunResult> runs) {
        CampaignPlan plan = new CampaignPlan(fromSeed, toSeed, portfolio, jobs, CampaignPlan.NO_END);
        try {
            // Without a time limit, no clock is needed.
            return new Campaign(runs, plan, () -> 0, () -> 0, CampaignProgress.NONE).runUntilEndless();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted before all seeds were run", e);
        }
    }

    /**
     * Adapts a scenario drawn from a seed to these settings.
     *
     * @param sessions whether the clients use sessions
     * @param store whether it is for the key-value store, which alone has leases, watchers and users
     */
    Scenario tailor(Scenario drawn, String profile, boolean sessions, boolean store) {
        RecordDraft<Scenario> draft = new RecordDraft<>(drawn).set("profile", profile);
        long heal = stormNanos == 0 ? drawn.healNanos() : Math.min(stormNanos, drawn.healNanos());
        RemovableParts.endAt(drawn, heal, draft);
        if (!store) {
            ApplicationScenarios.withoutStore(
                    draft, drawn, clients == 0 ? drawn.workload().clients() : clients);
        }
        if (clients != 0) {
            draft.set("workload.clients", clients).set("operations", null);
        }
        if (callsPerClient != 0) {
            draft.set("workload.operationsPerClient", callsPerClient).set("operations", null);
        }
        return (sessions ? draft : draft.set("sessions", null)).build();
    }
}
