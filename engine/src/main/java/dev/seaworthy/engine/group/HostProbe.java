package dev.seaworthy.engine.group;

import org.jetbrains.annotations.ApiStatus;

/** Rare situations of a host, which a simulation should reach. Not part of the supported API. */
@ApiStatus.Internal
public enum HostProbe {
    LEADER_GOES_QUIET,
    QUIET_LEADER_LOSES_QUORUM,
    RESIGNATION_RECEIVED,
    PEER_RESTARTED,
    PEER_FORGOTTEN,
    BUNDLE_OUT_OF_ORDER,
    SUSPICION_POSTPONED_AFTER_PAUSE,
    OPENING_POSTPONED,
    CATALOG_BEHIND_DISK,
    CATALOG_REQUEST_TIMED_OUT,
    MOVE_FINISHED,
    LEADER_BALANCED,
    CHUNK_THROTTLED,
    SLOW_GROUP_POSTPONED,
    REQUEST_OVER_FAIR_SHARE,
    /** A host whose disk was rolled back takes a boot above those of its earlier processes. */
    BOOT_RAISED
}
