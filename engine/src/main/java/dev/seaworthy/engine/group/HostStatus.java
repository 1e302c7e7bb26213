package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Configuration;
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
        long refusedFrames) {}
