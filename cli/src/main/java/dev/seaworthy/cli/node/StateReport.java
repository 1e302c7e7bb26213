package dev.seaworthy.cli.node;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.seaworthy.cli.common.ByteProgress;
import dev.seaworthy.cli.common.NumberFormats;
import dev.seaworthy.engine.catalog.GroupCatalog;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.service.ops.DiskUsage;
import dev.seaworthy.storage.DamagedStoreException;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.Verdict;
import dev.seaworthy.storage.directory.Inspection;
import dev.seaworthy.storage.files.DirectoryLock;
import dev.seaworthy.storage.files.StateFolders;
import dev.seaworthy.storage.group.StoppedHost;
import dev.seaworthy.storage.remedy.Remedy;
import dev.seaworthy.storage.state.StateDirectory;
import dev.seaworthy.typed.store.DatabaseVerifier;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What {@code storage verify} has found in the databases of typed services, and how to replace the replicas whose
 * database or snapshot is damaged. Not thread safe.
 */
final class StateReport {
    /**
     * @param groupId null for a member
     * @param damage null if there is none
     */
    private record Database(Long groupId, long bytes, String damage) {}

    private final Path data;
    private final ByteProgress progress;
    private final List<Database> databases = new ArrayList<>();
    private final List<Remedy> replacements = new ArrayList<>();

    StateReport(Path data, ByteProgress progress) {
        this.data = data;
        this.progress = progress;
    }

    /**
     * Reads a replica's database, and returns the inspection with the worse of the two verdicts.
     *
     * @param groupId null for a member
     */
    Inspection verify(Long groupId, Inspection replica) {
        Path root = data.resolve(StateFolders.ROOT);
        Path folder = groupId == null
                ? root
                : root.resolve(StateFolders.nameOf(groupId, replica.identity().member()));
        boolean isSound = read(groupId, folder);
        if (!isSound || !replica.verdict().opens()) {
            addReplacement(groupId, replica);
        }
        return isSound || !replica.verdict().opens() || replica.verdict() instanceof Verdict.Damaged
                ? replica
                : withVerdict(replica, new Verdict.Damaged(1, 0, "the database of the service"));
    }

    /** Returns false if it finds damage. */
    private boolean read(Long groupId, Path folder) {
        // The other checkpoints are not synced, and a start deletes them or verifies them before their use.
        Path latest = new StateDirectory(folder).latest();
        DirectoryLock lock = DirectoryLock.acquireIfExists(data);
        try (lock) {
            if (Files.isDirectory(latest)
                    && DatabaseVerifier.verify(latest, bytes -> progress.add("reading databases", bytes))) {
                databases.add(new Database(groupId, DiskUsage.bytes(folder), null));
            }
            return true;
        } catch (DamagedStoreException e) {
            String where = e.offset() == DamagedStoreException.WHOLE_FILE ? " " : " at byte " + e.offset() + ": ";
            databases.add(new Database(groupId, DiskUsage.bytes(folder), e.file() + where + e.reason()));
            return false;
        } catch (IOException e) {
            throw new StoreException("the database in " + latest + " cannot be read: " + e, e);
        }
    }

    private static Inspection withVerdict(Inspection it, Verdict verdict) {
        return new Inspection(
                it.identity(), verdict, it.hardState(), it.log(), it.batches(), it.acknowledgedBatch(), it.snapshots());
    }

    private void addReplacement(Long groupId, Inspection replica) {
        if (replica.log() == null) {
            return;
        }
        long nodeId = replica.identity().member().nodeId();
        List<Long> voters = StoppedHost.configurationOf(replica.log()).voters().stream()
                .map(Member::nodeId)
                .toList();
        if (voters.stream().allMatch(it -> it == nodeId)) {
            return;
        }
        if (groupId == null) {
            replacements.add(new Remedy.ReplaceMember(nodeId));
        } else if (groupId != GroupCatalog.GROUP_ID && voters.contains(nodeId)) {
            replacements.add(new Remedy.ReplaceReplica(groupId, nodeId));
        }
    }

    /** @param stateBytes the size of all databases in the directory */
    void print(PrintWriter out, long stateBytes) {
        long readBytes = databases.stream().mapToLong(Database::bytes).sum();
        if (!databases.isEmpty()) {
            out.println("  " + NumberFormats.count(databases.size(), "database") + " of "
                    + NumberFormats.count(readBytes) + " bytes examined");
        }
        if (stateBytes > readBytes) {
            out.println("  durable state machine of " + NumberFormats.count(stateBytes - readBytes)
                    + " bytes, which was not examined");
        }
        databases.stream()
                .filter(it -> it.damage() != null)
                .forEach(it -> out.println("  damaged database"
                        + (it.groupId() == null ? "" : " of group " + it.groupId()) + ": " + it.damage()));
        replacements.forEach(it -> out.println("  " + it.text() + "."));
    }

    void addTo(ObjectNode json) {
        ArrayNode examined = json.putArray("databases");
        databases.forEach(it -> examined.addObject().put("group", it.groupId()).put("damage", it.damage()));
        ArrayNode advice = json.putArray("replacements");
        replacements.forEach(it -> advice.add(it.text()));
    }
}
