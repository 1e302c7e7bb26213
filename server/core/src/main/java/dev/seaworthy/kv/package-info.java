/**
 * The replicated key-value store, a state machine with etcd's data model: a map from byte strings to byte strings, in
 * unsigned order of keys, with every past state that has not been compacted.
 *
 * <p>The whole store has one revision. It is 1 for an empty store, and every command that changes something increases
 * it by one, regardless of how many keys it changes. Each key carries the revision that created it, the revision that
 * last changed it, and its version, which is the number of changes since it was created. Deleting a key discards all
 * three. A {@link dev.seaworthy.kv.Range} can read any revision since the last {@link dev.seaworthy.kv.Compact
 * compaction}. A {@link dev.seaworthy.kv.Transaction} evaluates conditions and then executes one of two lists of
 * operations in one revision.
 *
 * <p>No client input causes an exception: invalid bytes and commands that exceed {@link dev.seaworthy.kv.KvLimits} are
 * answered with {@link dev.seaworthy.kv.KvReply.Reason#MALFORMED}. Repeated commands are applied again; wrap the state
 * machine in a {@link dev.seaworthy.engine.session.SessionedStateMachine} to apply each command once.
 *
 * <p>The state consists of two persistent B-trees with subtree counts: the current pairs, and a sparse index of the
 * past pairs ({@code PastVersions}). A {@link dev.seaworthy.kv.mvcc.StoreView} captures the state in constant time by
 * keeping references to them. Other threads can write it to a snapshot, or answer queries from it, while commands
 * continue to be applied. Replaced pairs stay in memory until they are compacted and all views that include them have
 * been released.
 *
 * <p>The changes since the compaction are also kept as a queue in order of revisions, with running sums of digests and
 * sizes. A compaction therefore takes effect in logarithmic time, and its pairs are released in the background.
 * Watchers read their events from the queue or from the trees; see {@link dev.seaworthy.kv.watch}. A command that
 * removes many keys is {@linkplain dev.seaworthy.engine.host.IncrementalWork prepared in steps} and becomes visible at
 * once.
 *
 * <p>Keys can be attached to leases. When a lease ends, its keys are removed in one revision. Leases end by commands
 * and by the time of the log, never by a clock, so all replicas agree; see {@link dev.seaworthy.kv.LeaseCommand}.
 *
 * <p>Once {@linkplain dev.seaworthy.kv.AuthCommand authentication is enabled}, requests have to say which user sends
 * them. What users may do is part of the state, so a permission counts from one entry of the log to another, on every
 * replica; see {@link dev.seaworthy.kv.AuthState}.
 *
 * <p>The simulator's package {@code dev.seaworthy.sim.reference} has a second, simplest possible implementation of the
 * same store. The simulator and its property tests compare the two.
 *
 * <p>Limitations: all state is in memory.
 *
 * <p>Start reading at {@link dev.seaworthy.kv.store.KvStateMachine}. {@link dev.seaworthy.kv.codec.KvCodec} describes
 * the binary format.
 */
@ApiStatus.Internal
package dev.seaworthy.kv;

import org.jetbrains.annotations.ApiStatus;
