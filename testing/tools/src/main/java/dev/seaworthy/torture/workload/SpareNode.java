package dev.seaworthy.torture.workload;

import dev.seaworthy.node.transport.HostPort;

/** A further process, which joins the cluster as one new member after another. Thread-safe. */
public interface SpareNode {
    /** Where it listens for the other members. */
    HostPort sparePeerAddress();

    /** Ends it if it still runs, and starts it with an empty directory, as a member that has been added. */
    void startSpare(long node, long disk);

    /** Called before its removal is requested. From now on it may exit with code 0, and is not restarted. */
    void retireSpare();
}
