package dev.seaworthy.cli.typed;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seaworthy.cli.ReleasedDataTest;
import dev.seaworthy.cli.Shell;
import dev.seaworthy.cli.node.TestPorts;
import dev.seaworthy.cli.service.StoredService;
import dev.seaworthy.cli.typed.Deployment.Kind;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.depth.DefaultCases;
import dev.seaworthy.engine.application.ApplicationLimits;
import dev.seaworthy.engine.durable.Database;
import dev.seaworthy.engine.durable.DurableLimits;
import dev.seaworthy.engine.host.SnapshotView;
import dev.seaworthy.engine.host.StateMachine;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.service.ApiOptions;
import dev.seaworthy.service.EmbeddedCluster;
import dev.seaworthy.service.EmbeddedGroupCluster;
import dev.seaworthy.service.RaftServer;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.service.backup.BackupContent;
import dev.seaworthy.service.backup.RestorePlan;
import dev.seaworthy.service.backup.ScratchFolder;
import dev.seaworthy.service.repair.GroupBackups;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.Folders;
import dev.seaworthy.typed.OnTimer;
import dev.seaworthy.typed.Outbox;
import dev.seaworthy.typed.Service;
import dev.seaworthy.typed.ServiceClient;
import dev.seaworthy.typed.Table;
import dev.seaworthy.typed.Topic;
import dev.seaworthy.typed.Transaction;
import dev.seaworthy.typed.Version;
import dev.seaworthy.typed.runtime.OutcomeListener;
import dev.seaworthy.typed.runtime.ScratchMachine;
import dev.seaworthy.typed.store.State;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores backups of a service between memory and disk, and between members and groups. */
@Tag("e2e")
@Timeout(120)
class MovedServiceTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final long GROUP = 7;

    @Version(2)
    interface Shop {
        Topic<Long> ORDERED = Topic.of("ordered", Long.class);

        long order(String item);

        boolean cancel(long id);

        @OnTimer
        void expire(long id);
    }

    record Rules(Transaction tx) implements Shop {
        static final Table<Long, String> ORDERS = Table.of("orders", Long.class, String.class);
        static final Outbox<String> MAIL = Outbox.of("mail", String.class);
        static final Service<Shop> SERVICE = Service.of(Shop.class, Rules::new);

        @Override
        public long order(String item) {
            long id = tx.nextId("order");
            tx.put(ORDERS, id, item);
            tx.schedule(
                    "expire " + id, item.equals("ice") ? Duration.ofMillis(1) : DAY, Shop.class, it -> it.expire(id));
            tx.send(MAIL, item);
            tx.publish(ORDERED, id);
            return id;
        }

        @Override
        public boolean cancel(long id) {
            return tx.remove(ORDERS, id);
        }

        @Override
        public void expire(long id) {
            tx.remove(ORDERS, id);
            tx.publish(ORDERED, -id);
        }
    }

    @TempDir
    static Path backups;

    @TempDir
    Path home;

    @BeforeAll
    static void saveEveryKind() throws IOException {
        for (Kind kind : Kind.values()) {
            try (Deployment old = new Deployment(kind, backups.resolve("old-" + kind), 1, Rules.SERVICE)) {
                old.client(Shop.class).withIdempotencyKey("first").blocking().order("tea");
                old.client(Shop.class).blocking().order("milk".repeat(100_000));
                save(backupOf(kind), old.endpoints(), kind.hasHosts() ? 1 : 0);
            }
        }
    }

    private static Path backupOf(Kind kind) {
        return backups.resolve(kind.name());
    }

    private static Shell.Outcome snapshot(Object... arguments) {
        return Shell.run(Stream.concat(Stream.of("snapshot"), Stream.of(arguments))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    private static Path save(Path file, Object endpoints, long group) {
        snapshot("save", file, "--endpoints=" + endpoints, group > 0 ? "--group=" + group : "--json")
                .expect(0);
        return file;
    }

    private StoredService open(Path file) {
        return StoredService.open(file, OptionalLong.empty(), home, BackupProgress.NONE, OutcomeListener.NONE);
    }

    private RaftServerBuilder member(Path data, boolean onDisk, Object peer) {
        RaftServerBuilder builder = RaftServer.builder()
                .directory(data)
                .nodeId(1)
                .members("1=" + peer)
                .clientAddress("127.0.0.1:0")
                .requestTimeout(Duration.ofMinutes(1));
        return onDisk
                ? builder.durableStateMachine(Rules.SERVICE.onDisk())
                : builder.stateMachine(Rules.SERVICE.inMemory());
    }

    private RaftServer start(Path data, boolean onDisk) throws IOException {
        return member(data, onDisk, TestPorts.free(1).get(0)).start();
    }

    /** The digest covers the sequences, the idempotency keys, the outbox and the calls of timers. */
    private void assertSameState(Path expected, Path actual, boolean isSuspended) {
        try (StoredService old = open(expected);
                StoredService moved = open(actual)) {
            assertEquals(old.state().digest(), moved.state().digest());
            assertEquals(2, moved.state().version());
            assertArrayEquals(
                    isSuspended ? new byte[] {'1'} : null, moved.state().rows().get(State.SUSPENDED_KEY));
        }
    }

    private static void assertContinues(ServiceClient<Shop> client) throws InterruptedException {
        BlockingQueue<Long> events = new LinkedBlockingQueue<>();
        assertThrows(
                CompletionException.class,
                client.subscribe(Shop.ORDERED, 3, events::add).end()::join);
        client.subscribe(Shop.ORDERED, events::add).started().join();
        assertEquals(1, client.withIdempotencyKey("first").blocking().order("tea"));
        long id = client.blocking().order("ice");
        assertTrue(id > 1_000_000_000);
        assertEquals(List.of(id, -id), List.of(events.take(), events.take()));
        assertTrue(client.blocking().cancel(2));
    }

    /** The rows have the calls of timers, but the engine fires them. */
    private List<String> timersIn(Path backup) throws Exception {
        try (ScratchFolder scratch = new ScratchFolder(home)) {
            Path files = BackupContent.read(backup, scratch, BackupProgress.NONE)
                    .unpack(ScratchMachine.anyService(OutcomeListener.NONE));
            Database database =
                    Database.open(Rules.SERVICE.onDisk().open(files), ApplicationLimits.DEFAULT, DurableLimits.DEFAULT);
            List<String> timers = new ArrayList<>();
            database.application().view().timers().forEach(it -> timers.add(it.id()));
            database.machine().close();
            return timers;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBERS_IN_MEMORY", "MEMBERS_ON_DISK"})
    @DefaultCases(1)
    void memberStartsFromEveryKindOfBackup(Kind target) throws Exception {
        for (Kind source : Kind.values()) {
            Path data = home.resolve("from-" + source);
            Path again = home.resolve("again-" + source);
            RaftServer.restoreBackup(backupOf(source), data);
            try (RaftServer server = start(data, target.isOnDisk())) {
                server.saveBackup(again);
                assertContinues(ServiceClient.of(Shop.class, server));
            }
            assertSameState(backupOf(source), again, false);
            assertEquals(List.of("expire 1", "expire 2"), timersIn(again));
            assertFalse(RestorePlan.isIn(data));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HOSTS_IN_MEMORY", "HOSTS_ON_DISK"})
    @DefaultCases(2)
    void hostsTakeEveryKindOfBackup(Kind target) throws Exception {
        try (EmbeddedGroupCluster hosts = startHosts(target);
                GroupClient client = new GroupClient(hosts.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            String endpoints = String.join(",", hosts.connectOptions().members());
            long group = GROUP;
            for (Kind source : Kind.values()) {
                snapshot("restore", backupOf(source), "--group", ++group, "--hosts=1", "--endpoints", endpoints)
                        .expect(0);
                Path again = save(home.resolve("again-" + group), endpoints, group);
                assertSameState(backupOf(source), again, false);
                assertEquals(List.of("expire 1", "expire 2"), timersIn(again));
                assertContinues(ServiceClient.of(Shop.class, client.group(group)));
            }
            Path other = backupOf(target.isOnDisk() ? Kind.MEMBERS_IN_MEMORY : Kind.MEMBERS_ON_DISK);
            snapshot("restore", other, "--group", GROUP, "--hosts=1", "--endpoints", endpoints, "--suspended")
                    .expect(0);
            hosts.stop(1);
            hosts.restart(1);
            assertTrue(ServiceClient.of(Shop.class, client.group(GROUP + 1))
                    .blocking()
                    .cancel(1));
            assertSameState(other, save(home.resolve("suspended"), endpoints, GROUP), true);
        }
    }

    private EmbeddedGroupCluster startHosts(Kind kind) throws IOException {
        return EmbeddedGroupCluster.start(home.resolve("hosts"), 1, (id, host) -> {
            if (kind.isOnDisk()) {
                host.durableStateMachines(group -> Rules.SERVICE.onDisk());
            } else {
                host.stateMachines(group -> Rules.SERVICE.inMemory());
            }
        });
    }

    @Test
    void folderOfGroupsIsSuspendedAsAWhole() throws Exception {
        try (Deployment hosts = new Deployment(Kind.HOSTS_ON_DISK, home.resolve("hosts"), 1, Rules.SERVICE)) {
            String endpoints = "--endpoints=" + hosts.endpoints();
            hosts.client(Shop.class).blocking().order("tea");
            hosts.createGroup(2).join();
            Path all = home.resolve("all");
            snapshot("save", all, "--all-groups", endpoints).expect(0);
            String exists =
                    snapshot("restore", all, "--suspended", endpoints).expect(2).err();
            assertTrue(exists.contains("restore " + all.resolve("group-1")), exists);
            snapshot("restore", all, "--suspended", "--replace", endpoints).expect(0);
            // The restore of a folder executes commands of its own, so only the position and the time differ.
            try (StoredService old = open(all.resolve("group-1"));
                    StoredService restored = open(save(home.resolve("again"), hosts.endpoints(), 1))) {
                assertEquals(
                        old.state().rows().digest(), restored.state().rows().digest());
                assertEquals(2, restored.state().version());
                assertArrayEquals(new byte[] {'1'}, restored.state().rows().get(State.SUSPENDED_KEY));
            }
        }
    }

    @Test
    void foldersOfMembersGetTheirTablesWhereTheOptionSays() throws Exception {
        HostPort peer = TestPorts.free(1).get(0);
        Path backup = backupOf(Kind.MEMBERS_IN_MEMORY);
        Path plain = restoreFolders(backup, "plain", peer, "--json");
        String refusal =
                assertThrows(Exception.class, member(plain, true, peer)::start).getMessage();
        assertTrue(refusal.contains("--tables disk"), refusal);

        try (RaftServer server = member(restoreFolders(backup, "disk", peer, "--tables=disk"), true, peer)
                .start()) {
            assertContinues(ServiceClient.of(Shop.class, server));
        }
        Path ofGroup = backupOf(Kind.HOSTS_ON_DISK);
        try (RaftServer server = member(restoreFolders(ofGroup, "memory", peer, "--tables=memory"), false, peer)
                .start()) {
            assertContinues(ServiceClient.of(Shop.class, server));
        }
    }

    private Path restoreFolders(Path backup, String name, HostPort peer, String option) throws IOException {
        Path folder = home.resolve(name);
        snapshot("restore", backup, "--dir", folder, "--peers=1=" + peer, "--clients=1=127.0.0.1:1", option)
                .expect(0);
        assertEquals(List.of(folder.resolve("node-1")), Folders.list(folder));
        return folder.resolve("node-1/data");
    }

    @Test
    void membersStartSuspendedAndTheirBackupsSaySo() throws Exception {
        Path backup = backupOf(Kind.MEMBERS_IN_MEMORY);
        HostPort peer = TestPorts.free(1).get(0);
        try (RaftServer server = member(restoreFolders(backup, "new", peer, "--suspended"), false, peer)
                .start()) {
            server.saveBackup(home.resolve("first"));
        }
        assertSameState(backup, home.resolve("first"), true);

        snapshot("restore", backup, "--data-dir", home.resolve("data"), "--suspended")
                .expect(0);
        Path leftover = Files.createDirectory(home.resolve("data/restored/seaworthy-scratch-1"));
        try (RaftServer server = start(home.resolve("data"), true)) {
            server.saveBackup(home.resolve("second"));
        }
        assertFalse(Files.exists(leftover));
        assertSameState(backup, home.resolve("second"), true);

        String line = snapshot("verify", home.resolve("second")).expect(0).out();
        assertTrue(
                line.contains("a suspended typed service of version 2 from disk with 2 rows in 1 table, 2 timers"),
                line);
        JsonNode before = snapshot("verify", backup, "--json").expect(0).json().get("service");
        assertEquals(2, before.get("rows").get("orders").asInt());
        assertTrue(line.contains(before.get("digest").asText()), line);
    }

    @Test
    void storeOfAMemberIsLeftOutOnlyWithConsent() throws Exception {
        Path backup = home.resolve("backup");
        try (RaftServer server = member(
                        home.resolve("old"), false, TestPorts.free(1).get(0))
                .keyValueStore(ApiOptions.DEFAULT)
                .start()) {
            ServiceClient.of(Shop.class, server).blocking().order("tea");
            Shell.run("put", "a", "b", "--endpoints=" + server.clientAddress().orElseThrow())
                    .expect(0);
            server.saveBackup(backup);
        }
        try (EmbeddedGroupCluster hosts = startHosts(Kind.HOSTS_ON_DISK);
                GroupBackups groups = new GroupBackups(hosts.connectOptions())) {
            String endpoints = "--endpoints=" + hosts.server(1).clientAddress();
            String refusal = snapshot("restore", backup, "--group=7", "--hosts=1", endpoints)
                    .expect(2)
                    .err();
            assertTrue(refusal.contains("keys: 1") && refusal.contains("--accept-store-loss"), refusal);
            assertTrue(snapshot("restore", backup, "--group=7", endpoints)
                    .expect(2)
                    .err()
                    .contains("--hosts"));
            snapshot("restore", backup, "--group=7", "--hosts=1", endpoints, "--accept-store-loss")
                    .expect(0);

            assertThrows(
                    StoreException.class, () -> groups.restoreAs(backup, 8, List.of(1L), GroupBackups.IfExists.REFUSE));
            groups.restoreWithoutStore(backup, 8, List.of(1L), GroupBackups.IfExists.REFUSE);
            groups.save(8, home.resolve("again"));
        }
        assertSameState(backup, home.resolve("again"), false);
    }

    private static final class Counter implements StateMachine {
        private int count;

        @Override
        public byte[] apply(long index, long timeNanos, byte[] command) {
            return new byte[] {(byte) ++count};
        }

        @Override
        public byte[] query(byte[] query) {
            return new byte[] {(byte) count};
        }

        @Override
        public SnapshotView snapshot() {
            int captured = count;
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            count = in.read();
        }
    }

    @Test
    void stateMachineOfBytesMovesOnlyIntoAGroup() throws Exception {
        Path backup = home.resolve("backup");
        Path data;
        try (EmbeddedCluster old =
                EmbeddedCluster.start(home.resolve("old"), 1, (id, it) -> it.stateMachine(new Counter()))) {
            old.server(1).execute(new byte[1]).join();
            old.server(1).saveBackup(backup);
            data = old.directory(1);
        }
        assertTrue(snapshot("verify", backup).expect(0).out().contains("and a state machine"));
        assertRefused("--state-machine", snapshot("save", home.resolve("stale"), "--allow-stale", "--data", data));
        assertRefused(
                "not the state of a typed service",
                snapshot("restore", backup, "--data-dir", home.resolve("new"), "--suspended"));
        try (EmbeddedGroupCluster hosts = EmbeddedGroupCluster.start(
                        home.resolve("hosts"), 1, (id, it) -> it.stateMachines(group -> new Counter()));
                GroupBackups groups = new GroupBackups(hosts.connectOptions());
                GroupClient client = new GroupClient(hosts.connectOptions().withTimeout(Duration.ofMinutes(1)))) {
            groups.restoreAs(backup, GROUP, List.of(1L), GroupBackups.IfExists.REFUSE);
            assertArrayEquals(
                    new byte[] {2}, client.group(GROUP).execute(new byte[1]).join());
            groups.save(GROUP, home.resolve("of-group"));
        }
        assertRefused(
                "not the state of a typed service",
                snapshot("restore", home.resolve("of-group"), "--data-dir", home.resolve("new")));
    }

    private static void assertRefused(String reason, Shell.Outcome outcome) {
        assertTrue(outcome.expect(2).err().contains(reason), outcome::err);
    }

    @Test
    void serviceThatReplicatesCommandsMovesButIsNotSuspended() throws Exception {
        ReleasedDataTest.unzip(ReleasedDataTest.FOURTH.resolveSibling("0.5.0").resolve("services.zip"), home);
        Path backup = home.resolve("backup-in-memory");
        String refusal = snapshot("restore", backup, "--data-dir", home.resolve("data"), "--suspended")
                .expect(2)
                .err();
        assertTrue(refusal.contains("replicates commands"), refusal);
        assertFalse(Files.exists(home.resolve("data")));

        Path data = restoreFolders(backup, "new", TestPorts.free(1).get(0), "--tables=disk");
        try (StoredService old = open(backup);
                StoredService moved = open(data)) {
            assertEquals(old.state().digest(), moved.state().digest());
        }
    }
}
