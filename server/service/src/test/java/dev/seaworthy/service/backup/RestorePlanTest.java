package dev.seaworthy.service.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.entry.Encodable;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.kv.AuthCommand;
import dev.seaworthy.kv.members.CompositeStateMachine;
import dev.seaworthy.kv.store.StoreBuilder;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.AllowedNames;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.server.recovery.FoundingState;
import dev.seaworthy.server.repair.BackupProgress;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RestorePlanTest {
    @TempDir
    Path home;

    /** The file has etcd's format, which lacks the key for tokens. */
    private Path backupWithUsers() throws IOException {
        StoreBuilder store = new StoreBuilder(0);
        store.add(new AuthCommand.AddUser("root", ""));
        store.add(new AuthCommand.AddRole("root"));
        store.add(new AuthCommand.GrantRole("root", "root"));
        store.add(new AuthCommand.Enable(new byte[32]));
        try (OutputStream out = Files.newOutputStream(home.resolve("backup"))) {
            new EtcdBackup(store.finish().view(), new BackupOrigin(1, 1, new EntryId(1, 9), true)).writeTo(out);
        }
        return home.resolve("backup");
    }

    private static void start(Path data) throws Exception {
        TreeMap<Long, HostPort> peers = new TreeMap<>(Map.of(1L, HostPort.anyLoopback()));
        FormationOptions options =
                new FormationOptions(data, MemberList.of(1, peers, ""), peers.get(1L), peers, Optional.empty(), false);
        assertEquals(
                Optional.empty(),
                new MemberBootstrap(options, peers.get(1L), true, LogStoreKind.LEVELDB, Optional.empty()).run());
    }

    @Test
    void restoreKeepsTheSettingsOfThePeerPort() {
        TreeMap<Long, HostPort> peers = new TreeMap<>(Map.of(1L, HostPort.anyLoopback()));
        PeerPortOptions port = new PeerPortOptions(List.of(HostPort.anyLoopback()), AllowedNames.ANY, true);
        FormationOptions configured = new FormationOptions(
                home, MemberList.of(1, peers, ""), peers.get(1L), peers, Optional.empty(), false, port);

        assertEquals(
                port,
                new RestorePlan("", 0, Optional.empty(), false)
                        .applyTo(configured, "")
                        .port());
    }

    @Test
    void separateRestoresGiveTheSameStateOnDifferentDisks() throws Exception {
        Path backup = backupWithUsers();
        List<byte[]> states = new ArrayList<>();
        for (Path data : List.of(home.resolve("a"), home.resolve("b"))) {
            RestorePlan.prepare(data, backup, FoundingState.KEEP_NUMBERS, Optional.empty(), BackupProgress.NONE);
            start(data);
            CompositeStateMachine state = new CompositeStateMachine(records -> {});
            MemberData.replay(data, state);
            assertTrue(state.store().view().auth().enabled());
            assertEquals(1, state.store().revision());
            assertFalse(RestorePlan.isIn(data));
            states.add(Encodable.toBytes(state.snapshot()::writeTo));
        }
        assertArrayEquals(states.get(0), states.get(1));
        assertNotEquals(
                DataDirectory.identityOf(home.resolve("a")).member(),
                DataDirectory.identityOf(home.resolve("b")).member());
    }

    @Test
    void laterRestoreContinuesAboveTheRevisionsOfTheStoreAndOfItsUsers() throws Exception {
        long earlier = 1_000_000_000;
        for (Path data : List.of(home.resolve("a"), home.resolve("b"))) {
            RestorePlan.prepare(data, backupWithUsers(), 0, Optional.empty(), BackupProgress.NONE);
            start(data);

            CompositeStateMachine state = new CompositeStateMachine(records -> {});
            MemberData.replay(data, state);
            assertTrue(state.store().revision() > earlier);
            earlier = state.store().revision();
            assertEquals(earlier, state.store().compactedRevision());
            assertEquals(earlier, state.store().view().auth().revision());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "plan.properties"})
    void interruptedRestoreFormsNoClusterUntilItIsRepeated(String cutFile) throws Exception {
        Path data = home.resolve("data");
        RestorePlan.prepare(data, backupWithUsers(), 0, Optional.empty(), BackupProgress.NONE);
        Files.write(data.resolve("restored").resolve(cutFile), new byte[0]);
        assertTrue(assertThrows(StoreException.class, () -> start(data))
                .getMessage()
                .contains("repeat"));
        RestorePlan.prepare(data, backupWithUsers(), 0, Optional.empty(), BackupProgress.NONE);
        start(data);
    }
}
