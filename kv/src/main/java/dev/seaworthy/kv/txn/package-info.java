/** Validates, plans and executes operations and transactions. Not part of the supported API. */
@ApiStatus.Internal
package dev.seaworthy.kv.txn;

import org.jetbrains.annotations.ApiStatus;
