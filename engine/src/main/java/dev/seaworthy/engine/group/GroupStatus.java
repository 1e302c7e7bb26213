package dev.seaworthy.engine.group;

import dev.seaworthy.engine.catalog.GroupPlacement;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.engine.core.Status;

/**
 * What one host knows about a group at one moment. Immutable.
 *
 * @param placement its entry in this host's copy of the catalog; null if there is none, as for the catalog itself
 * @param replica the consensus state of this host's replica; null unless the state is {@code ACTIVE} or {@code QUIET}
 * @param appliedIndex the last entry that this replica has applied
 * @param detail why it has halted, or what damage its data had when the host started; otherwise empty
 * @param condition the faults that the replica knows of; none unless it runs
 * @param halt why the replica has halted; null unless the state is {@code HALTED}
 */
public record GroupStatus(
        long groupId,
        State state,
        GroupPlacement placement,
        Status replica,
        long appliedIndex,
        String detail,
        ReplicaCondition condition,
        HaltCode halt) {

    /** The state of a group on a host. */
    public enum State {
        /** The host knows no such group. */
        UNKNOWN,
        /** The group was deleted, and this host will never run it again. */
        DELETED,
        /** The group exists, but this host runs no replica of it, or not yet. */
        NOT_HOSTED,
        /** The replica exchanges messages with the others. */
        ACTIVE,
        /** The replica has no work, and relies on the heartbeats of the hosts. */
        QUIET,
        /** The replica has failed, or its data cannot be used. */
        HALTED
    }
}
