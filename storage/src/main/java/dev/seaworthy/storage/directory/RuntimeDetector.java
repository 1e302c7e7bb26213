package dev.seaworthy.storage.directory;

import dev.seaworthy.engine.core.EntryKind;
import dev.seaworthy.engine.core.SnapshotMeta;
import dev.seaworthy.storage.Slot;
import dev.seaworthy.storage.SlotStore;
import dev.seaworthy.storage.SnapshotArchive;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.files.FileBlobStore;
import dev.seaworthy.storage.files.Layout;
import dev.seaworthy.storage.log.HardStateCopies;
import dev.seaworthy.storage.records.HardStateRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes the owner of a member's directory without a {@link RuntimeMarker}, as releases up to 0.3.0 have left them.
 * Their servers replicate records of the members, whose encoding begins with 'M' and a kind. Changes nothing.
 * Stateless.
 */
final class RuntimeDetector {
    private static final short DESCRIBE = 'M' << 8 | 2;
    private static final short DIRECTORY = 'M' << 8 | 6;
    private static final short INTRODUCE = 'M' << 8 | 7;

    /** In a snapshot, the records follow a version, the applied index, the time and their size. */
    private static final int RECORDS_OFFSET = 1 + 2 * Long.BYTES + Integer.BYTES;

    private RuntimeDetector() {}

    /** Returns {@code expected} unless there is evidence of the other runtime. */
    static String ownerOf(Path data, String expected) {
        return bySnapshot(data).orElseGet(() -> byLog(data, expected));
    }

    private static Optional<String> bySnapshot(Path data) {
        try (SnapshotArchive archive = new SnapshotArchive(FileBlobStore.view(data.resolve(Layout.SNAPSHOTS)))) {
            return archive.list().stream().findFirst().map(snapshot -> nameOf(isOfServer(archive, snapshot)));
        } catch (StoreException damaged) {
            // Opening the directory reports it.
            return Optional.empty();
        }
    }

    private static boolean isOfServer(SnapshotArchive archive, SnapshotMeta snapshot) {
        int bytes = RECORDS_OFFSET + Short.BYTES;
        if (snapshot.bytes() < bytes) {
            return false;
        }
        ByteBuffer head = ByteBuffer.wrap(archive.read(snapshot, 0, bytes));
        return (head.get(0) == 'M' || head.get(0) == 'S') && head.getShort(RECORDS_OFFSET) == DIRECTORY;
    }

    /**
     * Only servers write the file of addresses. It can be lost, so a refusal needs the log, which is slower to read.
     */
    private static String byLog(Path data, String expected) {
        String likely = nameOf(Files.exists(data.resolve("addresses")));
        if (likely.equals(expected) || !hasSeenElection(data)) {
            return expected;
        }
        if (IdentityFile.customLogStoreOf(IdentityFile.read(data)).isPresent()) {
            return likely;
        }
        Set<String> evidence = new TreeSet<>();
        Inspector.visitEntries(data, entry -> {
            if (entry.kind() == EntryKind.COMMAND) {
                evidence.add(nameOf(isMemberRecord(ByteBuffer.wrap(entry.payload()))));
            }
        });
        return evidence.isEmpty() ? expected : nameOf(evidence.contains(RuntimeMarker.SERVER));
    }

    private static boolean hasSeenElection(Path data) {
        try {
            HardStateRecord newest =
                    HardStateCopies.newest(read(data, Slot.HARD_STATE_A), read(data, Slot.HARD_STATE_B));
            return newest == null || newest.state().term() > 0;
        } catch (IOException unknown) {
            return true;
        }
    }

    private static byte[] read(Path data, Slot slot) throws IOException {
        return Arrays.copyOf(Files.readAllBytes(data.resolve(slot.fileName())), SlotStore.SLOT_BYTES);
    }

    /** A record begins with a node id and a disk id, and ends with a flag of 64 bits. */
    private static boolean isMemberRecord(ByteBuffer command) {
        return command.limit() > Short.BYTES + 3 * Long.BYTES
                && (command.getShort(0) == DESCRIBE || command.getShort(0) == INTRODUCE)
                && command.getLong(command.limit() - Long.BYTES) >>> 1 == 0;
    }

    private static String nameOf(boolean isServer) {
        return isServer ? RuntimeMarker.SERVER : RuntimeMarker.NODE;
    }
}
