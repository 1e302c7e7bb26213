/** The server core: every decision that a member makes about its clients' calls, as a deterministic state machine. */
package dev.seaworthy.server;
