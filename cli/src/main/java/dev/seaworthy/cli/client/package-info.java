/**
 * Commands that talk to a running cluster: keys and values, transactions, watches, leases, locks, users, members,
 * leadership, status, backups and imports. They speak etcd's protocol through
 * {@link dev.seaworthy.service.remote.KvClient}, and find the cluster by
 * {@link dev.seaworthy.cli.common.ClientOptions}.
 */
@ApiStatus.Internal
package dev.seaworthy.cli.client;

import org.jetbrains.annotations.ApiStatus;
