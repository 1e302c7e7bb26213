package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.etcd.authpb.Role;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.AuthState;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.KvCommand;
import dev.seaworthy.kv.LeaseCommand;
import dev.seaworthy.kv.Permission;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.backup.EtcdSnapshot;
import dev.seaworthy.service.bolt.BoltWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A snapshot that etcd 3.4.23 has written: put a 1; put a 2; put b x; del b; put b y; a transaction with put c 1, put d
 * 1 and del a; put l 1 with a lease of 600 s; put b z; compaction 5; put a 3; del l; put l 2 with the same lease.
 */
class EtcdSnapshotTest {
    private static final long LEASE = 0x4a85a2a1cc8bde0bL;

    /** What {@code etcdctl get --prefix "" --rev N} printed. */
    private static final List<String> AT_5 = List.of("a=2 (create 2, mod 3, version 2)");

    private static final List<String> AT_7 = List.of(
            "b=y (create 6, mod 6, version 1)", "c=1 (create 7, mod 7, version 1)", "d=1 (create 7, mod 7, version 1)");

    private static final List<String> AT_12 = List.of(
            "a=3 (create 10, mod 10, version 1)",
            "b=z (create 6, mod 9, version 2)",
            "c=1 (create 7, mod 7, version 1)",
            "d=1 (create 7, mod 7, version 1)",
            "l=2 (create 12, mod 12, version 1, lease " + LEASE + ")");

    @TempDir
    Path home;

    private Path etcds;

