/** The benchmark of the planner that places replicas on hosts. */
package dev.seaworthy.bench.placement;
