package dev.seaworthy.service.move;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.TxnRequest;
import dev.seaworthy.etcd.TxnResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.kv.ByteText;
import dev.seaworthy.service.remote.KvClientException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Makes the revisions of the old cluster in the new one, each as one transaction. Many are sent before the first is
 * answered. They may overtake each other on their way, and those that do change nothing. Then all answers are awaited,
 * and the revision of the new cluster says from where to send them again. To be used by one thread.
 */
final class RevisionReplayer {
    private static final int SENT_MAX = 128;
    private static final int SENT_BYTES_MAX = 4 << 20;

    private final MirrorEndpoint target;
    private final LeaseMirror leases;
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();
    private long sentBytes;
    /** Everything up to this revision is there. */
    private long reached;

    private Revision before;

    private record Sent(Revision revision, long bytes, CompletableFuture<TxnResponse> answer) {
        /**
         * Waits for the answer. Returns whether the revision is known to have been made by this transaction.
         *
         * @throws MoveException if it has been made with another number
         */
        boolean isMade() {
            try {
                TxnResponse response = answer.join();
                if (response.getSucceeded() && response.getHeader().getRevision() != revision.number()) {
                    throw MoveException.diverged(revision.number());
                }
                return response.getSucceeded();
            } catch (CompletionException failed) {
                return false;
            }
        }
    }

    /** @param reached the revision of the new cluster */
    RevisionReplayer(MirrorEndpoint target, LeaseMirror leases, long reached) {
        this.target = target;
        this.leases = leases;
        this.reached = reached;
    }

    /**
     * Begins to make the next revision.
     *
     * @throws MoveException if this or an earlier one cannot be made
     */
    void replay(Revision revision) {
        revision.events().forEach(event -> leases.require(event.getKv().getLease()));
        TxnRequest request =
                RevisionTransactions.isWide(revision) ? null : RevisionTransactions.of(revision, before, target);
        if (request == null || request.getCompareCount() == 0) {
            var _ = complete();
            makeAlone(revision);
        } else {
            while (sent.size() >= SENT_MAX || sentBytes >= SENT_BYTES_MAX || isAbsentTooEarly()) {
                awaitFirst();
            }
            send(revision, request);
        }
        before = revision;
    }

    /**
     * Whether the revision before is a removal of a key whose put is still on its way. The guard takes the absence of
     * that key for the removal, and would hold before the put, too.
     */
    private boolean isAbsentTooEarly() {
        if (before == null || Revision.isPut(before.events().get(0))) {
            return false;
        }
        ByteString key = before.events().get(0).getKv().getKey();
        return sent.stream()
                .flatMap(one -> one.revision.events().stream())
                .anyMatch(
                        event -> Revision.isPut(event) && event.getKv().getKey().equals(key));
    }

    private void send(Revision revision, TxnRequest request) {
        long bytes = request.getSerializedSize();
        sent.add(new Sent(revision, bytes, target.client().send(KVGrpc.getTxnMethod(), request)));
        sentBytes += bytes;
    }

    /** Waits until all revisions have been made. Returns the last one. */
    long complete() {
        while (!sent.isEmpty()) {
            awaitFirst();
        }
        return reached;
    }

    private void awaitFirst() {
        if (sent.element().isMade()) {
            Sent first = sent.remove();
            sentBytes -= first.bytes;
            reached = first.revision.number();
            return;
        }
        List<Sent> all = List.copyOf(sent);
        sent.clear();
        sentBytes = 0;
        // None of them may be on its way any more, as far as that can be known.
        List<Sent> doubtful = all.stream().filter(one -> !one.isMade()).toList();
        reached = target.revision();
        if (reached > all.get(all.size() - 1).revision.number()) {
            throw MoveException.diverged(reached);
        }
        for (Sent one : doubtful) {
            if (one.revision.number() <= reached) {
                requireSame(one.revision);
            }
        }
        if (all.get(0).revision.number() > reached) {
            // It has overtaken the one before. If there is another reason, it is found in this way.
            makeAlone(all.get(0).revision);
        }
        Revision previous = null;
        for (Sent one : all) {
            if (one.revision.number() > reached) {
                send(one.revision, RevisionTransactions.of(one.revision, previous, target));
                previous = one.revision;
            }
        }
    }

    /** Makes a revision, with all before it in place. */
    private void makeAlone(Revision revision) {
        long there = endLease(revision);
        TxnRequest request = there > 0 ? null : RevisionTransactions.of(revision, null, target);
        while (there < revision.number()) {
            try {
                there = target.client()
                        .callMutating(KVGrpc.getTxnMethod(), request)
                        .getHeader()
                        .getRevision();
                if (there < revision.number()) {
                    throw MoveException.diverged(revision.number());
                }
            } catch (KvClientException e) {
                Optional<String> limit = RevisionTransactions.exceededLimit(request, e);
                if (limit.isPresent() && RevisionTransactions.isNested(request)) {
                    // Without the nesting, it has no more bytes or operations than it had for the old cluster.
                    request = RevisionTransactions.flattened(request);
                    continue;
                }
                if (limit.isPresent() || e.kind() == KvClientException.Kind.REFUSED) {
                    throw refusal(revision, limit, e);
                }
                target.waitsAfter(e);
                there = target.revision();
            }
        }
        if (there != revision.number()) {
            throw MoveException.diverged(revision.number());
        }
        requireSame(revision);
        reached = there;
    }

    /** @param limit the option that would let the new cluster accept the revision */
    private static MoveException refusal(Revision revision, Optional<String> limit, KvClientException failure) {
        Event largest = Collections.max(revision.events(), Comparator.comparingInt(Event::getSerializedSize));
        String key = ByteText.of(largest.getKv().getKey().toByteArray());
        int count = revision.events().size();
        String what = "revision " + revision.number() + ", which changes "
                + (count == 1 ? "the key " : count + " keys including ") + key + ", ";
        return new MoveException(
                limit.map(option -> what + "exceeds a limit of the new cluster: restart its nodes with " + option
                                + " or more" + MoveException.RESUME)
                        .orElse(what + "is refused: " + failure.getMessage() + MoveException.ANEW),
                failure);
    }

    /**
     * Verifies a revision that the new cluster already has, when no response shows which client wrote it.
     *
     * @throws MoveException if it is another one than that of the old cluster
     */
    void requireSame(Revision revision) {
        Event event = revision.events().get(0);
        ByteString key = event.getKv().getKey();
        var here = target.pair(key, revision.number());
        boolean same = Revision.isPut(event)
                ? event.getKv().equals(here)
                : here == null && !target.wasAbsent(key, revision.number() - 1);
        if (!same) {
            throw MoveException.diverged(revision.number());
        }
    }

    /**
     * Ends a lease with many keys as such, because there may be too many ranges between them for a transaction.
     *
     * @return the revision that this has led to; 0 if the revision is something else
     */
    private long endLease(Revision revision) {
        List<Event> events = revision.events();
        if (!RevisionTransactions.isWide(revision) || events.stream().anyMatch(Revision::isPut)) {
            return 0;
        }
        var first = target.pair(events.get(0).getKv().getKey(), 0);
        if (first == null || first.getLease() == 0) {
            return 0;
        }
        Set<ByteString> keys = new HashSet<>();
        events.forEach(event -> keys.add(event.getKv().getKey()));
        if (!keys.equals(new HashSet<>(target.lease(first.getLease()).getKeysList()))) {
            return 0;
        }
        leases.revoke(first.getLease());
        return target.revision();
    }
}
