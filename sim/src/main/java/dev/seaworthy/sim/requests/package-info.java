/**
 * Draws requests about keys from the grammar of the store. The clients of served runs, the property test of the store
 * and the comparison with etcd all use {@link dev.seaworthy.sim.requests.RequestGenerator}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.requests;

import org.jetbrains.annotations.ApiStatus;
