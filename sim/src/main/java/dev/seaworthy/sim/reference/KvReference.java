package dev.seaworthy.sim.reference;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.SetDigest;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Compare;
import dev.seaworthy.kv.DeleteRange;
import dev.seaworthy.kv.HashAt;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KeyValue;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.DeleteReply;
import dev.seaworthy.kv.KvReply.PutReply;
import dev.seaworthy.kv.KvReply.RangeReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.KvReply.TransactionReply;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.Range;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.store.KvStateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The sequential specification of the store: a second implementation of the same commands and replies, as simple as
 * possible. It shares only the records of commands and replies and the hash functions with {@link KvStateMachine}. Each
 * revision is a complete map, a write copies the latest one, and nothing is ever dropped, so that queries can also be
 * answered as of an earlier moment.
 *
 * <p>For tests and simulators: time and memory grow with the number of keys times the number of revisions. Not thread
 * safe.
 */
public final class KvReference {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final StoreLimits limits;
    private final List<TreeMap<byte[], KeyValue>> maps = new ArrayList<>();
    private final TreeMap<Long, Lease> leases = new TreeMap<>();
    /** Replaced when it changes, so that moments can keep it. */
    private AuthReference auth = new AuthReference();

    private boolean hasLeases;
    private long compacted;

    /** Creates an empty store at revision 1. */
    public KvReference() {
        this(StoreLimits.DEFAULT);
    }

    /** The same for a store with other limits than a node's. */
    public KvReference(StoreLimits limits) {
        this.limits = limits;
        maps.add(null); // there is no revision 0
        maps.add(new TreeMap<>(Arrays::compareUnsigned));
    }

    public long revision() {
        return maps.size() - 1L;
    }

    /** Reads below this revision are refused. */
    public long compactedRevision() {
        return compacted;
    }

    /** Skips so many revisions, and compacts the history if there are any. */
    public void bumpRevision(long amount) {
        maps.addAll(Collections.nCopies((int) amount, maps.get((int) revision())));
        if (amount > 0) {
            compacted = revision();
            auth = auth.restoredAt(revision());
        }
    }

    /** Executes a command at this cluster time and returns the reply. */
    public KvReply apply(KvCommand command, long nowNanos) {
        boolean ofMembers = command instanceof LeaseCommand.Enable
                || command instanceof LeaseCommand.Renew
                || command instanceof LeaseCommand.Expire;
        Identity by = command instanceof UserCommand users ? users.by() : null;
        KvCommand meant = command instanceof UserCommand users ? users.command() : command;
        Reason reason = auth.enabled() && !ofMembers
                ? auth.rejectionReason(by, meant, maps.get((int) revision()).values())
                : null;
        return reason != null ? new Refusal(revision(), compacted, reason) : execute(meant, nowNanos);
    }

    private KvReply execute(KvCommand command, long nowNanos) {
        if (!hasLeases && LeaseCommand.isMentionedIn(command)) {
            return new Refusal(revision(), compacted, Reason.MALFORMED);
        }
        if (command instanceof LeaseCommand lease) {
            return apply(lease, nowNanos);
        }
        if (command instanceof AuthCommand about) {
            auth = auth.copy();
            Reason reason = auth.apply(about);
            return reason == null
                    ? new KvReply.AuthReply(revision(), auth.revision())
                    : new Refusal(revision(), compacted, reason);
        }
        if (command instanceof Compact compact) {
            Reason reason = compact.revision() > revision() ? Reason.FUTURE_REVISION : Reason.COMPACTED;
            if (compact.revision() > revision() || compact.revision() <= compacted) {
                return new Refusal(revision(), compacted, reason);
            }
            compacted = compact.revision();
            return new KvReply.CompactReply(revision());
        }
        Evaluation turn = new Evaluation(revision(), compacted);
        KvReply reply = turn.answer(command);
        if (turn.wrote && !(reply instanceof Refusal)) {
            maps.add(turn.map);
        }
        return reply;
    }

