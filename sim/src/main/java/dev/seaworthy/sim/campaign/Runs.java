package dev.seaworthy.sim.campaign;

import dev.seaworthy.sim.RunSink;
import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Runs scenarios to see how they fail, in this simulator or in one that is linked against faulty code. A run that
 * throws counts as a violation. The same scenario always ends the same way. Thread safe.
 */
@ApiStatus.Internal
public interface Runs {
    /**
     * Runs a scenario to its end, or to the first violation.
     *
     * @param listener receives the events of the run; null for none
     * @return what broke, if anything did
     */
    Optional<Violation> run(Scenario scenario, RunSink listener);
}
