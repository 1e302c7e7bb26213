package dev.seaworthy.sim.server;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.session.StateDigest;
import dev.seaworthy.kv.Identity;
import dev.seaworthy.kv.Lease;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.UserCommand;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.MemberCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.server.access.AccessRules;
import dev.seaworthy.sim.scenario.ApplicationSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Lets the oracles of a restored or recovered cluster begin where the old one has ended. It derives the state from the
 * commands that the old oracles have seen, and so is independent of backups and disks. Not thread safe.
 */
public final class InheritedLog {
    private final Environment world;
    private final FounderData data;
    private final ServedState expected;
    private final List<LogEntry> entries = new ArrayList<>();
    private long timeNanos;
    private long databaseIndex;

    public InheritedLog(Environment world, FounderData data) {
        this.world = world;
        this.data = data;
        expected = new ServedState(world, ApplicationSpec.NEWEST_VERSION, null, /* reports= */ true);
    }

    /** Adds the next entry of the old cluster, whose members and their records no longer count. */
    public void add(LogEntry entry, boolean isMalformed) {
        boolean isCommand = entry.kind() == EntryKind.COMMAND;
        timeNanos = isCommand ? entry.timeNanos() : timeNanos;
        if (isCommand && !isMalformed && !MemberCodec.isMeant(entry.payload())) {
            execute(entry.payload());
        } else {
            long index = append(EntryKind.NOOP, new byte[0]).index();
            if (isCommand && !MemberCodec.isMeant(entry.payload())) {
                // Even a malformed command is the last one that the store has applied.
                expected.machine.apply(index, timeNanos, entry.payload());
            }
        }
    }

    private LogEntry append(EntryKind kind, byte[] payload) {
        LogEntry entry = new LogEntry(entries.size() + 1, data.last().term(), kind, timeNanos, payload);
        entries.add(entry);
        return entry;
    }

    private void execute(byte[] command) {
        LogEntry entry = append(EntryKind.COMMAND, command);
        byte[] result;
        if (world.databases() != null && CompositeStateMachine.APPLICATION.matches(command)) {
            databaseIndex = entry.index();
            result = world.databases().execute(entry);
        } else {
            result = expected.machine.apply(entry.index(), timeNanos, command);
        }
        world.oracles().inherited(entry, result, store());
    }

    private StoreView store() {
        return expected.machine.store().view();
    }

    /**
     * Adds what the procedure must change, and compares its result. Returns the log of the new cluster.
     *
     * @param revision where the store must continue; 0 if it keeps its revisions
     */
    public List<LogEntry> finish(long revision) {
        world.oracles().founded(entries.size(), timeNanos, 0, store());
        if (data.isRestored() && store().lease(Lease.STANDBY) != null) {
            store().leases().forEach(lease -> executeAsRoot(new LeaseCommand.Renew(List.of(lease.id()))));
            executeAsRoot(new LeaseCommand.Revoke(Lease.STANDBY));
        } else if (data.isRestored() && !store().hasLeases()) {
            executeAsRoot(new LeaseCommand.Enable());
        }
        while (entries.size() < data.last().index()) {
            var _ = append(EntryKind.NOOP, new byte[0]);
        }
        if (revision > 0) {
            long bump = revision - store().revision();
            expected.machine.replaceStore(StoreBuilder.withBumpedRevision(store(), bump));
            world.oracles().founded(entries.size(), timeNanos, bump, store());
        }
        compare("revision", it -> it.store().revision());
        compare("leases", it -> it.store().view().leases());
        compare("member records", CompositeStateMachine::directory);
        return entries;
    }

    private void executeAsRoot(LeaseCommand command) {
        Identity root = AccessRules.root(store().auth());
        execute(KvCodec.encode(root == null ? command : new UserCommand(root, command)));
    }

    private void compare(String part, Function<CompositeStateMachine, Object> of) {
        if (!of.apply(data.state()).equals(of.apply(expected.machine))) {
            world.report(
                    "Disaster",
                    "WRONG_STATE",
                    "the " + (data.isRestored() ? "restored" : "recovered") + " cluster starts with the " + part + " "
                            + of.apply(data.state()),
                    " instead of " + of.apply(expected.machine));
        }
    }

    /** Leases and timers would last longer if the first leader continued from an earlier time. */
    public SnapshotMeta checkTime(SnapshotMeta saved) {
        if (saved.timeNanos() < expected.machine.timeNanos()) {
            world.report("Disaster", "WRONG_STATE", "the new cluster's time goes back to ", saved.timeNanos(), " ns");
        }
        return saved;
    }

    /** That of the whole state, which each founder must restore. */
    public StateDigest digest() {
        return expected.digest(databaseIndex);
    }
}
