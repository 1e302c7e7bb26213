package dev.seaworthy.service.backup;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Path;

/**
 * The state with which a new cluster of servers starts: one in which leases are enabled. Release 0.1.0 refuses to start
 * with it, so the leader allows leases, users and a state machine without having heard from every member. Release 0.2.0
 * reads it like any snapshot. It has the {@code NewClusterMarker}, so the history is compacted by default. Thread-safe.
 */
public final class InitialState {
    private InitialState() {}

    /**
     * Creates the data directory of a founding member, with an empty store. All founding members must be created this
     * way.
     *
     * @param identity the member; its cluster id and disk id must never have been used
     * @param configuration all founding members
     * @throws dev.seaworthy.storage.StoreException if the directory exists or cannot be written
     */
    public static void format(Path data, StoreIdentity identity, Configuration configuration, LogStoreKind logStore) {
        CompositeStateMachine state = new CompositeStateMachine(members -> {});
        EntryId last = FoundingState.initial(state);
        new MemberData(identity, configuration, FoundingState.Start.after(last), state).writeTo(data, logStore);
    }

    /**
     * Whether a member's data is still as {@link #format} made it.
     *
     * @param last the last entry that the state includes
     */
    public static boolean isUnused(CompositeStateMachine state, EntryId last) {
        return last.index() == 1 && state.store().view().hasLeases();
    }
}
