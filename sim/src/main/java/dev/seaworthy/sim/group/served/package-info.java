/**
 * The clients of a multi-group run, and the hosts' side of their calls. Clients run the real
 * {@link dev.seaworthy.retry.ClientCore} and {@link dev.seaworthy.retry.GroupTable}, and each process runs the real
 * {@link dev.seaworthy.server.group.GroupServerCore}. This package stands for the adapters between them: threads,
 * connections and status codes.
 *
 * <p>A call passes through {@code SimGroupClient}, {@code GroupLoop}, {@code ClientNetwork} and {@code ClientPort}. The
 * package sees the rest of the run only as a {@link dev.seaworthy.sim.group.served.ServedHosts}. Nothing in it is
 * thread safe. It checks the property Reply, with {@code CatalogHistory} as the truth about the catalog.
 */
@ApiStatus.Internal
package dev.seaworthy.sim.group.served;

import org.jetbrains.annotations.ApiStatus;
