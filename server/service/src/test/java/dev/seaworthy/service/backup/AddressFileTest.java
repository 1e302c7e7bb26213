package dev.seaworthy.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.node.transport.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AddressFileTest {
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "syncs a directory")
    void contentIsSyncedAndThenItsName(@TempDir Path data) throws IOException {
        Map<Long, HostPort> addresses = Map.of(2L, HostPort.parse("127.0.0.1:2380"));
        Path events = data.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            new AddressFile(data).write(addresses);
            recording.dump(events);
        }
        List<String> synced = RecordingFile.readAllEvents(events).stream()
                .map(event -> event.getString("path"))
                .filter(path -> path != null && path.startsWith(data.toString()))
                .toList();
        assertEquals(List.of(data.resolve("addresses.draft").toString(), data.toString()), synced);
        assertEquals(addresses, new AddressFile(data).read());
    }

    @Test
    void movedNodeGivesUpStoredAddressesOnlyIfItsListOfPeersHasChanged(@TempDir Path data) {
        IntFunction<HostPort> at = port -> new HostPort("127.0.0.1", port);
        AddressFile file = new AddressFile(data);
        assertEquals(Map.of(), file.abandoned(1, Map.of(1L, at.apply(1), 2L, at.apply(2))));
        // Node 2 has moved since, and node 3 has joined.
        file.write(Map.of(1L, at.apply(1), 2L, at.apply(12), 3L, at.apply(3)));

        assertEquals(Map.of(), file.abandoned(1, Map.of(1L, at.apply(11), 2L, at.apply(2))));
        assertEquals(
                Map.of(2L, at.apply(12), 3L, at.apply(3)),
                file.abandoned(1, Map.of(1L, at.apply(21), 2L, at.apply(22))));
    }
}