    private KvReply apply(LeaseCommand command, long nowNanos) {
        List<Long> ttls = new ArrayList<>();
        switch (command) {
            case LeaseCommand.Grant grant -> {
                if (leases.containsKey(grant.id())) {
                    return new Refusal(revision(), compacted, Reason.LEASE_EXISTS);
                }
                leases.put(grant.id(), renewedLease(grant.id(), grant.ttlSeconds(), nowNanos));
                ttls.add(grant.ttlSeconds());
            }
            case LeaseCommand.Revoke revoke -> {
                if (!leases.containsKey(revoke.id())) {
                    return new Refusal(revision(), compacted, Reason.LEASE_NOT_FOUND);
                }
                endLease(revoke.id());
            }
            case LeaseCommand.Renew renew -> {
                for (long id : renew.ids()) {
                    Lease lease = leases.get(id);
                    ttls.add(lease == null ? 0 : lease.ttlSeconds());
                    leases.computeIfPresent(id, (same, old) -> renewedLease(id, old.ttlSeconds(), nowNanos));
                }
            }
            case LeaseCommand.Enable _ -> hasLeases = true;
            default ->
                leases.values().stream()
                        .filter(lease -> lease.deadlineNanos() <= nowNanos)
                        .sorted(Comparator.comparingLong(Lease::deadlineNanos).thenComparingLong(Lease::id))
                        .limit(limits.expiriesMax())
                        .toList()
                        .forEach(lease -> {
                            endLease(lease.id());
                            ttls.add(lease.ttlSeconds());
                        });
        }
        return new KvReply.LeaseReply(revision(), ttls);
    }

    /** A lease lasts 1 % longer than its time to live, which is capped so that the deadline cannot overflow. */
    private static Lease renewedLease(long id, long ttlSeconds, long nowNanos) {
        long ttlNanos = Math.min(ttlSeconds, Long.MAX_VALUE / 4 / SECOND_NANOS) * SECOND_NANOS;
        return new Lease(id, ttlSeconds, nowNanos + ttlNanos + ttlNanos / 100);
    }

    private void endLease(long lease) {
        leases.remove(lease);
        TreeMap<byte[], KeyValue> left = new TreeMap<>(maps.get((int) revision()));
        if (left.values().removeIf(pair -> pair.lease() == lease)) {
            maps.add(left);
        }
    }

    /** What the store was like at some time. Immutable. */
    public record SavedState(long revision, long compacted, AuthReference auth) {}

    /** Returns the present moment. */
    public SavedState now() {
        return new SavedState(revision(), compacted, auth);
    }

    /** Returns the reply to a query. */
    public KvReply query(KvQuery query) {
        return query(query, now());
    }

    /** Returns the reply to a query at an earlier moment. */
    public KvReply query(KvQuery query, SavedState then) {
        Identity by = query instanceof UserQuery users ? users.by() : null;
        KvQuery meant = query instanceof UserQuery users ? users.query() : query;
        Reason reason = then.auth.enabled() ? then.auth.rejectionReason(by, meant, List.of()) : null;
        return reason != null
                ? new Refusal(then.revision, then.compacted, reason)
                : query(meant, then.revision, then.compacted);
    }

    /** Returns all pairs of a revision, also of a compacted one, in order of keys. */
    public List<KeyValue> pairsAt(long revision) {
        return List.copyOf(maps.get((int) revision).values());
    }

    /**
     * Returns the reply to a query as of an earlier moment, without checking permissions, given the store's revision
     * and compacted revision at that time.
     */
    public KvReply query(KvQuery query, long revisionThen, long compactedThen) {
        Evaluation turn = new Evaluation(revisionThen, compactedThen);
        if (query instanceof HashAt hash) {
            Reason reason = turn.revisionError(hash.revision());
            long at = hash.revision() == 0 ? revisionThen : hash.revision();
            return reason != null
                    ? new Refusal(revisionThen, compactedThen, reason)
                    : new KvReply.HashReply(revisionThen, compactedThen, at, hash(new Digest(), at, compactedThen));
        }
        return query instanceof Transaction transaction && !transaction.isReadOnly()
                ? new Refusal(revisionThen, compactedThen, Reason.MALFORMED)
                : turn.answer(query);
    }

    /** The size of all pairs in a reply: each has a key, a value and four numbers. */
    private static long bytesOf(KvReply reply) {
        if (reply instanceof TransactionReply transaction) {
            return transaction.replies().stream()
                    .mapToLong(KvReference::bytesOf)
                    .sum();
        }
        List<KeyValue> pairs;
        if (reply instanceof PutReply put) {
            pairs = put.previous() == null ? List.of() : List.of(put.previous());
        } else {
            pairs = reply instanceof DeleteReply delete ? delete.previous() : ((RangeReply) reply).pairs();
        }
        return pairs.stream()
                .mapToLong(pair -> 4L * Long.BYTES + pair.key().length + pair.value().length)
                .sum();
    }

