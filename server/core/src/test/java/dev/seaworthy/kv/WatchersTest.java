package dev.seaworthy.kv;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.kv.watch.Watch;
import dev.seaworthy.kv.watch.Watcher;
import dev.seaworthy.kv.watch.WatcherRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests watchers at the moments in which they could lose events. */
class WatchersTest {
    private static final byte[] KEY = {'k'};

    private final KvStateMachine machine = new KvStateMachine();
    private final WatcherRegistry watchers = new WatcherRegistry(machine.view());

    private void apply(KvCommand command) {
        machine.apply(machine.lastApplied() + 1, 0, KvCodec.encode(command));
        watchers.advance(machine.view());
    }

    @Test
    void newWatcherLosesNothingToACompactionBeforeItsFirstPoll() {
        Watcher watcher = watchers.add(Watch.of(KeyRange.single(KEY), 0), () -> {});
        apply(new Put(KEY, KEY, false));
        apply(new Put(KEY, KEY, false));
        apply(new Compact(machine.revision()));
        assertEquals(0, watchers.compacted(watcher));
        assertEquals(2, watchers.pollEvents(watcher, Long.MAX_VALUE).size());
    }

    @Test
    void watcherThatLosesAPermissionSeesNothingMoreEvenIfItIsRestored() {
        Permission permission = new Permission(KeyRange.prefix(KEY), Permission.Access.READ);
        Identity root = new Identity("root", 2);
        apply(new AuthCommand.AddUser("root", ""));
        apply(new AuthCommand.GrantRole("root", "root"));
        apply(new AuthCommand.AddUser("ann", ""));
        apply(new AuthCommand.AddRole("reader"));
        apply(new AuthCommand.GrantPermission("reader", permission));
        apply(new AuthCommand.GrantRole("ann", "reader"));
        apply(new AuthCommand.Enable(KEY));
        Watch watch = Watch.of(KeyRange.single(KEY), 0);
        List<Watcher> awake = new ArrayList<>();
        Watcher anns = watchers.add(watch, new Identity("ann", 4), () -> awake.add(null));
        Watcher nobodys = watchers.add(watch, null, () -> awake.add(null));
        Watcher others = watchers.add(Watch.of(KeyRange.all(), 0), new Identity("ann", 4), () -> awake.add(null));
        assertEquals(List.of(false, true, true), denied(anns, nobodys, others));

        apply(new UserCommand(root, new Put(KEY, KEY, false)));
        assertEquals(1, awake.size());
        assertEquals(1, watchers.pollEvents(anns, Long.MAX_VALUE).size());
        apply(new UserCommand(root, new Put(KEY, KEY, false)));
        apply(new UserCommand(root, new AuthCommand.RevokePermission("reader", permission.keys())));
        apply(new UserCommand(root, new AuthCommand.GrantPermission("reader", permission)));
        apply(new UserCommand(root, new Put(KEY, KEY, false)));
        assertEquals(List.of(true, true, true), denied(anns, nobodys, others));
        assertEquals(List.of(), watchers.pollEvents(anns, Long.MAX_VALUE));
    }

    @Test
    void olderStateDoesNotRestoreAPermission() {
        apply(new AuthCommand.AddUser("root", ""));
        apply(new AuthCommand.GrantRole("root", "root"));
        StoreView before = machine.view();
        apply(new AuthCommand.Enable(KEY));
        watchers.advance(before);
        assertEquals(List.of(true), denied(watchers.add(Watch.of(KeyRange.single(KEY), 0), null, () -> {})));
    }

    private List<Boolean> denied(Watcher... all) {
        return Stream.of(all).map(watchers::isDenied).toList();
    }
}
