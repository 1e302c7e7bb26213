package dev.seaworthy.torture;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.util.TreeMap;

/** The nodes, as the fault injector sees them. Thread-safe. */
public interface FaultTargets {
    /** Where each node listens for clients. */
    TreeMap<Long, HostPort> clients();

    /** Starts a node that does not run. */
    void start(long node);

    /** Ends a node as kill -9 does. */
    void kill(long node) throws InterruptedException;

    /**
     * Stops a node as kill -STOP does; it goes on by itself.
     *
     * @param millis after how long
     */
    void pause(long node, long millis) throws IOException;

    /** Leaves a node's file system almost no free space. */
    void fillDisk(long node) throws IOException;

    /** Gives it back. */
    void freeDisk(long node) throws IOException;

    /** Whether its process is there, stopped or not. */
    boolean isRunning(long node);
}