    /** Returns what {@link KvStateMachine#digest} must return, computed from the whole store. */
    public StateDigest digest(long lastApplied) {
        StateDigest pairs = hash(new Digest().add(lastApplied), revision(), compacted);
        Digest whole = new Digest(pairs.high(), pairs.low());
        SetDigest all = new SetDigest();
        leases.values().forEach(lease -> all.add(ReferenceDigests.of(lease)));
        StateDigest withLeases = hasLeases ? StateDigest.of(all.addTo(whole)) : pairs;
        Digest larger = new Digest(withLeases.high(), withLeases.low());
        return auth.revision() > 1 ? StateDigest.of(larger.add(auth.encode())) : withLeases;
    }

    private StateDigest hash(Digest digest, long at, long compactedThen) {
        SetDigest present = new SetDigest();
        SetDigest ended = new SetDigest();
        maps.get((int) at).values().forEach(pair -> present.add(ReferenceDigests.of(pair)));
        for (long changedAt = compactedThen + 1; changedAt <= at; changedAt++) {
            TreeMap<byte[], KeyValue> after = maps.get((int) changedAt);
            TreeMap<byte[], KeyValue> before =
                    changedAt == 1 ? new TreeMap<>(Arrays::compareUnsigned) : maps.get((int) changedAt - 1);
            for (KeyValue pair : before.values()) {
                if (!pair.equals(after.get(pair.key()))) {
                    ended.add(ReferenceDigests.until(pair, changedAt));
                }
            }
        }
        return StateDigest.of(ended.addTo(present.addTo(digest.add(at).add(compactedThen))));
    }

    /** Executes one command or query on a map of its own. */
    private final class Evaluation {
        private final long start;
        private final long compactedThen;
        private final TreeMap<byte[], KeyValue> unchanged;
        private TreeMap<byte[], KeyValue> map;
        private boolean wrote;

        Evaluation(long start, long compactedThen) {
            this.start = start;
            this.compactedThen = compactedThen;
            unchanged = maps.get((int) start);
            map = unchanged;
        }

        Reason revisionError(long revision) {
            if (revision > start) {
                return Reason.FUTURE_REVISION;
            }
            return revision > 0 && revision < compactedThen ? Reason.COMPACTED : null;
        }

        /** @param request a transaction or a single operation */
        KvReply answer(Object request) {
            Transaction transaction = request instanceof Transaction whole
                    ? whole
                    : new Transaction(List.of(), List.of((KvOperation) request), List.of());
            Reason reason =
                    DuplicateKeyCheck.writesTwice(transaction) ? Reason.DUPLICATE_KEY : objectionInside(transaction);
            if (reason != null) {
                return new Refusal(start, compactedThen, reason);
            }
            TransactionReply reply = run(transaction);
            if (bytesOf(reply) > limits.replyBytesMax()) {
                return new Refusal(start, compactedThen, Reason.REPLY_TOO_LARGE);
            }
            return request instanceof Transaction ? reply : reply.replies().get(0);
        }

        private Reason objectionInside(Transaction transaction) {
            for (KvOperation operation : chosenBranch(transaction)) {
                Reason reason = null;
                if (operation instanceof Transaction inner) {
                    reason = objectionInside(inner);
                } else if (operation instanceof Range range) {
                    reason = revisionError(range.revision());
                } else if (operation instanceof Put put && put.lease() != 0 && !leases.containsKey(put.lease())) {
                    reason = Reason.LEASE_NOT_FOUND;
                } else if (operation instanceof Put put
                        && (put.value() == null || put.keepsLease())
                        && !unchanged.containsKey(put.key())) {
                    reason = Reason.KEY_NOT_FOUND;
                }
                if (reason != null) {
                    return reason;
                }
            }
            return null;
        }

        private List<KvOperation> chosenBranch(Transaction transaction) {
            return transaction.conditions().stream().allMatch(this::holds)
                    ? transaction.then()
                    : transaction.otherwise();
        }

        private boolean holds(Compare condition) {
            List<KeyValue> pairs = in(unchanged, condition.keys());
            if (pairs.isEmpty()) {
                return condition.target() != Compare.Target.VALUE
                        && related(condition.relation(), Long.compare(0, condition.number()));
            }
            return pairs.stream().allMatch(pair -> related(condition.relation(), compared(pair, condition)));
        }

