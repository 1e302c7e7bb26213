package dev.seaworthy.sim.server.client;

import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.server.RemoteCall;
import dev.seaworthy.sim.server.ResponseListener;
import java.util.ArrayList;
import java.util.List;

/**
 * Renews all leases of an {@link EtcdClient} on one stream, each three times per time to live. Opens another stream
 * when that one fails. Not thread safe.
 */
final class EtcdKeepAlive {
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int RENEWALS_PER_TTL = 3;

    private final EtcdClient client;
    private final List<RenewedLease> sessions = new ArrayList<>();
    /** Null while there is no stream. */
    private Channel.Attempt stream;

    private boolean opened;

    EtcdKeepAlive(EtcdClient client) {
        this.client = client;
    }

    /** A session whose lease is not granted yet. */
    RenewedLease create(Operation operation, ClientLibrary.SessionListener listener) {
        return new RenewedLease(operation, listener);
    }

    private void open(Operation operation) {
        opened = false;
        boolean requiresLeader = operation.draws.percent(50);
        ResponseListener<Void> listener = new ResponseListener<>() {
            @Override
            public void onOpened() {
                opened = true;
                List.copyOf(sessions).forEach(RenewedLease::renew);
            }

            @Override
            public void onOutcome(Outcome<Void> outcome) {
                client.channel().renewsToken(outcome.cause());
                closeStream();
            }
        };
        stream = client.channel()
                .send(operation, client.nextNode(), OpenStream.KEEP_ALIVE, Call.NO_TIMEOUT, requiresLeader, listener);
    }

    private void closeStream() {
        if (stream != null) {
            stream.cancel();
            stream = null;
            sessions.forEach(RenewedLease::cancelRenewals);
        }
    }

    /** One lease. */
    final class RenewedLease implements ClientLibrary.Session, ResponseListener<Long> {
        private final Operation operation;
        private final ClientLibrary.SessionListener listener;
        private final List<RemoteCall<Long>> renewals = new ArrayList<>();
        private LeaseRequest.Granted lease;
        private long deadlineNanos;
        private boolean ended;

        private RenewedLease(Operation operation, ClientLibrary.SessionListener listener) {
            this.operation = operation;
            this.listener = listener;
        }

        /** Begins to renew a lease; false if the session has been closed meanwhile. */
        boolean begin(LeaseRequest.Granted granted) {
            if (!ended) {
                lease = granted;
                deadlineNanos = operation.world.now() + lease.ttlSeconds() * SECOND_NANOS;
                sessions.add(this);
                tick();
                listener.onGranted(lease.id());
            }
            return !ended;
        }

        private void tick() {
            if (ended || operation.world.now() >= deadlineNanos) {
                close(false);
                return;
            }
            if (stream == null) {
                open(operation);
            } else if (opened) {
                renew();
            }
            operation.after(lease.ttlSeconds() * SECOND_NANOS / RENEWALS_PER_TTL, this::tick);
        }

        private void renew() {
            renewals.add(
                    stream.call().sendOnStream(operation.nextAttempt(), new LeaseRequest.KeepAlive(lease.id()), this));
        }

        private void cancelRenewals() {
            renewals.forEach(RemoteCall::cancel);
            renewals.clear();
        }

        @Override
        public void onOutcome(Outcome<Long> outcome) {
            if (!(outcome instanceof Outcome.Done<Long> done)) {
                // A failure is the status of the whole stream.
                client.channel().renewsToken(outcome.cause());
                closeStream();
            } else if (done.value() == 0) {
                close(false);
            } else {
                deadlineNanos = operation.world.now() + done.value() * SECOND_NANOS;
            }
        }

        void onLockOutcome(Outcome<LockRequest.QueueEntry> outcome) {
            if (!ended && outcome instanceof Outcome.Done<LockRequest.QueueEntry> done) {
                listener.onLocked(done.value());
            } else {
                close(true);
            }
        }

        @Override
        public void close(boolean revoke) {
            if (ended) {
                return;
            }
            ended = true;
            cancelRenewals();
            sessions.remove(this);
            if (sessions.isEmpty()) {
                closeStream();
            }
            if (revoke && lease != null) {
                client.call(operation, new LeaseRequest.Revoke(lease.id()), outcome -> listener.onEnded());
            } else {
                listener.onEnded();
            }
        }
    }
}
