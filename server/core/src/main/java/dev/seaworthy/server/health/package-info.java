/**
 * Decides what the probes of a member or a host answer. Start with {@link dev.seaworthy.server.health.ProcessHealth}.
 * Not part of the supported API.
 */
package dev.seaworthy.server.health;