        private int compared(KeyValue pair, Compare condition) {
            return switch (condition.target()) {
                case VALUE -> Arrays.compareUnsigned(pair.value(), condition.value());
                case VERSION -> Long.signum(pair.version() - condition.number());
                case CREATE_REVISION -> Long.signum(pair.createRevision() - condition.number());
                case MOD_REVISION -> Long.signum(pair.modRevision() - condition.number());
                case LEASE -> Long.compare(pair.lease(), condition.number());
            };
        }

        TransactionReply run(Transaction transaction) {
            boolean succeeded = transaction.conditions().stream().allMatch(this::holds);
            List<KvReply> replies = new ArrayList<>();
            for (KvOperation operation : succeeded ? transaction.then() : transaction.otherwise()) {
                switch (operation) {
                    case Put put -> replies.add(put(put));
                    case DeleteRange delete -> {
                        List<KeyValue> gone = in(map, delete.keys());
                        write(gone.isEmpty());
                        gone.forEach(pair -> map.remove(pair.key()));
                        replies.add(new DeleteReply(now(), gone.size(), delete.previous() ? gone : List.of()));
                    }
                    case Range range -> replies.add(range(range));
                    case Transaction nested -> replies.add(run(nested));
                }
            }
            return new TransactionReply(now(), succeeded, replies);
        }

        private KvReply put(Put put) {
            KeyValue before = map.get(put.key());
            write(false);
            byte[] value = put.value() == null ? before.value() : put.value();
            long created = before == null ? now() : before.createRevision();
            long version = before == null ? 1 : before.version() + 1;
            long lease = put.keepsLease() ? before.lease() : put.lease();
            map.put(put.key(), new KeyValue(put.key(), value, created, now(), version, lease));
            return new PutReply(now(), put.previous() ? before : null);
        }

        private KvReply range(Range range) {
            List<KeyValue> all = in(range.revision() == 0 ? map : maps.get((int) range.revision()), range.keys());
            int count = all.size();
            if (range.form() == Range.Form.COUNT) {
                return new RangeReply(now(), List.of(), false, count);
            }
            all.removeIf(pair -> isOutside(
                    pair.modRevision(), range.filter().minMod(), range.filter().maxMod()));
            all.removeIf(pair -> isOutside(
                    pair.createRevision(),
                    range.filter().minCreate(),
                    range.filter().maxCreate()));
            int turned = range.order().descending() ? -1 : 1;
            all.sort((a, b) -> turned * sorted(range.order().target(), a, b)); // keeps the order of keys in ties
            List<KeyValue> returned = new ArrayList<>();
            for (KeyValue pair : all) {
                if (range.limit() == 0 || returned.size() < range.limit()) {
                    boolean bare = range.form() == Range.Form.KEYS;
                    byte[] value = bare ? new byte[0] : pair.value();
                    returned.add(new KeyValue(
                            pair.key(),
                            value,
                            pair.createRevision(),
                            pair.modRevision(),
                            pair.version(),
                            pair.lease()));
                }
            }
            return new RangeReply(now(), returned, returned.size() < all.size(), count);
        }

        private void write(boolean nothing) {
            if (!nothing && !wrote) {
                wrote = true;
                map = new TreeMap<>(unchanged);
            }
        }

        private long now() {
            return wrote ? start + 1 : start;
        }
    }

    private static int sorted(Range.Target target, KeyValue a, KeyValue b) {
        return switch (target) {
            case KEY -> Arrays.compareUnsigned(a.key(), b.key());
            case VALUE -> Arrays.compareUnsigned(a.value(), b.value());
            case VERSION -> Long.signum(a.version() - b.version());
            case CREATE_REVISION -> Long.signum(a.createRevision() - b.createRevision());
            case MOD_REVISION -> Long.signum(a.modRevision() - b.modRevision());
        };
    }

    private static boolean isOutside(long revision, long least, long most) {
        return revision < least || most != 0 && revision > most;
    }

    private static boolean related(Compare.Relation relation, int comparison) {
        return switch (relation) {
            case EQUAL -> comparison == 0;
            case NOT_EQUAL -> comparison != 0;
            case LESS -> comparison < 0;
            case GREATER -> comparison > 0;
        };
    }

    private static List<KeyValue> in(TreeMap<byte[], KeyValue> map, KeyRange keys) {
        List<KeyValue> pairs = new ArrayList<>();
        map.values().stream().filter(pair -> keys.contains(pair.key())).forEach(pairs::add);
        return pairs;
    }
}
