/**
 * The reference model of the key-value store: a second implementation of the same commands and replies, as simple as
 * possible. The simulator's oracles and the store's property tests compare
 * {@link dev.seaworthy.kv.store.KvStateMachine} with it.
 *
 * <p>The model uses only the public records of {@code dev.seaworthy.kv}, so a defect in the store's internals cannot
 * affect both sides of a comparison. It is not for production: it keeps every revision as a complete map.
 *
 * <p>Start reading at {@link dev.seaworthy.sim.reference.KvReference}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.reference;

import org.jetbrains.annotations.ApiStatus;
