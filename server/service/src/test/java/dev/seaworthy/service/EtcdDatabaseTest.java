package dev.seaworthy.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.authpb.User;
import dev.seaworthy.etcd.authpb.UserAddOptions;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.kv.KeyRange;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.members.StateSummary;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.service.backup.Backup;
import dev.seaworthy.service.bolt.BoltWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the databases of etcd installations contain. Like {@code member/snap/db}, these have no checksum. */
class EtcdDatabaseTest {
    @TempDir
    Path home;

    private final Map<String, Map<byte[], byte[]>> buckets = new TreeMap<>();
    private long change;

    @Test
    void aDatabaseWithoutChecksumIsReadUnlessItIsCutShort() throws IOException {
        put("a", 2, 2, 1);
        Path file = write();
        assertFalse(Backup.hasChecksum(file));
        assertEquals(List.of("a 2 2 1"), pairs(read(file), 2));

        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 4096));
        assertRefused(file, "cut short");
    }

    @Test
    void theEmptyEntryOfABumpedRevisionIsNoKey() throws IOException {
        put("a", 2, 2, 1);
        bucket("key").put(revision(1002, false), new byte[0]);
        bucket("meta").put("scheduledCompactRev".getBytes(UTF_8), revision(1002, false));
        assertEquals(1002, read(write()).revision());

        put("b", 1003, 1003, 1);
        StoreView store = read(write());
        assertEquals(1002, store.compacted());
        assertEquals(List.of("a 2 2 1", "b 1003 1003 1"), pairs(store, 1003));
    }

    @Test
    void lastChangeOfAKeyInOneRevisionWins() throws IOException {
        put("a", 2, 2, 1);
        put("b", 2, 2, 1);
        put("a", 2, 3, 2);
        delete("a", 3);
        delete("b", 4);
        put("b", 4, 4, 1);
        put("c", 5, 5, 1);
        delete("c", 5);
        Path ours = home.resolve("ours");
        Path back = home.resolve("back");
        Backup.convert(write(), ours);
        Backup.convert(ours, back);

        for (Path file : List.of(write(), ours, back)) {
            StoreView store = read(file);
            assertEquals(5, store.revision());
            assertEquals(List.of("a 2 2 1", "b 2 2 1"), pairs(store, 2));
            assertEquals(List.of("b 2 2 1"), pairs(store, 3));
            assertEquals(List.of("b 4 4 1"), pairs(store, 5));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3.6.0", "3.7.0"})
    void knownStorageVersionsAreRead(String version) throws IOException {
        put("a", 2, 2, 1);
        bucket("meta").put("storageVersion".getBytes(UTF_8), version.getBytes(UTF_8));
        assertEquals(1, read(write()).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.8.0", "3.10.0", "4.0.0"})
    void aLaterStorageVersionIsRefusedBeforeItsContentIsJudged(String version) throws IOException {
        bucket("meta").put("finishedCompactRev".getBytes(UTF_8), new byte[3]);
        bucket("meta").put("storageVersion".getBytes(UTF_8), version.getBytes(UTF_8));
        assertRefused(write(), "storage version " + version);
    }

    @Test
    void aUserWithTheOptionNoPasswordGetsNone() throws IOException {
        put("a", 2, 2, 1);
        User user = User.newBuilder()
                .setName(ByteString.copyFromUtf8("ann"))
                .setPassword(ByteString.copyFromUtf8("$2a$10$hash"))
                .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                .build();
        bucket("authUsers").put("ann".getBytes(UTF_8), user.toByteArray());
        assertEquals("", read(write()).auth().user("ann").passwordHash());
    }

    @Test
    void compressedFileAndDataDirectoryAreIdentifiedInTheError() throws IOException {
        assertRefused(Files.write(home.resolve("db.gz"), new byte[] {0x1F, (byte) 0x8B, 8}), "is compressed");
        assertRefused(home, "member/snap/db");
    }

    private static void assertRefused(Path file, String reason) {
        String message = assertThrows(IOException.class, () -> read(file)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    /** Also checks that the totals are the same without loading the state. */
    private static StoreView read(Path file) throws IOException {
        CompositeStateMachine state = new CompositeStateMachine(records -> {});
        Backup backup = Backup.read(file, state);
        assertEquals(new Backup.Summary(backup, StateSummary.of(state)), Backup.summarize(file));
        return state.store().view();
    }

    private static List<String> pairs(StoreView store, long revision) {
        List<String> pairs = new ArrayList<>();
        store.visit(
                KeyRange.all(),
                revision,
                pair -> pairs.add(new String(pair.key(), UTF_8) + " " + pair.createRevision() + " " + pair.modRevision()
                        + " " + pair.version()));
        return pairs;
    }

    private void put(String key, long created, long modified, long version) {
        KeyValue.Builder pair =
                pair(key).setCreateRevision(created).setModRevision(modified).setVersion(version);
        bucket("key").put(revision(modified, false), pair.build().toByteArray());
    }

    private void delete(String key, long at) {
        bucket("key").put(revision(at, true), pair(key).build().toByteArray());
    }

    private static KeyValue.Builder pair(String key) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key));
    }

    private byte[] revision(long revision, boolean isTombstone) {
        ByteBuffer bytes = ByteBuffer.allocate(isTombstone ? 18 : 17);
        bytes.putLong(revision).put((byte) '_').putLong(change++);
        return (isTombstone ? bytes.put((byte) 't') : bytes).array();
    }

    private Map<byte[], byte[]> bucket(String name) {
        return buckets.computeIfAbsent(name, any -> new TreeMap<>(Arrays::compareUnsigned));
    }

    private Path write() throws IOException {
        Path file = Files.createTempFile(home, "db", "");
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            BoltWriter database = new BoltWriter(out);
            for (var bucket : buckets.entrySet()) {
                database.write(bucket.getKey(), entries -> {
                    for (var entry : bucket.getValue().entrySet()) {
                        entries.entry(entry.getKey(), entry.getValue());
                    }
                });
            }
            database.finish();
        }
        return file;
    }
}
