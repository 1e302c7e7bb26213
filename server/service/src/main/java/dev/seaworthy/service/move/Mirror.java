package dev.seaworthy.service.move;

import dev.seaworthy.server.recovery.Standby;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Makes every change of an etcd in a cluster on {@linkplain Standby standby}, which began with a snapshot of it. One
 * revision there is one revision here, with the same number. Clusters that cannot be reached are waited for. To be used
 * by one thread.
 */
public final class Mirror {
    private static final long PAUSE_MILLIS = 500;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
    /** The time between two looks at what has no revisions: leases and compactions. */
    private static final long TIDY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MirrorEndpoint source;
    private final MirrorEndpoint target;
    private final Listener listener;

    /** Hears how the mirror does, on its thread. */
    public interface Listener {
        /**
         * Called now and then.
         *
         * @param revision everything up to this revision is there
         * @param newest the newest revision of the old cluster, which has just been asked
         */
        void onProgress(long revision, long newest);

        /** Called whenever a cluster cannot be reached. */
        void onUnreachable(String reason);

        /**
         * Called before the standby ends, if the passwords of these users cannot be shown to be equal: in at least one
         * of the clusters, they have been set since the snapshot.
         */
        default void passwordsMayDiffer(List<String> users) {}
    }

    /**
     * @param source the etcd to follow
     * @param target the cluster on standby
     */
    public Mirror(KvClient source, KvClient target, Listener listener) {
        this.source = new MirrorEndpoint(source, listener::onUnreachable);
        this.target = new MirrorEndpoint(target, listener::onUnreachable);
        this.listener = listener;
    }

    /**
     * Follows until all is there, verifies that pairs, leases, users and roles are equal, then ends the standby.
     *
     * @param from the revision with which the cluster began, whose changes are then kept in memory until it can be
     *     reached; 0 if that is possible now
     * @param continuous whether to follow indefinitely instead
     * @return the revision at which the new cluster has become independent
     * @throws MoveException if that cannot be done
     * @throws KvClientException if a cluster refuses a request
     * @throws InterruptedException if the thread is interrupted, after which the mirror can be started again
     */
    public long follow(long from, boolean continuous) throws InterruptedException {
        // Begins with the changes that are there already, to see that they are the same.
        try (RevisionStream revisions = new RevisionStream(source.client(), from == 0 ? requireStandby() : from)) {
            long progress = requireStandby();
            requireNotAhead(progress, source.revision());
            LeaseMirror leases = new LeaseMirror(source, target);
            RevisionReplayer copy = new RevisionReplayer(target, leases, progress);
            PairComparison pairs = new PairComparison(source, target);
            AuthComparison auth = new AuthComparison(source, target);
            long askedNanos = System.nanoTime();
            long tidiedNanos = askedNanos - TIDY_NANOS;
            while (true) {
                Revision next = next(revisions, copy);
                if (next != null && next.number() > progress) {
                    copy.replay(next);
                    pairs.onCopied(next);
                } else if (next != null && next.number() == progress) {
                    copy.requireSame(next);
                }
                if (next == null || System.nanoTime() - askedNanos > PAUSE_NANOS) {
                    long made = copy.complete();
                    long newest = source.revision();
                    requireNotAhead(made, newest);
                    if (System.nanoTime() - tidiedNanos >= TIDY_NANOS) {
                        leases.endOld();
                        target.compact(source.oldestUpTo(made));
                        tidiedNanos = System.nanoTime();
                    }
                    askedNanos = System.nanoTime();
                    listener.onProgress(made, newest);
                    if (!continuous && made >= newest && isEqual(pairs, leases, auth, made)) {
                        if (!auth.usersWithOtherPasswords().isEmpty()) {
                            listener.passwordsMayDiffer(auth.usersWithOtherPasswords());
                        }
                        leases.release();
                        return made;
                    }
                }
            }
        }
    }

    /**
     * Makes the leases equal, and compares everything. Returns whether the old cluster has not changed meanwhile.
     *
     * @throws MoveException if the clusters differ
     */
    private boolean isEqual(PairComparison pairs, LeaseMirror leases, AuthComparison auth, long progress) {
        try {
            pairs.requireEqual(progress);
        } catch (KvClientException maybeCompacted) {
            if (source.revision() == progress) {
                throw maybeCompacted;
            }
            return false;
        }
        auth.requireEqual();
        leases.compare();
        if (source.revision() != progress) {
            return false;
        }
        if (target.revision() != progress) {
            throw MoveException.diverged(progress + 1);
        }
        return true;
    }

    private static void requireNotAhead(long progress, long newest) {
        if (progress > newest) {
            throw new MoveException("the new cluster is at revision " + progress + ", and the old one only at "
                    + newest + ": it began with another one or was changed, or the old one was restored"
                    + MoveException.ANEW);
        }
    }

    /** The revision of the new cluster. */
    private long requireStandby() {
        if (!target.hasLease(Standby.LEASE)) {
            throw new MoveException("the new cluster does not follow another one: its content is its own. Only a"
                    + " cluster that 'seaworthy import --dir' has created can follow, until the import is finished");
        }
        return target.revision();
    }

    private static Revision next(RevisionStream revisions, RevisionReplayer copy) throws InterruptedException {
        try {
            return revisions.next(PAUSE_MILLIS);
        } catch (KvClientException e) {
            throw new MoveException(
                    "the changes after revision " + copy.complete() + " cannot be read: " + e.getMessage()
                            + MoveException.ANEW,
                    e);
        }
    }
}
