/**
 * The decisions that a host of many groups makes about its clients' calls. Like the rest of the server core, it has no
 * thread, clock, socket or protobuf; it runs on the thread of a {@link dev.seaworthy.engine.group.GroupHost}.
 *
 * <ul>
 *   <li>Every call ends with one {@link dev.seaworthy.server.group.GroupReply}, which is exact.
 *   <li>Calls are neither forwarded nor held for a leader. A refusal names the host to ask next.
 *   <li>A group is reported as missing only after a linearizable read of the catalog, so that answer is final.
 * </ul>
 *
 * <p>Start reading at {@link dev.seaworthy.server.group.GroupServerCore}.
 */
@ApiStatus.Internal
package dev.seaworthy.server.group;

import org.jetbrains.annotations.ApiStatus;
