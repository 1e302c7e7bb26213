package dev.seaworthy.sim.application;

import dev.seaworthy.engine.session.Digested;

/**
 * Marks a state machine whose digest and snapshots come from the library, so that its digest is known to cover the
 * whole state. A user's own digest may leave something out.
 */
public interface CompleteDigest extends Digested {}
