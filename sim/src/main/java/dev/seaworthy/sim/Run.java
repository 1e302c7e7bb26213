package dev.seaworthy.sim;

import dev.seaworthy.checker.History;

/** One run of a scenario, with members or with hosts. Not thread safe. */
public interface Run {
    /**
     * Runs to the end, or to the first violation. Can be called once. Exceptions of the code under test pass through.
     */
    RunResult run();

    /** The clients' history so far. With hosts, that of the group that the violation concerns. */
    History history();
}
