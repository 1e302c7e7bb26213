package dev.seaworthy.spring;

import dev.seaworthy.client.KeyRouter;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.GroupServerBuilder;
import dev.seaworthy.service.RaftServerBuilder;
import dev.seaworthy.storage.LogStoreKind;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The {@code seaworthy.*} properties; null if one is not set. {@code spring-configuration-metadata.json} describes
 * them. Paths are strings, because Spring would look for a {@link Path} on the class path.
 */
@ConfigurationProperties(prefix = "seaworthy", ignoreUnknownFields = false)
record SeaworthyProperties(
        Long nodeId,
        String members,
        String directory,
        Boolean join,
        String clientAddress,
        Tables tables,
        LogStoreKind logStore,
        Duration requestTimeout,
        Tls tls,
        Integer groups,
        Integer replicas,
        Boolean temporary) {

    private static final int REPLICAS_DEFAULT = 3;
    private static final String ALL_OR_NONE = "Set seaworthy.node-id, seaworthy.members and seaworthy.directory."
            + " For one member with temporary data, remove all seaworthy.* properties,"
            + " and set seaworthy.temporary=true.";
    private static final String TLS_FILES =
            "Set seaworthy.tls.certificate, seaworthy.tls.key and seaworthy.tls.authorities to the paths of PEM files.";

    enum Tables {
        MEMORY,
        DISK
    }

    record Tls(String certificate, String key, String authorities) {}

    /** Whether none is set, apart from {@code temporary}. */
    boolean isEmpty() {
        return equals(
                new SeaworthyProperties(null, null, null, null, null, null, null, null, null, null, null, temporary));
    }

    /** @throws SetupException if a property is missing or malformed */
    void applyTo(RaftServerBuilder server) {
        requireIdentity();
        apply("node-id", nodeId, server::nodeId, "Set it to this member's id in seaworthy.members.");
        apply("members", members, server::members, "List every member, as in 1=host:port,2=host:port.");
        apply("directory", directory, it -> server.directory(Path.of(it)), "Set it to the path of a directory.");
        apply("client-address", clientAddress, server::clientAddress, "Set it to host:port, or remove it.");
        apply("request-timeout", requestTimeout, server::requestTimeout, "Set it to a duration such as 10s.");
        if (logStore != null) {
            server.logStore(logStore);
        }
        if (Boolean.TRUE.equals(join)) {
            server.join();
        }
        if (tls != null) {
            server.tls(tlsFiles());
        }
        if (replicas != null) {
            require("groups", groups, "Set it, or remove seaworthy.replicas.");
        }
    }

    /** The same for a host. */
    void applyTo(GroupServerBuilder server) {
        requireIdentity();
        require("client-address", clientAddress, "With seaworthy.groups, set it to a host:port that the others reach.");
        apply("groups", groups, KeyRouter::new, "Set it to the number of groups.");
        apply("node-id", nodeId, server::nodeId, "Set it to this host's id in seaworthy.members.");
        apply("members", members, server::hosts, "List every host, as in 1=host:port,2=host:port.");
        apply("directory", directory, it -> server.directory(Path.of(it)), "Set it to the path of a directory.");
        apply("client-address", clientAddress, server::clientAddress, "Set it to host:port.");
        apply("request-timeout", requestTimeout, server::requestTimeout, "Set it to a duration such as 10s.");
        if (logStore != null) {
            server.logStore(logStore);
        }
        if (!Boolean.TRUE.equals(join) && (replicasPerGroup() < 1 || replicasPerGroup() > hostCount())) {
            throw new SetupException(
                    "seaworthy.replicas is invalid: " + replicas, "Set it to a number from 1 to that of the hosts.");
        }
        if (Boolean.TRUE.equals(join)) {
            server.join();
        }
        if (tls != null) {
            server.tls(tlsFiles());
        }
    }

    private void requireIdentity() {
        if (Boolean.TRUE.equals(temporary)) {
            throw new SetupException(
                    "seaworthy.temporary is true, but other seaworthy.* properties are set", ALL_OR_NONE);
        }
        require("node-id", nodeId, ALL_OR_NONE);
        require("members", members, ALL_OR_NONE);
        require("directory", directory, ALL_OR_NONE);
    }

    int replicasPerGroup() {
        return replicas == null ? Math.min(REPLICAS_DEFAULT, hostCount()) : replicas;
    }

    private int hostCount() {
        return members.split(",", -1).length;
    }

    private TlsFiles tlsFiles() {
        return TlsFiles.of(
                file("tls.certificate", tls.certificate()),
                file("tls.key", tls.key()),
                file("tls.authorities", tls.authorities()));
    }

    /** Does not repeat the value, which may be the content of a key. */
    private static Path file(String name, String path) {
        require(name, path, TLS_FILES);
        if (!new File(path).canRead()) {
            throw new SetupException("seaworthy." + name + " is not the path of a readable file", TLS_FILES);
        }
        return Path.of(path);
    }

    private static void require(String name, Object value, String remedy) {
        if (value == null || value.toString().isBlank()) {
            throw new SetupException("seaworthy." + name + " is not set, but other seaworthy.* properties are", remedy);
        }
    }

    private static <T> void apply(String name, T value, Consumer<T> option, String remedy) {
        try {
            if (value != null) {
                option.accept(value);
            }
        } catch (IllegalArgumentException e) {
            throw new SetupException("seaworthy." + name + " is invalid: " + e.getMessage(), remedy, e);
        }
    }

    /** Explains a failure of {@link RaftServerBuilder#start}, whose messages name the methods of the builder. */
    SetupException explain(Exception failure) {
        String problem = String.valueOf(failure.getMessage())
                .replace(
                        "call tls(files), or ",
                        "set seaworthy.tls.*, or let a " + (groups == null ? "Raft" : "Group")
                                + "ServerCustomizer call ")
                .replace("call tls(files)", "set seaworthy.tls.*")
                .replace("nodeId(id)", "seaworthy.node-id")
                .replace("members(list)", "seaworthy.members")
                .replace("hosts(list)", "seaworthy.members")
                .replace("nodeId and members", "seaworthy.node-id and seaworthy.members")
                .replace("clientAddress", "seaworthy.client-address")
                .replace("join()", "seaworthy.join=true");
        String remedy = isEmpty()
                ? "No seaworthy.* property is set: check the active profiles and the RaftServerCustomizer beans. "
                        + ALL_OR_NONE
                : "Check seaworthy.node-id (" + nodeId + "), seaworthy.members (" + members
                        + ") and seaworthy.directory (" + directory + ")"
                        + (clientAddress == null ? "" : ", and seaworthy.client-address (" + clientAddress + ")")
                        + (tls == null ? "." : ", and the files of seaworthy.tls.*.");
        return new SetupException("The Seaworthy member cannot start: " + problem, remedy, failure);
    }
}
