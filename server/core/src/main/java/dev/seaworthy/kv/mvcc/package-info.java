/**
 * Multi-version storage: the current and past pairs, their changes and leases, and scans over them. Start with
 * {@code History}. Not part of the supported API.
 */
@ApiStatus.Internal
package dev.seaworthy.kv.mvcc;

import org.jetbrains.annotations.ApiStatus;
