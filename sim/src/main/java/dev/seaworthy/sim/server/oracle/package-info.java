/**
 * What must hold for the calls of a served run, judged from the committed log and from what clients send and get.
 *
 * <ul>
 *   <li>{@code CallOutcome}: every call ends exactly once and by its deadline, and no job of the server throws.
 *   <li>{@code ExactlyOnce}: every command in the log was requested; none appears more often than it was requested, and
 *       none after its call was rejected. The same holds for a client's operation with all its retries.
 *   <li>{@code AsSpecified}, {@code Linearizability}: every response is that of the store's specification at a position
 *       of the log that lies between the call's arrival and its outcome.
 *   <li>{@code ReadYourWrites}: a serializable read reflects the writes that its member has acknowledged, and
 *       everything that was committed before that member started.
 *   <li>{@code Authorization}: a call runs as the user who sent it and needs that user's permissions, at whichever
 *       member; valid credentials are not rejected.
 *   <li>{@code KeepAlive}: a positive answer is backed by a renewal that was committed after the call arrived. It does
 *       not wait for its member to apply the entry.
 *   <li>{@code HeldLease}: no leader expires leases on standby.
 *   <li>{@code LockQueue}: the holder of a lock is the head of its queue, and no entry outlives its call. A holder
 *       keeps its entry, and a waiter is woken when its turn has come.
 *   <li>{@code Quota}: a full store takes no more data, and one with space does not reject it.
 *   <li>{@code MemberRequests}: lists and changes of members agree with the committed configurations and records.
 *       Members record their names, and learners that are to vote are promoted. Exactly the removed members stop.
 *   <li>{@code Admission}: a member holds no more calls than its limits allow, and counts none that has ended. A
 *       starting member reports overload only if a queue is full.
 *   <li>{@code LeaderLoss}: without a leader, calls that require one end in time, and others wait for the election.
 *   <li>{@code FailureCause}: the cause of a failure is true, and etcd's clients recover from it.
 *   <li>{@code Availability}: while a majority serves, no call times out or fails for a transient cause. Each unknown
 *       outcome has a reason.
 *   <li>{@code SnapshotDemand}: a member takes a snapshot when authentication is switched.
 *   <li>{@code ClientConduct}: the client core takes a renewal from a silent member to another in time, and ends its
 *       leases and watches when another cluster answers.
 *   <li>{@code Events}: a subscriber gets exactly the published events, and fails only if they are no longer retained.
 *   <li>{@code Leadership}: leadership callbacks alternate, and a term is gained once, by a leader that has caught up.
 *   <li>{@code Timers}: a timer fires once, in order, never early, and soon while a majority serves.
 *   <li>{@code Versions}: a cluster upgrades once all members can, and rejects exactly the commands above its version.
 *   <li>{@code Backup}: a backup of the final state is summarized, restored and converted without a change.
 *   <li>{@code Idle}: a member holds memory only for calls that need it, and none at rest.
 *   <li>{@code Proposal}: a leader enforces the quota, and uses no feature that a member lacks.
 *   <li>{@code Shutdown}: a server that shuts down admits no stream, lock or forwarded write.
 * </ul>
 *
 * <p>A member decides some things from its own state, which may be old. Such a decision is accepted if it is right in
 * any state from the one that the member had when the call arrived. Start reading at
 * {@link dev.seaworthy.sim.server.oracle.ServerOracles}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.server.oracle;

import org.jetbrains.annotations.ApiStatus;
