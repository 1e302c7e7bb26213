/**
 * The key-value store together with its members' names and addresses and, if the cluster runs one, a user's state
 * machine ({@code Application}). The names and addresses are replicated like the keys, so that joining nodes, restarted
 * nodes and clients can find them.
 *
 * <p>The configuration, which has its own entries in the log, determines who is a member. The records only add names
 * and addresses: a node with a record that is not in the configuration is not a member. The records are not keys:
 * changing them does not increase the store's revision, and no range returns them.
 *
 * <p>Node ids are assigned here and never reused, even after the node has been removed.
 *
 * <p>Start reading at {@link dev.seaworthy.kv.members.CompositeStateMachine}.
 */
@ApiStatus.Internal
package dev.seaworthy.kv.members;

import org.jetbrains.annotations.ApiStatus;
