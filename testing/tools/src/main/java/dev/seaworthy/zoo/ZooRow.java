package dev.seaworthy.zoo;

/**
 * What is known of one bug of the zoo.
 *
 * @param found the hunt in the portfolio
 * @param random the search with faults at random times, independent of the protocol; null if not requested
 * @param steered the search in the seeds of a steered campaign; null if not requested
 * @param shrink how small the scenario became; null if not requested, or if nothing was found
 */
public record ZooRow(ZooResult found, ZooResult random, ZooResult steered, ZooShrink shrink) {}
