package dev.seaworthy.retry;

/**
 * Identifies a session. The number alone does not: another cluster at the same address may give out numbers that
 * clients of the original cluster still hold.
 *
 * @param clusterId the cluster that has opened it
 * @param number its number in that cluster; at least 1
 */
public record SessionId(long clusterId, long number) {}
