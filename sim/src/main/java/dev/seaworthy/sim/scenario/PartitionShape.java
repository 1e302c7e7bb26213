package dev.seaworthy.sim.scenario;

/** Which links a partition cuts. "The node" is the fault's node. */
public enum PartitionShape {
    /** The node is cut off from all other nodes and from clients. */
    ISOLATE,
    /** The node is cut off from all other nodes, but clients still reach it. */
    ISOLATE_FROM_PEERS,
    /** Two groups, drawn from the fault's id, cannot reach each other. */
    SPLIT,
    /** Two groups reach each other only through the node, which reaches everyone. */
    BRIDGE,
    /** Every node reaches only its two neighbors on a ring. */
    RING,
    /** Messages from the node are lost; messages to it arrive. */
    MUTE,
    /** Messages to the node are lost; messages from it arrive. */
    DEAF,
    /** Clients cannot reach the node. */
    CLIENTS,
    /** Each direction of each link between nodes is cut or not, as drawn from the fault's id. */
    LINKS;

    /** Whether the shape depends on the fault's node. */
    public boolean isAboutANode() {
        return this != SPLIT && this != RING && this != LINKS;
    }
}
