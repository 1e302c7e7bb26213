/** What a seed of the multi-group simulation stands for: the hosts, their bounds, and a list of steps. */
package dev.seaworthy.sim.group.scenario;
