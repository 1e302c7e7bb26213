/**
 * Automatic compaction of the store's history. Start with {@link dev.seaworthy.server.compaction.AutoCompactor}.
 *
 * <p>The leader decides alone, and proposes the same command as a client would. Members of any release therefore apply
 * it alike, whatever their own settings are.
 */
@ApiStatus.Internal
package dev.seaworthy.server.compaction;

import org.jetbrains.annotations.ApiStatus;
