package dev.seaworthy.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.entry.LogEntry;
import dev.seaworthy.engine.host.StorageBatch;
import dev.seaworthy.kv.KvCodec;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.members.ServedStateMachine;
import dev.seaworthy.service.MemberData;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code seaworthy recover} on data that the test writes; no node runs. */
class RecoverCommandTest {
    private static final String PEERS = "1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3";
    private static final String CLIENTS = "1=127.0.0.1:4,2=127.0.0.1:5,3=127.0.0.1:6";

    /** Segments may have been chosen because LevelDB's native library does not run on the machine. */
    @Test
    void aLogInSegmentsIsRecoveredIntoSegmentsWithoutLevelDb(@TempDir Path home) throws IOException {
        Shell.run("init", "--dir", home.toString(), "--peers", PEERS, "--clients", CLIENTS, "--log-store", "segments")
                .expect(0);
        Path node = NewCluster.nodeFolder(home, 1);
        Path data = node.resolve("data");
        StoreIdentity before = DataDirectory.identityOf(data);
        try (DataDirectory directory = DataDirectory.open(data, before)) {
            byte[] put = KvCodec.encode(new Put(new byte[] {'k'}, new byte[] {'v'}, false));
            List<LogEntry> entries = List.of(new LogEntry(1, 3, EntryKind.COMMAND, put));
            directory.log().write(new StorageBatch(1, new HardState(3, null, 0, false), 0, null, entries));
        }

        String config = node.resolve(NodeFile.NAME).toString();
        Shell.Outcome recovered = Shell.run(
                        "recover", "--force-new-cluster", "--config", config, "--confirm", RecoverCommand.WORDS)
                .expect(0);

        assertTrue(recovered.out().contains("with 1 key at revision 2"), recovered::out);
        assertNotEquals(before.clusterId(), DataDirectory.identityOf(data).clusterId());
        assertEquals(LogStoreKind.SEGMENTS, DataDirectory.logStoreOf(data));
        ServedStateMachine state = new ServedStateMachine(records -> {});
        assertEquals(new EntryId(3, 1), MemberData.replay(data, state));
        assertEquals(1, state.store().size());
        try (Stream<Path> files = Files.walk(home)) {
            assertEquals(
                    List.of(),
                    files.filter(it -> it.endsWith("CURRENT") || it.endsWith("native"))
                            .toList());
        }
    }
}
