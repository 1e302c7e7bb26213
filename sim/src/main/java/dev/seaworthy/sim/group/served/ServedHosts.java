package dev.seaworthy.sim.group.served;

import java.util.function.Supplier;

/** What clients and client ports need of a run. */
public interface ServedHosts {
    /** The property that a reply of a host, or the outcome at a client, is true. */
    String REPLY = "Reply";

    /** Adds a line to the timeline, if that is read. */
    void trace(int node, long groupId, Supplier<String> what);

    /** The client port of a host; null while the host is down. */
    ClientPort port(int node);

    /** A group, which may be the catalog or may not exist, has been given work. */
    void onActivity(long groupId);

    /** Returns the monitor for a request that opens or closes a session, and has reached this host. */
    AttemptMonitor monitorSession(int node, long groupId);

    /** Why a replica need not serve a call that has arrived at this time; null if it must. */
    String excuse(long groupId, int node, long arrivedNanos);
}
