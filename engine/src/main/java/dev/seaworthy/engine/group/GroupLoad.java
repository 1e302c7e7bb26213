package dev.seaworthy.engine.group;

import org.jetbrains.annotations.ApiStatus;

/**
 * The recent work and the size of one replica. Immutable, and not part of the supported API.
 *
 * @param commandsPerSecond the commands that it has committed as the leader
 * @param queriesPerSecond the queries that it has answered
 * @param bytes its last snapshot and the entries that it has applied since
 */
@ApiStatus.Internal
public record GroupLoad(double commandsPerSecond, double queriesPerSecond, long bytes) {}
