/**
 * The gRPC service of a host of many groups. It converts messages, and hands calls to the
 * {@link dev.seaworthy.server.group.GroupServerCore} on the host's thread, which makes the decisions.
 * {@code groups.proto} defines the statuses and trailers.
 *
 * <p>Start reading at {@link dev.seaworthy.service.group.GroupsService}.
 */
@ApiStatus.Internal
package dev.seaworthy.service.group;

import org.jetbrains.annotations.ApiStatus;
