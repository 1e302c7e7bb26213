package dev.seaworthy.bench.groups;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The systems that the benchmark compares. */
enum GroupSystem {
    HOST(SeaworthyHost.class.getName(), Integer.MAX_VALUE),
    NODE(SeaworthyNode.class.getName(), 1),
    SEGMENTS(SeaworthyNode.class.getName(), 1),
    // Both give each group threads and a log of its own, which a small machine cannot afford by the thousand.
    JRAFT("dev.seaworthy.peers.JRaftHost", 200),
    RATIS("dev.seaworthy.peers.RatisHost", 200);

    private final String mainClass;

    /** It is left out of runs with more groups. */
    final int groupsMax;

    GroupSystem(String mainClass, int groupsMax) {
        this.mainClass = mainClass;
        this.groupsMax = groupsMax;
    }

    /** The arguments of {@code java} that start a host. */
    List<String> javaArguments() {
        if (this != JRAFT && this != RATIS) {
            String logStore = "-D" + SeaworthyNode.LOG_STORE + "=" + (this == SEGMENTS ? "segments" : "leveldb");
            return List.of(logStore, "-cp", System.getProperty("java.class.path"), mainClass);
        }
        Path target = Path.of(System.getProperty("seaworthy.home", "."), "bench", "peers", "target");
        if (!Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalStateException(
                    "SOFAJRaft and Ratis are missing: run ./mvnw -Dquick -Ppeers -pl bench/peers -am package");
        }
        return List.of(
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                target.resolve("classes") + ":" + target.resolve("lib") + "/*",
                mainClass);
    }
}
