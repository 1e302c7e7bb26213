package dev.seaworthy.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns classes to packages for the rule against cycles. A released class cannot move, so one in the root of
 * {@code storage}, or one that the simulator's own clients use, counts for the package in which it belongs. Only the
 * named facades are exempt.
 */
final class LogicalPackages implements SliceAssignment {
    private static final Set<String> FACADES = Set.of(
            "storage.DataDirectory",
            "storage.Inspector",
            "storage.LogMigration",
            "kv.KvStateMachine",
            "kv.KvCodec",
            "kv.KvStore",
            "kv.StoreView",
            "kv.StoreBuilder",
            "typed.Relay",
            "typed.Service",
            "typed.ServiceClient");

    private static final Map<String, List<String>> RELEASED_IN_STORAGE = Map.of(
            "files", List.of("Directories", "DirectoryLock", "FileOwner", "FileBlobStore", "FileSlotStore"),
            "records", List.of("KeyLayout", "EntryRecord", "ConfigurationRecord", "LogStartRecord", "HardStateRecord"),
            "log", List.of("DurableLogStore", "HardStateCopies"),
            "snapshot", List.of("SnapshotArchive"),
            "leveldb", List.of("LevelDbStore", "LevelDbLogFiles"),
            "segment", List.of("SegmentStore", "SegmentDirectory"),
            "directory", List.of("DataReplacement"));

    private static final Set<String> RELEASED_FOR_CLIENTS = Set.of("sim.testing.Turn", "sim.testing.Call");

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getName().replace(Project.BASE + ".", "").replaceFirst("\\$.*", "");
        if (!type.getName().startsWith(Project.BASE) || FACADES.contains(name)) {
            return SliceIdentifier.ignore();
        } else if (RELEASED_FOR_CLIENTS.contains(name)) {
            return SliceIdentifier.of(Project.BASE + ".sim.client");
        }
        return SliceIdentifier.of(RELEASED_IN_STORAGE.entrySet().stream()
                .filter(layer -> layer.getValue().contains(name.replace("storage.", "")))
                .map(layer -> type.getPackageName() + "." + layer.getKey())
                .findFirst()
                .orElse(type.getPackageName()));
    }

    @Override
    public String getDescription() {
        return "packages, with released classes in their layers";
    }
}
