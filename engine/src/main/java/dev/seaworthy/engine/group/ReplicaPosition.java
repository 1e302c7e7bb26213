package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import java.util.Comparator;
import org.jetbrains.annotations.ApiStatus;

/**
 * How recent a replica is. Not part of the supported API.
 *
 * @param last the last durable entry of its log, which may not be committed
 * @param recovering whether it may have lost entries, and does not vote
 * @param configuration the newest one in its log
 */
@ApiStatus.Internal
public record ReplicaPosition(Member member, EntryId last, boolean recovering, Configuration configuration) {
    /** §5.4.1: from the least to the most recent log. Of equal ones, one that has lost nothing comes last. */
    public static final Comparator<ReplicaPosition> BY_RECENCY = Comparator.<ReplicaPosition>comparingLong(
                    it -> it.last().term())
            .thenComparingLong(it -> it.last().index())
            .thenComparing(it -> !it.recovering());
}
