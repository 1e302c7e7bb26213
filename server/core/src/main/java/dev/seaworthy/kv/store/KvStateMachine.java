package dev.seaworthy.kv.store;

import dev.seaworthy.engine.core.Digest;
import dev.seaworthy.engine.host.IncrementalWork;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.engine.session.Digested;
import dev.seaworthy.engine.session.SnapshotInput;
import dev.seaworthy.engine.session.SnapshotOutput;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.AuthCodec;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.KvQuery;
import dev.seaworthy.kv.KvReply;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Transaction;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.History;
import dev.seaworthy.kv.mvcc.HistoryCodec;
import dev.seaworthy.kv.mvcc.LeaseCodec;
import dev.seaworthy.kv.mvcc.StoreLimits;
import dev.seaworthy.kv.mvcc.StoreView;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * The replicated key-value store. Commands are encoded {@link KvCommand}s, queries encoded {@link KvQuery}s, and
 * results encoded {@link KvReply}s; see {@link KvCodec}. Invalid bytes get a reply instead of an exception, which would
 * halt the replica.
 *
 * <p>A snapshot consists of the following, in this order and big-endian: version 2 as a byte; {@link #lastApplied}, the
 * store's revision and the compacted revision as 64 bits each; the number of keys as 32 bits; the current pairs in
 * ascending unsigned order of keys; the number of past pairs as 32 bits; and the past pairs in ascending order of key
 * and end. A pair is its key and its value, each preceded by its size as 32 bits, and createRevision, modRevision and
 * version as 64 bits each. A past pair is followed by its end as 64 bits.
 *
 * <p>Once leases are {@linkplain LeaseCommand.Enable enabled}, the version is 3. The number of leases follows as 32
 * bits, and the leases in the order in which they expire, each with its id, time to live in seconds and deadline as 64
 * bits. The version of a pair that has a lease is negative, and followed by the lease as 64 bits.
 *
 * <p>Once there was a user or a role, the version is 4, or 5 with leases. At the end come the size of the
 * {@link AuthState} as 32 bits, and then itself, as {@link AuthCodec} describes.
 *
 * <p>Once large transactions are {@linkplain KvCodec#encodeEnableLargeTransactions enabled}, all of this is preceded by
 * the byte 6, so that a release that would skip them refuses the snapshot.
 *
 * <p>Like every state machine, called only on the replica's thread.
 */
public final class KvStateMachine implements StateMachine, IncrementalWork, Digested {
    /** The byte that precedes the version of a snapshot once large transactions are enabled. */
    public static final byte LARGE_TRANSACTIONS_PREFIX = 6;

    private static final byte VERSION = 2;
    private static final byte VERSION_WITH_LEASES = 3;
    private static final byte VERSION_WITH_USERS = 4;
    private static final byte VERSION_WITH_BOTH = 5;

    private KvStore store;
    private boolean hasLargeTransactions;
    private long lastApplied;

    /** The reply to the command that is being prepared; null if there is none. */
    private KvReply preparedReply;

    /** Creates an empty store at revision 1. */
    public KvStateMachine() {
        this(StoreLimits.DEFAULT);
    }

    /** Creates an empty store with other limits than a node's, for tests and the simulator. */
    public KvStateMachine(StoreLimits limits) {
        this(new KvStore(new History(limits)));
    }

    KvStateMachine(KvStore store) {
        this.store = store;
    }

    @Override
    public boolean prepare(long index, long timeNanos, byte[] command) {
        assert index > lastApplied : "applied " + index + " after " + lastApplied;
        if (preparedReply == null) {
            preparedReply = store.isScanning() ? store.scan() : begin(timeNanos, command);
        }
        return preparedReply != null && store.step();
    }

    @Override
    public byte[] apply(long index, long timeNanos, byte[] command) {
        boolean incremental = preparedReply != null || store.isScanning();
        boolean complete = false;
        while (!complete) {
            complete = prepare(index, timeNanos, command);
        }
        // A caller that does not prepare commands does not clean up either.
        while (!incremental && store.needsSweep()) {
            store.sweep();
        }
        store.publish();
        lastApplied = index;
        hasLargeTransactions |= KvCodec.enablesLargeTransactions(command);
        KvReply reply = preparedReply;
        preparedReply = null;
        return KvCodec.encode(reply);
    }

    private KvReply begin(long timeNanos, byte[] command) {
        if (KvCodec.enablesLargeTransactions(command)) {
            return new KvReply.TransactionReply(revision(), true, List.of());
        }
        KvCommand decoded;
        try {
            decoded = KvCodec.decodeCommand(command);
        } catch (IllegalArgumentException e) {
            return store.malformed();
        }
        if (!hasLargeTransactions && isLargeTransaction(decoded)) {
            // The reply of earlier releases, which may be members or may have applied this log.
            return store.malformed();
        }
        return store.begin(decoded, timeNanos);
    }

    @Override
    public boolean needsCleanup() {
        return store.needsSweep();
    }

    /** Releases some of the pairs that a compaction has discarded. */
    @Override
    public void cleanUp() {
        store.sweep();
        if (preparedReply == null) {
            store.publish();
        }
    }

    private static boolean isLargeTransaction(KvCommand command) {
        KvCommand unsigned = command instanceof UserCommand signed ? signed.command() : command;
        return unsigned instanceof Transaction transaction && transaction.isLarge();
    }

    /** Whether large transactions are {@linkplain KvCodec#encodeEnableLargeTransactions enabled}. */
    public boolean hasLargeTransactions() {
        return hasLargeTransactions;
    }

    @Override
    public byte[] query(byte[] query) {
        KvQuery decoded;
        try {
            decoded = KvCodec.decodeQuery(query);
        } catch (IllegalArgumentException e) {
            return KvCodec.encode(store.malformed());
        }
        return KvCodec.encode(store.query(decoded));
    }

    /** Takes constant time. */
    @Override
    public SnapshotView snapshot() {
        return new View(lastApplied, store.view(), hasLargeTransactions);
    }

    private record View(long lastApplied, StoreView store, boolean largeTransactions) implements SnapshotView {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            SnapshotOutput buffered = SnapshotOutput.over(out);
            if (largeTransactions) {
                buffered.write(LARGE_TRANSACTIONS_PREFIX);
            }
            boolean leases = store.hasLeases();
            boolean users = store.auth().hasEverChanged();
            buffered.write(
                    users ? leases ? VERSION_WITH_BOTH : VERSION_WITH_USERS : leases ? VERSION_WITH_LEASES : VERSION);
            buffered.writeLong(lastApplied);
            HistoryCodec.write(buffered, store);
            if (leases) {
                LeaseCodec.write(buffered, store.leaseState());
            }
            if (users) {
                byte[] auth = AuthCodec.encode(store.auth());
                buffered.writeInt(auth.length);
                buffered.write(auth);
            }
            buffered.flush();
        }
    }

    @Override
    public void restore(InputStream stream) throws IOException {
        SnapshotInput in = SnapshotInput.buffered(stream);
        int first = in.version(VERSION, LARGE_TRANSACTIONS_PREFIX);
        boolean largeTransactions = first == LARGE_TRANSACTIONS_PREFIX;
        int version = largeTransactions ? in.version(VERSION, VERSION_WITH_BOTH) : first;
        boolean leases = version == VERSION_WITH_LEASES || version == VERSION_WITH_BOTH;
        boolean users = version >= VERSION_WITH_USERS;
        long index = in.number("lastApplied", 0, Long.MAX_VALUE);
        KvStore restored = KvStore.read(in, leases, users, view().limits());
        in.end();
        store = restored;
        preparedReply = null;
        hasLargeTransactions = largeTransactions;
        lastApplied = index;
    }

    @Override
    public long lastApplied() {
        return lastApplied;
    }

    /** True: commands are kept, and neither they nor answers are ever changed. */
    @Override
    public boolean sharesArrays() {
        return true;
    }

    @Override
    public boolean restoresInBackground() {
        return true;
    }

    @Override
    public StateDigest digest() {
        Digest digest = store.addTo(new Digest().add(lastApplied));
        return StateDigest.of(hasLargeTransactions ? digest.add((long) LARGE_TRANSACTIONS_PREFIX) : digest);
    }

    /**
     * Frees the memory of all pairs, before a snapshot replaces them. Until {@link #restore}, only {@link #view} and
     * {@link #digest} may be called, and the view {@linkplain StoreView#hasPairs has no pairs}.
     */
    public void unloadPairs() {
        store = new KvStore(null, view().withoutPairs());
        preparedReply = null;
    }

    /** The current state, for reads by other threads. Takes constant time. */
    public StoreView view() {
        return store.view();
    }

    /** The store's revision; 1 if nothing was ever written. */
    public long revision() {
        return view().revision();
    }

    /** Reads below this revision are refused; 0 if nothing was ever compacted. */
    public long compactedRevision() {
        return view().compacted();
    }

    /** Number of keys present. */
    public int size() {
        return view().size();
    }

    /** Number of past pairs, kept only for reads at earlier revisions. */
    public int pastSize() {
        return view().pastSize();
    }
}
