package dev.seaworthy.sim.schedule;

/**
 * How far a search has come.
 *
 * @param states the states of the cluster that it has kept
 * @param transitions the moves that it has tried from them
 * @param depth every schedule of at most this many steps has been judged
 */
public record Coverage(long states, long transitions, int depth) {}
