package dev.seaworthy.kv.store;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.session.SnapshotInput;
import dev.seaworthy.kv.AuthCodec;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.Compact;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvOperation;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.KvReply.AuthReply;
import dev.seaworthy.kv.KvReply.CompactReply;
import dev.seaworthy.kv.KvReply.LeaseReply;
import dev.seaworthy.kv.KvReply.Reason;
import dev.seaworthy.kv.KvReply.Refusal;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.UserQuery;
import dev.seaworthy.kv.mvcc.Execution;
import dev.seaworthy.kv.mvcc.History;
import dev.seaworthy.kv.mvcc.HistoryCodec;
import dev.seaworthy.kv.mvcc.LeaseCodec;
import dev.seaworthy.kv.mvcc.LeaseTable;
import dev.seaworthy.kv.mvcc.PermissionChecker;
import dev.seaworthy.kv.mvcc.ScanBudget;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.mvcc.StoredPair;
import dev.seaworthy.kv.mvcc.WrittenKeys;
import dev.seaworthy.kv.tree.CountedTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Executes commands and queries on the {@link History}. Shares byte arrays with its callers, who must not change them.
 */
final class KvStore {
    private final History history;

    /** The state that readers see. The history is ahead of it from {@link #begin} to {@link #publish}. */
    private StoreView view;

    /** The command that has no reply yet; null if there is none. */
    private Execution scanning;

    KvStore(History history) {
        this(history, history.view());
    }

    /** @param history null if the store has unloaded its pairs, and only provides its view */
    KvStore(History history, StoreView view) {
        this.history = history;
        this.view = view;
    }

    /**
     * Begins a command at this cluster time, if its sender has permission. The caller then calls {@link #step} until it
     * returns true, and {@link #publish}.
     *
     * @return null if the command examines many pairs; {@link #scan} then comes first
     */
    KvReply begin(KvCommand command, long nowNanos) {
        boolean users = command instanceof UserCommand;
        KvCommand meant = users ? ((UserCommand) command).command() : command;
        if (history.auth().enabled() && !isOfMembers(command)) {
            Identity by = users ? ((UserCommand) command).by() : null;
            Reason objection = PermissionChecker.rejectionReason(view(), by, meant);
            if (objection != null) {
                return refusal(objection);
            }
        }
        return execute(meant, nowNanos);
    }

    /** Does a bounded part of the command that was begun. Returns whether it is complete. */
    boolean step() {
        history.recordBatch();
        return history.isRecorded();
    }

    /** Makes the completed command visible. */
    void publish() {
        view = history.view();
    }

    /** Whether compacted pairs are still in memory. */
    boolean needsSweep() {
        return !history.isSwept();
    }

    /** Releases a bounded number of compacted pairs. The published view holds them until the next one replaces it. */
    void sweep() {
        history.sweepBatch();
    }

    /** Whether members propose this command by themselves, for all users. */
    private static boolean isOfMembers(KvCommand command) {
        return command instanceof LeaseCommand.Enable
                || command instanceof LeaseCommand.Renew
                || command instanceof LeaseCommand.Expire;
    }

    private KvReply execute(KvCommand command, long nowNanos) {
        if (!history.leases().enabled() && LeaseCommand.isMentionedIn(command)) {
            // As every earlier release answers, some of which may still be members.
            return malformed();
        }
        if (command instanceof LeaseCommand lease) {
            return execute(lease, nowNanos);
        }
        if (command instanceof AuthCommand auth) {
            return execute(auth);
        }
        if (command instanceof Compact compact) {
            return compact(compact.revision());
        }
        if (command instanceof Transaction transaction && WrittenKeys.repeatIn(transaction)) {
            return refusal(Reason.DUPLICATE_KEY);
        }
        scanning = new Execution(view());
        scanning.begin((KvOperation) command);
        return scan();
    }

    boolean isScanning() {
        return scanning != null;
    }

