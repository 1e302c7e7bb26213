/**
 * Commands that run nodes and manage their data: one member ({@link dev.seaworthy.cli.node.NodeCommand}), a whole
 * cluster on this machine ({@link dev.seaworthy.cli.node.ClusterCommand}), and the creation, recovery and inspection of
 * data.
 *
 * <p>{@link dev.seaworthy.cli.node.NodeConfigFile} is a node's configuration file with its environment;
 * {@link dev.seaworthy.cli.node.LocalCluster} starts nodes as processes, for tests and other commands, too.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.node;

import org.jetbrains.annotations.ApiStatus;
