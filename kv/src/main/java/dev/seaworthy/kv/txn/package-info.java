/** Validates, plans and executes operations and transactions. Not part of the supported API. */
package dev.seaworthy.kv.txn;