    /**
     * Examines a bounded number of pairs for the command that was begun. Returns its reply; null if there is none yet.
     */
    KvReply scan() {
        KvReply reply = scanning.step(new ScanBudget(history.limits().scanPairsPerStep()));
        if (reply != null) {
            if (scanning.hasChanges()) {
                history.advance(scanning.live(), scanning.changes());
            }
            scanning = null;
        }
        return reply;
    }

    private KvReply execute(AuthCommand command) {
        Reason objection = history.auth().rejectionReason(command);
        if (objection != null) {
            return refusal(objection);
        }
        history.setAuth(history.auth().apply(command));
        return new AuthReply(history.revision(), history.auth().revision());
    }

    private KvReply execute(LeaseCommand command, long nowNanos) {
        LeaseTable leases = history.leases();
        List<Long> ttls = new ArrayList<>();
        switch (command) {
            case LeaseCommand.Grant grant -> {
                if (leases.get(grant.id()) != null) {
                    return refusal(Reason.LEASE_EXISTS);
                }
                history.setLeases(leases.with(Lease.renewed(grant.id(), grant.ttlSeconds(), nowNanos)));
                ttls.add(grant.ttlSeconds());
            }
            case LeaseCommand.Revoke revoke -> {
                if (leases.get(revoke.id()) == null) {
                    return refusal(Reason.LEASE_NOT_FOUND);
                }
                endLease(leases.get(revoke.id()));
            }
            case LeaseCommand.Renew renew -> {
                for (long id : renew.ids()) {
                    Lease lease = leases.get(id);
                    leases = lease == null ? leases : leases.with(Lease.renewed(id, lease.ttlSeconds(), nowNanos));
                    ttls.add(lease == null ? 0 : lease.ttlSeconds());
                }
                history.setLeases(leases);
            }
            case LeaseCommand.Expire _ -> expire(nowNanos, ttls);
            case LeaseCommand.Enable _ -> history.setLeases(leases.enable());
        }
        return new LeaseReply(history.revision(), ttls);
    }

    private void expire(long nowNanos, List<Long> ttls) {
        for (int i = 0; i < history.limits().expiriesMax(); i++) {
            Lease next = history.leases().next();
            if (next == null || next.deadlineNanos() > nowNanos) {
                return;
            }
            endLease(next);
            ttls.add(next.ttlSeconds());
        }
    }

    /** Ends a lease. Its keys disappear in one revision. */
    private void endLease(Lease lease) {
        CountedTree.Slice<StoredPair> pairs = history.leases().pairsOf(lease.id());
        if (pairs.size() > 0) {
            history.advanceByRemoving(pairs.iterator());
        }
        history.setLeases(history.leases().without(lease));
    }

    KvReply query(KvQuery query) {
        return query instanceof UserQuery ? view.query(query) : view.answer(null, query);
    }

    KvReply malformed() {
        return refusal(Reason.MALFORMED);
    }

    private KvReply compact(long revision) {
        if (revision > history.revision()) {
            return refusal(Reason.FUTURE_REVISION);
        }
        if (revision <= history.compacted()) {
            return refusal(Reason.COMPACTED);
        }
        history.compact(revision);
        return new CompactReply(history.revision());
    }

    private Refusal refusal(Reason reason) {
        return view().refusal(reason);
    }

    Digest addTo(Digest larger) {
        return view.auth().addTo(view.leaseState().addTo(view.versions().addTo(larger)));
    }

    /** Returns the current state of the store. */
    StoreView view() {
        return view;
    }

    /**
     * Reads what {@link HistoryCodec} wrote, {@link LeaseCodec} if {@code leases}, and {@link AuthCodec} if
     * {@code users}.
     *
     * @throws IllegalArgumentException if the bytes are not the canonical form of a store
     */
    static KvStore read(SnapshotInput in, boolean leases, boolean users, StoreLimits limits) throws IOException {
        History history = HistoryCodec.read(in, leases, limits);
        if (leases) {
            history.setLeases(LeaseCodec.read(in, history.view().live()));
        }
        if (users) {
            history.setAuth(AuthCodec.decode(in.bytes("users and roles", Integer.MAX_VALUE)));
        }
        return new KvStore(history);
    }
}
