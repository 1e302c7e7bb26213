package dev.seaworthy.server.lock;

import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest.QueueEntry;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.call.RetryPolicy;
import dev.seaworthy.server.leader.LeaderTask;
import dev.seaworthy.server.port.ServerProbe;
import dev.seaworthy.server.state.ServerContext;
import dev.seaworthy.server.write.Write;
import dev.seaworthy.server.write.Writer;
import java.util.function.Consumer;

/** Deletes the entries of calls that have failed. Each would block its queue for as long as its lease is kept alive. */
record AbandonedEntries(ServerContext server, Writer writer, UnresolvedJoins joins) {

    /**
     * Deletes an entry with the server's authority, because its user may have lost the permission, and retries until
     * that succeeds.
     *
     * @param listener gets whether each attempt has succeeded
     */
    void delete(QueueEntry entry, long joinedRevision, Consumer<Boolean> listener) {
        Transaction deletion = LockQueue.abandon(entry, joinedRevision);
        writer.writeDetached(
                Write.of(
                        new KvRequest.Write(deletion),
                        AccessRules.root(server.view().auth())),
                outcome -> {
                    listener.accept(outcome.cause() == null);
                    if (RetryPolicy.retriesAsRoot(outcome)) {
                        server.observer().onProbe(ServerProbe.LOCK_ENTRY_DELETION_RETRIED);
                        server.timers()
                                .scheduleAfter(
                                        server.taskIntervalNanos(), () -> delete(entry, joinedRevision, listener));
                    }
                });
    }

    /**
     * Deletes the entry of a write that joins a queue, if the outcome that the result gets is unknown and the write is
     * executed.
     */
    Consumer<Outcome<KvReply>> watch(Write<KvReply> join, byte[] name, long lease) {
        return new WatchedJoin(((LeaderTask.Command) join.task()).bytes(), name, lease)::onOutcome;
    }

    /** This member may apply the write before or after it gives up on the outcome. */
    private final class WatchedJoin {
        private final UnresolvedJoins.Fingerprint fingerprint;
        private final byte[] name;
        private final long lease;
        private boolean unknown;

        /** Null until this member has applied the write. */
        private KvReply applied;

        WatchedJoin(byte[] command, byte[] name, long lease) {
            this.name = name;
            this.lease = lease;
            fingerprint = joins.await(command, reply -> {
                applied = reply;
                deleteIfAbandoned();
            });
        }

        void onOutcome(Outcome<KvReply> outcome) {
            unknown = outcome instanceof Outcome.Unknown;
            if (!unknown) {
                joins.forget(fingerprint);
            }
            deleteIfAbandoned();
        }

        private void deleteIfAbandoned() {
            if (unknown && applied instanceof KvReply.TransactionReply reply) {
                applied = null;
                // Not while the replica applies a command.
                server.timers()
                        .scheduleAfter(
                                0,
                                () -> delete(LockQueue.entryOf(name, lease, reply), reply.revision(), deleted -> {}));
            }
        }
    }
}
