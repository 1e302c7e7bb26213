package dev.seaworthy.bench.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The systems that the benchmarks compare. */
public enum GroupSystem {
    NODE,
    SEGMENTS,
    HOST,
    HOST_SEGMENTS,
    JRAFT,
    RATIS;

    /** The arguments of {@code java} that start a host. */
    List<String> javaArguments() {
        return switch (this) {
            case NODE -> seaworthy(SeaworthyNode.class, "leveldb");
            case SEGMENTS -> seaworthy(SeaworthyNode.class, "segments");
            case HOST -> seaworthy(SeaworthyHost.class, "leveldb");
            case HOST_SEGMENTS -> seaworthy(SeaworthyHost.class, "segments");
            case JRAFT -> peer("JRaftHost");
            case RATIS -> peer("RatisHost");
        };
    }

    boolean runsManyGroups() {
        return this != NODE && this != SEGMENTS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static List<String> seaworthy(Class<?> main, String logStore) {
        return List.of(
                "-D" + SeaworthyNode.LOG_STORE + "=" + logStore,
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
    }

    /** The arguments of {@code java} that start a class of the module {@code bench/peers}, given its simple name. */
    public static List<String> peer(String main) {
        Path target = Path.of(System.getProperty("seaworthy.home", "."), "bench", "peers", "target");
        if (!Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalStateException(
                    "SOFAJRaft and Ratis are missing: run ./mvnw -Dquick -Pbench,peers -pl bench/peers -am package");
        }
        return List.of(
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                target.resolve("classes") + ":" + target.resolve("lib") + "/*",
                "dev.seaworthy.peers." + main);
    }
}
