package dev.seaworthy.server.recovery;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.server.access.AccessRules;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster on standby follows another one, which alone decides when leases end: they are not renewed here. Standby is
 * marked by a reserved lease. The state is therefore known to every member, survives restarts, and has no revision.
 * Revoking that lease ends the standby.
 */
public final class Standby {
    /** The id of that lease. */
    public static final long LEASE = Lease.STANDBY;

    private Standby() {}

    /**
     * Puts the state of a cluster that is yet to begin on standby.
     *
     * @param last the last entry that the state is taken to include
     * @return what it is from now on
     */
    public static EntryId begin(CompositeStateMachine state, EntryId last) {
        return apply(
                state, last, List.of(new LeaseCommand.Enable(), new LeaseCommand.Grant(LEASE, Lease.TTL_SECONDS_MAX)));
    }

    /** Ends the standby of such a state, if it is on, as in a backup made meanwhile. All leases begin anew. */
    public static EntryId end(CompositeStateMachine state, EntryId last) {
        StoreView store = state.store().view();
        if (store.lease(LEASE) == null) {
            return last;
        }
        List<LeaseCommand> commands = new ArrayList<>();
        store.leases().forEach(lease -> commands.add(new LeaseCommand.Renew(List.of(lease.id()))));
        commands.add(new LeaseCommand.Revoke(LEASE));
        return apply(state, last, commands);
    }

    private static EntryId apply(CompositeStateMachine state, EntryId last, List<LeaseCommand> commands) {
        long index = last.index();
        Identity root = AccessRules.root(state.store().view().auth());
        for (LeaseCommand command : commands) {
            var _ = state.apply(
                    ++index,
                    state.timeNanos(),
                    KvCodec.encode(root == null ? command : new UserCommand(root, command)));
        }
        return new EntryId(last.term(), index);
    }
}
