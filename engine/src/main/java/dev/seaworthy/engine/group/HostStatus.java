package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.Member;
import java.util.List;

/**
 * The state of a host at one moment. Its size does not depend on the number of groups, and its counts exclude the
 * catalog. Immutable.
 *
 * @param hosts the hosts of the cluster, as members of the catalog's group
 * @param reachable the node ids of the other hosts that were heard from within the minimum election timeout
 * @param catalogLeaderId the node that leads the catalog; 0 if unknown
 * @param groups how many replicas this host has
 * @param leaders how many of them lead
 * @param leaderless how many of them have not halted, but know no leader
 * @param quiet how many of them are quiet
 * @param halted how many of them have halted
 * @param degraded how many groups of the whole cluster have a replica on a host that was removed
 * @param refusedFrames how many frames of other hosts were malformed
 * @param opening how many of the replicas that the host found at its start have not been opened yet
 * @param recovering how many replicas may have lost acknowledged data, and do not vote until they have it again
 * @param disk {@code OK}, {@code STALLED} or {@code FULL}
 * @param usableBytes the free disk space beyond the store's reserve; {@link Long#MAX_VALUE} if unknown
 */
public record HostStatus(
        Member self,
        Configuration hosts,
        List<Long> reachable,
        long catalogLeaderId,
        int groups,
        int leaders,
        int leaderless,
        int quiet,
        int halted,
        int degraded,
        long refusedFrames,
        int opening,
        int recovering,
        DiskCondition disk,
        long usableBytes) {
    /** The status of a host whose replicas are open and whose disk works. */
    public HostStatus(
            Member self,
            Configuration hosts,
            List<Long> reachable,
            long catalogLeaderId,
            int groups,
            int leaders,
            int leaderless,
            int quiet,
            int halted,
            int degraded,
            long refusedFrames) {
        this(
                self,
                hosts,
                reachable,
                catalogLeaderId,
                groups,
                leaders,
                leaderless,
                quiet,
                halted,
                degraded,
                refusedFrames,
                0,
                0,
                DiskCondition.OK,
                Long.MAX_VALUE);
    }
}
