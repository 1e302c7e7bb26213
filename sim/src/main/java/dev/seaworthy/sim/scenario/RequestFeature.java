package dev.seaworthy.sim.scenario;

import org.jetbrains.annotations.ApiStatus;

/** A part of the grammar of requests that a run may add to the common ones. Each seed enables a random subset. */
@ApiStatus.Internal
public enum RequestFeature {
    /** Ranges between any two keys, also empty and inverted ones, prefixes of keys, and ranges without an end. */
    ANY_RANGES,
    /** Keys with the bytes 0x00 and 0xFF, which are the limits of ranges, and keys that are prefixes of others. */
    BINARY_KEYS,
    /** Deletions of ranges without an end, which also remove the keys of locks and elections. */
    OPEN_DELETIONS,
    /** Each bound on revisions by itself, and revisions far in the past and in the future. */
    ANY_REVISIONS,
    /** Empty values, equal values, kept values, and comparisons with values and leases that exist. */
    SHARED_VALUES,
    /** Transactions with more operations or comparisons in one list than the first releases allow. */
    LONG_LISTS,
    /** Many compactions, at the newest revision, which overtake watchers and members that lag. */
    FREQUENT_COMPACTIONS,
    /**
     * Watchers neither break their connections nor replace their watches, and so stay at a member that falls behind.
     */
    LONG_WATCHES,
    /** Clients of etcd double the pause before each retry, and retry only at current members. */
    BACKOFF,
    /** Clients of etcd also make their first attempt at a current member. */
    SYNCED_ENDPOINTS,
    /** Queries closely follow commands of the application, and a lease that is held gets several keys. */
    FOLLOW_UPS,
    /** Shortly before the heal, one client makes each rare kind of request as root, and one as its own user. */
    CANARIES
}
