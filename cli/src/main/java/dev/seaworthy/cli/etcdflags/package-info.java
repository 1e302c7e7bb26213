/**
 * Translates etcd's flags and {@code ETCD_*} variables for {@code seaworthy node}.
 * {@link dev.seaworthy.cli.etcdflags.FlagTable} says which are translated, ignored or rejected, and
 * {@link dev.seaworthy.cli.etcdflags.EtcdFlags} holds those that are set. Nothing here opens a port or changes a file.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.etcdflags;

import org.jetbrains.annotations.ApiStatus;
