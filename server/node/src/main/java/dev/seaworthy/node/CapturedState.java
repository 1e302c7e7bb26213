package dev.seaworthy.node;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.host.SnapshotView;

/**
 * The state machine at one moment.
 *
 * @param last the index of the last entry applied to it, and the replica's term at that moment, which is at least the
 *     entry's term
 * @param view writes the state out; may be used by any thread
 */
public record CapturedState(EntryId last, SnapshotView view) {}
