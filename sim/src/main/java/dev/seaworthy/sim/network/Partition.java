package dev.seaworthy.sim.network;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.Fault;
import dev.seaworthy.sim.scenario.FaultKind;
import dev.seaworthy.sim.scenario.PartitionShape;

/**
 * The directed links that one partition cuts; see {@link PartitionShape}. Only nodes are split into groups: clients
 * reach both sides of a split, so a deposed leader may still serve them. Immutable.
 */
public record Partition(PartitionShape shape, int node, int nodes, long group) {
    /** Keys the draw that splits the nodes into two groups. */
    private static final long GROUPS = 1;

    /**
     * Creates the partition of a fault.
     *
     * @param fault a partition fault; its id keys the draw of the groups
     * @param node the node concerned, from 1; 0 if the shape does not involve a particular node
     * @param nodes how many nodes there are
     * @param draws the draws of the run
     * @throws IllegalArgumentException if the fault is not a partition, or its shape needs a node and {@code node} is
     *     none
     */
    public static Partition of(Fault fault, int node, int nodes, KeyedRandom draws) {
        if (fault.kind() != FaultKind.PARTITION) {
            throw new IllegalArgumentException("fault " + fault.id() + " is no partition: " + fault.kind());
        }
        if (fault.shape().isAboutANode() && (node < 1 || node > nodes)) {
            throw new IllegalArgumentException("fault " + fault.id() + ": the shape " + fault.shape()
                    + " needs a node from 1 to " + nodes + ", not " + node);
        }
        return new Partition(fault.shape(), node, nodes, group(fault, nodes, draws));
    }

    /** Whether the partition cuts the link from one endpoint to another. */
    public boolean cuts(int from, int to) {
        boolean betweenNodes = from <= nodes && to <= nodes;
        boolean touchesTheNode = from == node || to == node;
        return switch (shape) {
            case ISOLATE -> touchesTheNode;
            case ISOLATE_FROM_PEERS -> touchesTheNode && betweenNodes;
            case SPLIT -> betweenNodes && groupOf(from) != groupOf(to);
            case BRIDGE -> betweenNodes && !touchesTheNode && groupOf(from) != groupOf(to);
            case RING -> betweenNodes && !areNeighbours(from, to);
            case LINKS -> betweenNodes && Math.floorMod(Digest.mix(group + (long) from * nodes + to), 3) == 0;
            case MUTE -> from == node;
            case DEAF -> to == node;
            case CLIENTS -> touchesTheNode && !betweenNodes;
        };
    }

    /**
     * A mask that leaves neither group empty if there are two or more members. The node of a bridge is in neither
     * group.
     */
    private static long group(Fault fault, int nodes, KeyedRandom draws) {
        if (fault.shape() == PartitionShape.LINKS) {
            return draws.bits(RandomStream.PARTITION, fault.id(), GROUPS, 0);
        }
        // The groups of a bridge consist of the other nodes, numbered without the bridge itself.
        int members = fault.shape() == PartitionShape.BRIDGE ? nodes - 1 : nodes;
        return members < 2 ? 0 : draws.between(1, (1L << members) - 2, RandomStream.PARTITION, fault.id(), GROUPS, 0);
    }

    private long groupOf(int endpoint) {
        int rank = endpoint - 1;
        if (shape == PartitionShape.BRIDGE && endpoint > node) {
            rank--;
        }
        return group >>> rank & 1;
    }

    private boolean areNeighbours(int one, int other) {
        int distance = Math.abs(one - other);
        return distance <= 1 || distance == nodes - 1;
    }
}
