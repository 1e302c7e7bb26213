/**
 * How a {@link dev.seaworthy.storage.DurableLogStore} writes its batches and marks, and how opening it finds out what
 * was lost. Start with {@code LogWriter} and {@code LogScan}. Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.storage.log;

import org.jetbrains.annotations.ApiStatus;