    @BeforeEach
    void unpack() throws IOException {
        etcds = home.resolve("etcds");
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("/etcd-3.4.23.snapshot.gz"))) {
            assertTrue(Files.copy(in, etcds) > 0);
        }
    }

    @Test
    void keysRevisionsVersionsAndLeasesAreThoseOfEtcd() throws IOException {
        isThere(state(etcds));
    }

    @Test
    void snapshotSurvivesARoundTripThroughOurFormat() throws IOException {
        Path ours = home.resolve("ours");
        Path back = home.resolve("back");
        Backup.convert(etcds, ours);
        isThere(state(ours));
        Backup.convert(ours, back);
        isThere(state(back));
        Path again = home.resolve("again");
        Backup.convert(back, again);
        assertArrayEquals(Files.readAllBytes(ours), Files.readAllBytes(again));
    }

    @Test
    void usersAndRolesGoToEtcdAndBack() throws IOException {
        Permission permission = new Permission(KeyRange.prefix(new byte[] {'w'}), Permission.Access.READWRITE);
        List<KvCommand> commands = List.of(
                new AuthCommand.AddUser("root", "$2a$10$hash"),
                new AuthCommand.GrantRole("root", "root"),
                new AuthCommand.AddUser("ann", ""),
                new AuthCommand.AddRole("web"),
                new AuthCommand.GrantPermission("web", permission),
                new AuthCommand.GrantRole("ann", "web"),
                new AuthCommand.Enable(new byte[] {1}));
        AuthState back = throughEtcd(commands).auth();
        assertTrue(back.enabled());
        assertEquals("$2a$10$hash", back.user("root").passwordHash());
        assertTrue(back.user("root").isRoot());
        assertEquals(List.of("web"), back.user("ann").roles());
        assertEquals(List.of(permission), back.role("web").permissions());
        // Two clusters never share the key that signs tokens.
        assertEquals(32, back.secret().length);
    }

    /** Reading refuses a bucket in any other order, in which etcd would not find its keys. */
    @Test
    void usersRolesAndLeasesAreWrittenInTheOrderOfUnsignedBytes() throws IOException {
        List<KvCommand> commands = new ArrayList<>(
                List.of(new LeaseCommand.Enable(), new LeaseCommand.Grant(-1, 60), new LeaseCommand.Grant(1, 60)));
        // As strings, the last two are in the opposite order of their bytes.
        for (String name : List.of("a", "\uD83D\uDE00", "\uFF21")) {
            commands.add(new AuthCommand.AddUser(name, ""));
            commands.add(new AuthCommand.AddRole(name));
        }
        StoreView back = throughEtcd(commands);
        assertEquals(2, back.leaseCount());
        assertEquals(3, back.auth().users().size());
        assertEquals(3, back.auth().roles().size());
    }

    /** The state after these commands, written in etcd's format and read again. */
    private StoreView throughEtcd(List<KvCommand> commands) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        for (int i = 0; i < commands.size(); i++) {
            assertTrue(state.apply(i + 1, 0, KvCodec.encode(commands.get(i))).length > 0);
        }
        Path ours = home.resolve("ours");
        try (OutputStream out = Files.newOutputStream(ours)) {
            new Backup(1, 1, new EntryId(1, commands.size()), Backup.sizeOf(state.snapshot()))
                    .writeTo(out, state.snapshot());
        }
        Path theirs = home.resolve("theirs");
        Backup.convert(ours, theirs);
        return state(theirs);
    }

    @Test
    void unknownPermissionTypeIsRefusedAsDamage() {
        IOException refusal = assertThrows(IOException.class, () -> roleWith(9));
        assertTrue(refusal.getMessage().contains("permission"), refusal::getMessage);
    }

    @Test
    void twoPermissionsForTheSameKeysAddUp() throws IOException {
        assertEquals(List.of(Permission.Access.READWRITE), roleWith(0, 1));
        assertEquals(List.of(Permission.Access.WRITE), roleWith(1, 1));
    }

    /** What a role may do that has permissions of these types in etcd, all for the same keys. */
    private List<Permission.Access> roleWith(int... types) throws IOException {
        Path file = Files.createTempFile(home, "roles", "");
        Role.Builder role = Role.newBuilder().setName(ByteString.copyFromUtf8("r"));
        for (int type : types) {
            role.addKeyPermissionBuilder().setPermTypeValue(type);
        }
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            BoltWriter database = new BoltWriter(out);
            database.write(
                    "authRoles",
                    entries -> entries.entry(new byte[] {'r'}, role.build().toByteArray()));
            database.write("key", entries -> {});
            database.finish();
        }
        return EtcdSnapshot.read(file, Files.size(file)).view().auth().role("r").permissions().stream()
                .map(Permission::access)
                .toList();
    }

    private static StoreView state(Path file) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        assertEquals(0, Backup.read(file, state).clusterId());
        return state.store().view();
    }

    private static void isThere(StoreView store) {
        assertEquals(12, store.revision());
        assertEquals(5, store.compacted());
        assertEquals(AT_5, pairs(store, 5));
        assertEquals(AT_7, pairs(store, 7));
        assertEquals(AT_12, pairs(store, 12));
        assertEquals(1, store.leaseCount());
        assertEquals(600, store.lease(LEASE).ttlSeconds());
        assertEquals(1, store.keysOf(LEASE).size());
    }

    private static List<String> pairs(StoreView store, long revision) {
        List<String> pairs = new ArrayList<>();
        store.visit(KeyRange.all(), revision, pair -> pairs.add(pair.toString().replace("\"", "")));
        return pairs;
    }

    @Test
    void damagedAndCutSnapshotsAreRefused() throws IOException {
        byte[] sound = Files.readAllBytes(etcds);
        Path file = home.resolve("file");
        Path to = home.resolve("to");
        for (int at = 0; at < sound.length; at += 997) {
            byte[] damaged = sound.clone();
            damaged[at] ^= 4;
            Files.write(file, damaged);
            String told = assertThrows(IOException.class, () -> Backup.convert(file, to))
                    .getMessage();
            assertTrue(told.contains("is damaged: its checksum is wrong"), told);
            Files.write(file, Arrays.copyOf(sound, at));
            assertThrows(IOException.class, () -> Backup.convert(file, to));
        }
        assertTrue(Files.notExists(to));
    }
}
