package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.Event;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.retry.FailureKind;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.Cause;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import java.util.List;
import java.util.function.Consumer;

/** A client's API for the store. Decides which member to ask, and when to retry. Listeners are never called at once. */
interface ClientLibrary {
    /** The connections and credentials below the library. */
    Channel channel();

    /** Makes a call. The outcome is {@link Outcome.Rejected} only if the library knows that it had no effect. */
    <R> void call(Operation operation, Request<R> request, Consumer<Outcome<R>> listener);

    /**
     * Gets a lease and keeps it alive.
     *
     * @param lock the name of a lock to acquire with the lease; null for none
     */
    Session session(Operation operation, long ttlSeconds, byte[] lock, SessionListener listener);

    /** Watches keys, and resumes after failures. Returns the action that cancels the watch. */
    Runnable watch(Operation operation, Watch watch, WatchListener listener);

    /** A lease that is being kept alive. */
    @FunctionalInterface
    interface Session {
        /** Stops the renewals, and revokes the lease or leaves it to expire. */
        void close(boolean revoke);
    }

    /** Follows a {@link Session}. */
    interface SessionListener {
        default void onGranted(long lease) {}

        default void onLocked(LockRequest.QueueEntry entry) {}

        /** Called once: the session was closed or could not be established, or its lease is lost. */
        void onEnded();
    }

    /** Follows a watch. */
    interface WatchListener {
        /** Called once, with the revision of the member that has first created the watch. */
        void onStarted(long revision);

        /** @param fragment whether the last revision may continue in the next call */
        void onEvents(int node, List<Event> events, boolean fragment);

        void onProgress(int node, long revision);

        /** @param compactRevision the first revision that can still be watched; 0 if the watch was refused */
        void onEnded(int node, long compactRevision);
    }

    /** Whether a request changes nothing. */
    static boolean isRead(Request<?> request) {
        return request instanceof KvRequest.Read
                || request instanceof LeaseRequest.TimeToLive
                || request instanceof LeaseRequest.ListLeases
                || request instanceof LockRequest.GetLeader
                || request instanceof MemberRequest.ListMembers
                || request instanceof MaintenanceRequest.GetStatus
                || request instanceof AuthRequest.GetAuthStatus;
    }

    /** Whether another member, or the same one later, may serve a call that has failed for this cause. */
    static boolean isTransient(Cause cause) {
        return CauseTable.classify(cause) == FailureKind.TRANSIENT;
    }
}
