/**
 * Oracles that check whether each message and campaign follows the protocol, even if no safety property has been
 * violated yet. Start reading at {@code ProtocolConformanceOracles}.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.oracle.conformance;

import org.jetbrains.annotations.ApiStatus;
