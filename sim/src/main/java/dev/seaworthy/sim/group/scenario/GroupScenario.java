package dev.seaworthy.sim.group.scenario;

import java.util.List;

/**
 * Everything that decides one run of many groups. Immutable.
 *
 * @param hosts how many machines there are, numbered from 1
 * @param founders how many of them form the cluster; the others wait to be added
 * @param fragileHost the only host that loses data, so that every group keeps a majority of sound replicas; 0 for none
 * @param durable whether one group keeps its state on disk, if the subject leaves that open
 * @param steps in order of time
 * @param healNanos when the last step has ended
 * @param restNanos how long the cluster is left idle after it has recovered
 */
public record GroupScenario(
        long seed,
        int hosts,
        int founders,
        int fragileHost,
        boolean durable,
        HostSpec spec,
        List<HostStep> steps,
        long healNanos,
        long restNanos) {
    /** The most groups that a seed has unless its caller says otherwise. */
    public static final int GROUPS_MAX = 36;

    public GroupScenario {
        steps = List.copyOf(steps);
    }

    /** The scenario of a seed, with up to so many groups at its start. */
    public static GroupScenario of(long seed, int groupsMax) {
        return new GroupScenarioGenerator(seed, groupsMax).generate();
    }

    /** The same with other steps. */
    public GroupScenario withSteps(List<HostStep> other) {
        return new GroupScenario(seed, hosts, founders, fragileHost, durable, spec, other, healNanos, restNanos);
    }
}
