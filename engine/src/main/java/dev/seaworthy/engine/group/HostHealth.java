package dev.seaworthy.engine.group;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.core.DiskCondition;
import java.util.List;
import java.util.SortedMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * A host's status with the further facts that its health checks need. Immutable. Not part of the supported API.
 *
 * @param opening how many of the replicas that the host found at its start, the catalog's too, have not been opened, or
 *     have not caught up yet; without those that have long had no leader
 * @param recovering how many replicas may have lost acknowledged data, and do not vote until they have it again
 * @param stalled how many other replicas apply none of the entries that their groups have committed
 * @param divergences by group, what the replicas of this host know about any host; only groups that have some
 * @param damaged the groups whose database on this host is damaged
 * @param recentlyDamaged how many replicas have a damaged database or snapshot, or have lately replaced such a snapshot
 * @param disk {@code OK}, {@code STALLED} or {@code FULL}
 * @param usableBytes the free disk space beyond the store's reserve; {@link Long#MAX_VALUE} if unknown
 * @param incarnation that of the catalog's replica, which grows whenever the whole disk has lost acknowledged data
 */
@ApiStatus.Internal
public record HostHealth(
        HostStatus status,
        int opening,
        int recovering,
        int stalled,
        SortedMap<Long, List<Divergence>> divergences,
        List<Long> damaged,
        int recentlyDamaged,
        DiskCondition disk,
        long usableBytes,
        long incarnation) {}
