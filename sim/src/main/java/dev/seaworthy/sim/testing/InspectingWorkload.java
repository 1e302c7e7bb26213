package dev.seaworthy.sim.testing;

import dev.seaworthy.sim.scratch.ScratchMachine;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A workload with checks of its own, whose warnings join those of the simulation. Internal: public only for typed
 * services. Thread safe.
 */
@ApiStatus.Internal
public interface InspectingWorkload extends Workload {
    /** Why a simulation fails that {@link #lacksSuccess}. */
    String NO_SUCCESS = "no command has succeeded in any seed, so the simulation has checked nothing: add calls that"
            + " the rules accept, or call acceptingNoSuccess()";

    /**
     * An input that a scratch instance has answered.
     *
     * @param call null if the input only fires timers
     */
    record Sampled(ScratchMachine.Input input, Call call) {}

    /** What is known without a run. */
    default List<String> warningsBeforeSeeds() {
        return List.of();
    }

    /** What the runs have found. Called only if they are clean. */
    default List<String> warningsAfterSeeds() {
        return List.of();
    }

    /**
     * Examines the sample of the checks on scratch instances.
     *
     * @param origin the class and the argument of a {@code MachineSource} for the state machine; empty if there is none
     * @param progress must be called between steps
     */
    default List<String> warningsFrom(List<Sampled> sample, List<String> origin, Runnable progress) throws Exception {
        return List.of();
    }

    /** Whether the runs have checked nothing, because the rules have rejected every command. */
    boolean lacksSuccess();

    /** Whether these warnings are thrown as an {@link AssertionError} instead. */
    default boolean isStrict() {
        return false;
    }
}
