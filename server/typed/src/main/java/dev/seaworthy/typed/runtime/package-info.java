/**
 * Executes the calls of a service. A {@link dev.seaworthy.typed.runtime.Caller} sends a request; a
 * {@link dev.seaworthy.typed.runtime.Dispatcher} runs it in a transaction, and is the same in memory and on disk.
 */
@ApiStatus.Internal
package dev.seaworthy.typed.runtime;

import org.jetbrains.annotations.ApiStatus;
