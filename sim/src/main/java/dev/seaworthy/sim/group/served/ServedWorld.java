package dev.seaworthy.sim.group.served;

import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.oracle.ghost.ViolationSink;
import dev.seaworthy.sim.scenario.Scenario;
import java.util.function.Supplier;

/** What clients and client ports need of a run. */
public interface ServedWorld extends ViolationSink {
    /** The property that a reply of a host, or the outcome at a client, is true. */
    String REPLY = "Reply";

    /** The hosts and their bounds. */
    Scenario scenario();

    /** The true time, in nanoseconds. */
    long now();

    /** Schedules an event. */
    void after(long nanos, Runnable event);

    /** The draws of one subject. */
    DrawSequence draws(RandomStream stream, long first, long second);

    /** Adds a line to the timeline, if that is read. */
    void trace(int node, long groupId, Supplier<String> what);

    /** The client port of a host; null while the host is down. */
    ClientPort port(int node);

    /** Whether a fault makes the network lose frames. */
    boolean losesFrames();

    /** Whether a fault makes the network deliver frames late. */
    boolean delaysFrames();

    /** A group, which may be the catalog or may not exist, has been given work. */
    void onActivity(long groupId);

    /** Returns the monitor for a request that opens or closes a session, and has reached this host. */
    AttemptMonitor monitorSession(int node, long groupId);

    /** The longest election timeout, in nanoseconds. */
    default long timeoutNanos() {
        return scenario().limits().electionTimeoutMaxNanos();
    }
}
