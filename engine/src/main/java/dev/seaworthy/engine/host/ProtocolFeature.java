package dev.seaworthy.engine.host;

import dev.seaworthy.engine.core.Capabilities;

/**
 * Features between replicas that a protocol level announces. A level includes all lower ones. Releases up to 0.4.0 have
 * level 0. Release 0.4.0 has the features of level 1 nevertheless, and announces them as bits.
 */
enum ProtocolFeature {
    /** See {@link FullDiskPolicy}. */
    FULL_DISK_NOTICES(1, Capabilities.FULL_DISK_NOTICES),
    /** See {@link SlowLeaderDetector} and {@link PreferredLeaderSearch}. */
    LATENCY_PROBES(1, Capabilities.LATENCY_PROBES),
    /** Ignores the {@link ExtensionMessage}s of newer releases. */
    NEW_MESSAGES(1, Capabilities.LATENCY_PROBES);

    /** The level of this release. */
    static final int CURRENT_LEVEL = 1;

    final int level;

    /** The bit by which servers and hosts announce it, as release 0.4.0 did. */
    final int capability;

    ProtocolFeature(int level, int capability) {
        this.level = level;
        this.capability = capability;
    }
}
