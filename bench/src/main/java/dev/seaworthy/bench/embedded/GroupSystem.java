package dev.seaworthy.bench.embedded;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The systems that the benchmark compares. */
enum GroupSystem {
    NODE,
    SEGMENTS,
    JRAFT;

    /** The arguments of {@code java} that start a host. */
    List<String> javaArguments() {
        if (this != JRAFT) {
            String logStore = "-D" + SeaworthyNode.LOG_STORE + "=" + (this == SEGMENTS ? "segments" : "leveldb");
            return List.of(logStore, "-cp", System.getProperty("java.class.path"), SeaworthyNode.class.getName());
        }
        Path target = Path.of(System.getProperty("seaworthy.home", "."), "bench", "peers", "target");
        if (!Files.isDirectory(target.resolve("lib"))) {
            throw new IllegalStateException(
                    "SOFAJRaft is missing: run ./mvnw -Dquick -Ppeers -pl bench/peers -am package");
        }
        return List.of(
                "--add-opens=java.base/java.nio=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-cp",
                target.resolve("classes") + ":" + target.resolve("lib") + "/*",
                "dev.seaworthy.peers.JRaftHost");
    }
}
