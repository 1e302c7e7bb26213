package dev.seaworthy.sim.explore;

/**
 * What a move does to a node in one state.
 *
 * @param next the number of the node's state after it; {@link #FAILED} if the core has halted or thrown
 * @param isIdle whether the node is as it was before
 */
record NodeEdge(int number, int node, Stimulus stimulus, int next, boolean isIdle, Output output) {
    static final int FAILED = -1;

    /** Stands for a move that is not possible. */
    static final NodeEdge NONE = new NodeEdge(-1, 0, null, FAILED, false, null);

    /**
     * What the move shows on the outside, which many edges have in common.
     *
     * @param sent the arrivals of the messages that leave
     * @param syncs whether anything is synced
     */
    record Output(Observation[] observations, Stimulus[] sent, boolean syncs) {}
}
