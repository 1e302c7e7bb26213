/**
 * Decides what the probes of a member or a host answer. Start with {@link dev.seaworthy.engine.health.ProcessHealth}.
 * Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.engine.health;

import org.jetbrains.annotations.ApiStatus;
