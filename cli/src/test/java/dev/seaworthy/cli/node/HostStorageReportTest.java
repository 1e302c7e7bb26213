package dev.seaworthy.cli.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.cli.Shell;
import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.storage.LogStoreKind;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.WriteBatch;
import dev.seaworthy.storage.directory.HostDirectory;
import dev.seaworthy.storage.group.SharedLog;
import dev.seaworthy.storage.records.LogId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HostStorageReportTest {
    private static final Member SELF = new Member(1, 10);
    private static final StoreIdentity IDENTITY = new StoreIdentity(42, SELF);
    private static final Configuration ALONE = Configuration.ofVoters(List.of(SELF));

    @TempDir
    Path data;

    @Test
    void damageThatCostsNoEntryIsReported() throws IOException {
        writeMebibytes(60);
        Shell.run("storage", "verify", data.toString()).expect(0);
        // The end of a batch has the range of the chunks, which the next batch replaces.
        Path closed = data.resolve("log/db-000001/000003.log");
        byte[] content = Files.readAllBytes(closed);
        String range = "\1\1M\25";
        String text = new String(content, ISO_8859_1);
        content[text.indexOf(range, content.length / 2) + range.length()] ^= 1;
        Files.write(closed, content);

        String out = Shell.run("storage", "verify", data.toString()).expect(1).out();

        assertTrue(out.startsWith("DAMAGED") && out.contains("000003.log is damaged at byte"), out);
    }

    private void writeMebibytes(int count) {
        HostDirectory.init(
                data,
                IDENTITY,
                ALONE,
                LogStoreKind.LEVELDB,
                (store, slots) -> SharedLog.init(store, slots, SELF, ALONE));
        try (HostDirectory files = HostDirectory.open(data, IDENTITY)) {
            for (long index = 1; index <= count; index++) {
                files.store().write(new WriteBatch().put(new LogId(1, 1).entryKey(index), new byte[1 << 20]), true);
            }
        }
    }
}
