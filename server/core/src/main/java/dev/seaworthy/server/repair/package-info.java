/**
 * The procedures that back up, restore and recover groups. They block, use files only through their {@code Path}, and
 * reach hosts through a {@link dev.seaworthy.server.repair.HostConnection}, so commands, programs and simulations run
 * the same code. One that refuses throws a {@code StoreException}, and has changed nothing.
 *
 * <p>A repair yields at least the newest intact copy, and deletes nothing before its replacement is durable and
 * verified. Start reading at {@link dev.seaworthy.server.repair.GroupRecover}. Internal: not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.server.repair;

import org.jetbrains.annotations.ApiStatus;
