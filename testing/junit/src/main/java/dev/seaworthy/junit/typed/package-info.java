/**
 * Simulation tests of typed services. Start with {@link dev.seaworthy.junit.typed.ServiceSimulation}. Needs
 * {@code seaworthy-typed}.
 */
package dev.seaworthy.junit.typed;
