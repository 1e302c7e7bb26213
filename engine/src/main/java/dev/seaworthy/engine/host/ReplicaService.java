package dev.seaworthy.engine.host;

import java.nio.ByteBuffer;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A deterministic state machine that shares a replica's thread and peer transport, such as a server in front of the
 * replica. Its runtime calls {@link #start} after {@link Replica#start}, and from then on calls this object in place of
 * the replica's methods of the same names. Times are nanoseconds on the replica's clock.
 */
@ApiStatus.Internal
public interface ReplicaService {
    /** The extensions with which the runtime has to create the replica. */
    default List<ReplicaExtension> extensions() {
        return List.of();
    }

    /** Starts the service, which may call the replica and the transport from now on. */
    void start(Replica replica, Transport transport, long now);

    /** Receives one whole frame, for the service or for the replica. */
    void receive(ByteBuffer frame);

    /** Handles all inputs that have arrived and everything that is due, and runs the replica once. */
    void run(long now, WorkBudget budget);

    /**
     * The latest time at which to call {@link #run}, for the service or the replica; {@link Long#MAX_VALUE} for never.
     */
    long nextDeadlineNanos();

    /** How many proposals of the service wait for their outcome, for monitoring. */
    default int waitingProposals() {
        return 0;
    }

    /** How many of its reads wait for theirs. */
    default int waitingReads() {
        return 0;
    }

    /** Called once when the replica will not run again, unless the process ends first. Ends all pending work. */
    void stop();
}
