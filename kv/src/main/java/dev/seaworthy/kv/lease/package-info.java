/** The leases of the store, and their part of a snapshot. Not part of the supported API. */
package dev.seaworthy.kv.lease;
