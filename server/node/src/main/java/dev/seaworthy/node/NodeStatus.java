package dev.seaworthy.node;

import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.engine.trace.Counters;
import dev.seaworthy.node.transport.TransportStatus;
import dev.seaworthy.storage.thread.StorageStatistics;

/**
 * The state of a node at one moment.
 *
 * @param replica its consensus state
 * @param appliedIndex the index of the last entry applied to the state machine
 * @param refusedFrames the number of frames that were not valid messages
 * @param proposalsWaiting the number of proposals whose outcome is not known yet
 * @param readsWaiting the number of reads not answered yet
 * @param transport its network
 * @param storage its disk
 * @param counters what has happened since the node started, by cause; a copy that no longer changes
 * @param running whether the loop is running
 * @param halt why the replica halted, or null if it has not
 * @param condition whether it is stalled, and which members differ
 */
public record NodeStatus(
        Status replica,
        long appliedIndex,
        long refusedFrames,
        int proposalsWaiting,
        int readsWaiting,
        TransportStatus transport,
        StorageStatistics storage,
        Counters counters,
        boolean running,
        NodeHalt halt,
        ReplicaCondition condition) {}
