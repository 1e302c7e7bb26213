/**
 * Multi-version storage: the current and past pairs, their changes and leases, and scans over them. Start with
 * {@code History}. Not part of the supported API.
 */
package dev.seaworthy.kv.mvcc;
