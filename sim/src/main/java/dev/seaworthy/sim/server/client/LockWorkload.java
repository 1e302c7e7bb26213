package dev.seaworthy.sim.server.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.kernel.DrawSequence;
import dev.seaworthy.sim.oracle.FencingOracle;
import dev.seaworthy.sim.server.RemoteCall;
import dev.seaworthy.sim.server.ResponseListener;
import dev.seaworthy.sim.server.oracle.ServerOracles;
import java.util.List;

/** One operation on a lock or an election. */
final class LockWorkload implements ClientLibrary.SessionListener {
    /** The lock under which clients write {@link FencingOracle#GUARDED}. */
    private static final byte[] LOCK = (ServerOracles.LOCK_PREFIX + "a").getBytes(US_ASCII);

    static final byte[] ELECTION = (ServerOracles.LOCK_PREFIX + "e").getBytes(US_ASCII);
    private static final byte[] NO_VALUE = {};

    private final Operation operation;
    private final ClientLibrary library;
    /** Whether the operation sends the calls that join a queue, instead of leaving that to its library. */
    private final boolean campaigns;

    private ClientLibrary.Session session;

    private LockWorkload(Operation operation, ClientLibrary library, boolean campaigns) {
        this.operation = operation;
        this.library = library;
        this.campaigns = campaigns;
    }

    static void perform(Operation operation, ClientLibrary library) {
        byte[] name = operation.draws.percent(50) ? LOCK : ELECTION;
        switch (operation.draws.below(12)) {
            case 0 -> operation.perform(library, new LockRequest.GetLeader(name));
            case 1 -> observe(operation, library.channel(), name);
            case 2 -> {
                operation.begin(() -> "campaign without a lease");
                new LockWorkload(operation, library, true).campaign(0);
            }
            case 3, 4, 5, 6 -> new LockWorkload(operation, library, true).start();
            default -> new LockWorkload(operation, library, false).start();
        }
    }

    private void start() {
        operation.begin(() -> campaigns ? "campaign" : "write under a lock");
        session = library.session(operation, 1L + operation.draws.below(2), campaigns ? null : LOCK, this);
        LeaseWorkload.closeLater(operation, session);
    }

    @Override
    public void onGranted(long lease) {
        if (campaigns) {
            if (operation.draws.percent(30)) {
                campaignAndCancel(lease);
            }
            campaign(lease);
            if (operation.draws.percent(25)) {
                // As after a lost connection: another call with the same lease, which shares the entry.
                operation.after(operation.draws.between(1, operation.units(1)), () -> campaign(lease));
            }
        }
    }

    /** A call at any member that shares its entry with the other calls of its lease, and is soon given up. */
    private void campaignAndCancel(long lease) {
        DrawSequence draws = operation.draws;
        ResponseListener<LockRequest.QueueEntry> ignored = ResponseListener.ignoring();
        int node = 1 + draws.below(operation.world.scenario().nodes());
        LockRequest.Acquire acquire = new LockRequest.Acquire(ELECTION, lease, NO_VALUE);
        Channel.Attempt attempt = library.channel().send(operation, node, acquire, Call.NO_TIMEOUT, true, ignored);
        operation.after(draws.logUniform(1 + operation.units(1) / 1000, operation.units(8)), attempt::cancel);
    }

    private void campaign(long lease) {
        library.call(operation, new LockRequest.Acquire(ELECTION, lease, NO_VALUE), outcome -> {
            if (outcome instanceof Outcome.Done<LockRequest.QueueEntry> done) {
                if (operation.draws.percent(30)) {
                    campaignAndCancel(done.value().lease());
                }
                library.call(
                        operation,
                        new LockRequest.Proclaim(done.value(), operation.uniqueValue()),
                        proclaimed -> resign(done.value()));
            } else if (session == null) {
                operation.end(outcome);
            }
        });
    }

    private void resign(LockRequest.QueueEntry entry) {
        operation.after(
                heldNanos(),
                () -> library.call(operation, new LockRequest.Resign(entry), outcome -> {
                    if (session == null) {
                        operation.end(outcome);
                    }
                }));
    }

    @Override
    public void onLocked(LockRequest.QueueEntry entry) {
        Compare held = Compare.number(
                KeyRange.single(entry.key()),
                Compare.Target.CREATE_REVISION,
                Compare.Relation.EQUAL,
                entry.createRevision());
        Put guarded = new Put(FencingOracle.GUARDED.getBytes(US_ASCII), operation.uniqueValue(), false);
        Transaction write = new Transaction(List.of(held), List.of(guarded), List.of());
        KeyWorkload.write(operation, library, write, outcome -> operation.after(heldNanos(), () -> unlock(entry)));
    }

    private long heldNanos() {
        return operation.draws.percent(50) ? 1 : operation.draws.between(1, operation.units(4));
    }

    private void unlock(LockRequest.QueueEntry entry) {
        if (operation.draws.percent(50)) {
            session.close(true);
        } else {
            KeyWorkload.write(operation, library, new DeleteRange(KeyRange.single(entry.key()), false), outcome -> {});
        }
    }

    @Override
    public void onEnded() {
        operation.end("ended");
    }

    /** Follows the leaders of an election for a while, on one stream. */
    private static void observe(Operation operation, Channel channel, byte[] name) {
        operation.begin(() -> "observe an election");
        Observer observer = new Observer(operation, name);
        int node = 1 + operation.draws.below(operation.world.scenario().nodes());
        observer.stream = channel.send(
                operation, node, OpenStream.OBSERVE, Call.NO_TIMEOUT, operation.draws.percent(50), observer);
        operation.after(operation.draws.between(1, operation.units(6)), observer::close);
    }

    private static final class Observer implements ResponseListener<Void> {
        private final Operation operation;
        private final byte[] name;
        private Channel.Attempt stream;
        private RemoteCall<KeyValue> waiting;

        Observer(Operation operation, byte[] name) {
            this.operation = operation;
            this.name = name;
        }

        @Override
        public void onOpened() {
            await(0);
        }

        private void await(long seenRevision) {
            LockRequest.AwaitLeader request = new LockRequest.AwaitLeader(name, seenRevision);
            waiting = stream.call().sendOnStream(operation.nextAttempt(), request, outcome -> {
                if (outcome instanceof Outcome.Done<KeyValue> done) {
                    await(done.value().modRevision());
                } else {
                    close();
                }
            });
        }

        @Override
        public void onOutcome(Outcome<Void> outcome) {
            close();
        }

        private void close() {
            stream.cancel();
            if (waiting != null) {
                waiting.cancel();
            }
            operation.end("ended");
        }
    }
}
