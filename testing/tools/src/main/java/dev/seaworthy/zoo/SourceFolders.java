package dev.seaworthy.zoo;

import java.util.List;
import java.util.Map;

/** Where a checkout keeps the sources of each production module. */
public final class SourceFolders {
    /** The modules whose sources a patch may change. */
    public static final List<String> PATCHABLE = List.of("engine", "storage", "server", "retry", "typed", "service");

    private static final Map<String, String> NESTED = Map.of(
            "kv",
            "server/core",
            "server",
            "server/core",
            "node",
            "server/node",
            "typed",
            "server/typed",
            "service",
            "server/service",
            "retry",
            "client/core",
            "client",
            "client/java");

    private SourceFolders() {}

    /**
     * The folder of the module that has the package {@code dev.seaworthy.<module>}, relative to the root of the
     * checkout.
     */
    public static String module(String module) {
        return NESTED.getOrDefault(module, module);
    }

    /** The root of that module's main sources, relative to the root of the checkout. */
    public static String sources(String module) {
        return module(module) + "/src/main/java";
    }
}
