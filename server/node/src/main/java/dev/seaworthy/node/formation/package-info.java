/**
 * Runs {@link dev.seaworthy.engine.formation.Formation} with a real directory, port and clock. It makes no decisions.
 * Start reading at {@link dev.seaworthy.node.formation.ClusterFormation}.
 * {@link dev.seaworthy.node.formation.ClusterJoin} is the first start of a node that was added to a running cluster.
 */
@ApiStatus.Internal
package dev.seaworthy.node.formation;

import org.jetbrains.annotations.ApiStatus;
