package dev.seaworthy.storage;

import dev.seaworthy.engine.core.Member;

/**
 * The member that owns a data directory. It is written when the directory is initialized, and compared with the
 * configuration of every node that opens it. The file is human-readable text.
 *
 * @param clusterId the cluster; a number that the operator chooses, the same for all members
 * @param member the node and its disk; every directory that is ever initialized for the node needs a new disk id
 */
public record StoreIdentity(long clusterId, Member member) {
    /** The format of a data directory whose log has one record per entry in LevelDB, as releases before 0.3.0 made. */
    public static final int FORMAT = 1;
}
