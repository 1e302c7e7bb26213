package dev.seaworthy.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Map;
import java.util.Set;

/**
 * Assigns classes to packages for the rule against cycles. A supported type keeps its name. So a facade that shares its
 * package with the types below it is exempt, and the others count for the package in which they belong.
 */
final class LogicalPackages implements SliceAssignment {
    private static final Set<String> FACADES = Set.of(
            "storage.DataDirectory", "storage.LogMigration", "typed.Relay", "typed.Service", "typed.ServiceClient");

    private static final Map<String, String> LAYERS = Map.of(
            "storage.DurableLogStore",
            "storage.log",
            "storage.LevelDbStore",
            "storage.leveldb",
            "storage.SnapshotArchive",
            "storage.snapshot",
            "sim.testing.Turn",
            "sim.client",
            "sim.testing.Call",
            "sim.client");

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String name = type.getName().replace(Project.BASE + ".", "").replaceFirst("\\$.*", "");
        if (!type.getName().startsWith(Project.BASE) || FACADES.contains(name)) {
            return SliceIdentifier.ignore();
        }
        return SliceIdentifier.of(
                LAYERS.containsKey(name) ? Project.BASE + "." + LAYERS.get(name) : type.getPackageName());
    }

    @Override
    public String getDescription() {
        return "packages, with supported types in their layers";
    }
}
