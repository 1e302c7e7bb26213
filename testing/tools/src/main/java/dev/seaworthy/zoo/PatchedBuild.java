package dev.seaworthy.zoo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;

/**
 * The sources a patch touches, compiled with it, in memory, against the class path of this JVM.
 *
 * @param patch the bug
 * @param classes their classes, by binary name
 */
public record PatchedBuild(ZooPatch patch, SortedMap<String, byte[]> classes) {
    /**
     * Compiles one patch. For many, a shared {@link PatchCompiler} is faster.
     *
     * @param home the folder of the project's sources
     * @throws ZooPatchException if the patch does not apply or does not compile
     */
    public static PatchedBuild of(ZooPatch patch, Path home) throws ZooPatchException {
        try (PatchCompiler compiler = new PatchCompiler(home)) {
            return compiler.compile(patch);
        }
    }

    /** Whether only the bodies of methods have changed. Otherwise, the whole module has been compiled. */
    boolean changesOnlyMethods() {
        return classes.keySet().stream().filter(name -> name.indexOf('$') < 0).count()
                <= patch.replacements().stream()
                        .map(Replacement::className)
                        .distinct()
                        .count();
    }

    /** Writes classes, given by binary name, to a folder for the class path. */
    public static void write(SortedMap<String, byte[]> classes, Path folder) throws IOException {
        for (Map.Entry<String, byte[]> type : classes.entrySet()) {
            Path file = folder.resolve(type.getKey().replace('.', '/') + ".class");
            Files.createDirectories(file.getParent());
            Files.write(file, type.getValue());
        }
    }
}
