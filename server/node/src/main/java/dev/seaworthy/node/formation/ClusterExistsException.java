package dev.seaworthy.node.formation;

/** A node without data has found that one of its peers runs in a cluster that did not begin with this node's disk. */
public final class ClusterExistsException extends Exception {
    private static final long serialVersionUID = 1;

    ClusterExistsException(String message) {
        super(message);
    }
}
