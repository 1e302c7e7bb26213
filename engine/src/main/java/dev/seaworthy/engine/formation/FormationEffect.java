package dev.seaworthy.engine.formation;

import dev.seaworthy.engine.core.Member;
import java.util.List;

/** What {@link Formation} asks its host to do. */
public sealed interface FormationEffect {
    /** Replace the state on disk atomically and durably, then call {@link Formation#onPersisted}. */
    record Persist(FormationState state) implements FormationEffect {}

    /** Answer all queries with this from now on. Before the first of these effects, answer none. */
    record Publish(PeerReply.Forming reply) implements FormationEffect {}

    /** Query a peer, and pass the outcome to {@link Formation#onReply} with this round. */
    record Query(long nodeId, long round) implements FormationEffect {}

    /**
     * Log whom this node waits for.
     *
     * @param deadlocked whether all nodes have answered, none of them has data, and their promises conflict
     */
    record Report(List<Obstacle> obstacles, boolean deadlocked) implements FormationEffect {}

    /** The last effect: create the data of this member, and start it. */
    record Form(Member self, Promise promise) implements FormationEffect {}

    /**
     * The last effect: a peer or a caller runs in a cluster that did not begin with this disk, so this node must not
     * start.
     *
     * @param discardState whether to delete the state on disk, which is allowed only if it holds no promise
     */
    record Refuse(long nodeId, long clusterId, boolean discardState) implements FormationEffect {}
}
