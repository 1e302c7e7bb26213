package dev.seaworthy.sim.shrink;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.scenario.Scenario;

/**
 * The result of shrinking.
 *
 * @param scenario the smallest scenario found; its {@code expect} is the signature of the failure
 * @param violation how it fails
 * @param tries how many candidates were tested; does not depend on how many were run at once
 * @param minimal whether the failure is lost if any single fault, action or operation is removed; false only if the
 *     search ended at its limit on candidates
 */
public record ShrinkResult(Scenario scenario, Violation violation, long tries, boolean minimal) {
    /** A paragraph that says that shrinking has changed the seed, after an empty line; empty if it has not. */
    public static String seedChange(long before, long after) {
        return before == after
                ? ""
                : "\n\nShrinking changed the seed from " + before + " to " + after
                        + ", whose delays let more be removed.";
    }

    /** The number of client operations before the heal. */
    public int operations() {
        return (int) scenario.operationCount();
    }
}
