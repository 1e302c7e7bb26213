package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.etcdflags.EtcdEndpoints;
import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.cli.etcdflags.InitialCluster;
import dev.seaworthy.engine.formation.MemberList;
import dev.seaworthy.node.formation.FormationOptions;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A member that etcd's flags describe: its data directory, and the options of its server. */
final class EtcdMember {
    private final EtcdFlags flags;
    private final InitialCluster cluster;
    private final EtcdEndpoints endpoints;
    private final Optional<OpsOptions> metrics;
    private boolean usesStoredAddresses;

    /** @throws BadInputException if the flags are invalid or contradict each other */
    EtcdMember(EtcdFlags flags, EtcdEndpoints.OwnOptions own, boolean hasData, HealthPort healthPort) {
        this.flags = flags;
        cluster = readCluster(own.peerTlsTransition(), hasData);
        endpoints = EtcdEndpoints.of(flags, cluster, own);
        metrics = healthPort.addTo(endpoints.metrics(), flags::warn);
    }

    /** A member with data needs neither its own URL nor the list, which may have become wrong long ago. */
    private InitialCluster readCluster(boolean mixedSchemes, boolean hasData) {
        try {
            return InitialCluster.of(flags, mixedSchemes);
        } catch (BadInputException invalid) {
            if (!hasData) {
                throw invalid;
            }
            InitialCluster alone = InitialCluster.withoutList(flags).orElseThrow(() -> invalid);
            if (flags.get("initial-cluster").isPresent()) {
                flags.warn("ignoring --initial-cluster: the addresses come from the data. " + invalid.getMessage());
            }
            usesStoredAddresses = true;
            return alone;
        }
    }

    InitialCluster cluster() {
        return cluster;
    }

    /**
     * How to form or join the cluster, on the peer port of the server that starts afterwards.
     *
     * @param routes the addresses that replace those of the list, by node id
     */
    FirstStart firstStart(ServerSettings server, Map<Long, HostPort> routes) {
        TreeMap<Long, HostPort> addresses = cluster.peers();
        addresses.putAll(routes);
        FormationOptions options = new FormationOptions(
                server.directory,
                MemberList.of(cluster.nodeId(), cluster.peers(), cluster.token()),
                server.listenPeer,
                addresses,
                server.tls,
                server.plaintextAnywhere,
                server.peerPort);
        return new FirstStart(options, cluster.peerUrl().address(), cluster.existing());
    }

    /**
     * The identity in the data directory.
     *
     * @throws BadInputException if the directory has no data of Seaworthy
     */
    StoreIdentity identity(Path data) {
        if (Files.isDirectory(data.resolve("member").resolve("wal"))) {
            throw new BadInputException(data + " has etcd's data, which Seaworthy cannot open: use another --data-dir,"
                    + " and copy the keys as docs/operators/migrate-from-etcd.md describes");
        }
        try {
            return DataDirectory.identityOf(data);
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    /** Adds the directory and the addresses of the server with this node id. */
    void describe(ServerSettings server, Path data, long self) {
        server.directory = data;
        server.listenPeer =
                HostNameResolver.of(cluster.peers(), cluster.nodeId()).listenAddress(endpoints.listenPeer());
        server.peers = peers(self);
        server.tls = endpoints.peerTls();
        // An http URL asks for plaintext explicitly.
        server.plaintextAnywhere = true;
        server.ops = metrics;
        server.name = cluster.name();
        server.clientEndpoints = endpoints.clients();
        server.peerPort = endpoints.peerPort();
    }

    /**
     * After a change of members, the list no longer gives the real node ids. The node then relies on the addresses in
     * its data, as etcd does on every restart.
     */
    private Map<Long, HostPort> peers(long self) {
        if (usesStoredAddresses) {
            // Not even its own: the node would announce an address that the flags contradict.
            return Map.of();
        }
        if (self == cluster.nodeId()) {
            return Collections.unmodifiableMap(cluster.peers());
        }
        if (cluster.members().size() > 1 && !cluster.existing()) {
            flags.warn("ignoring the other members in --initial-cluster: " + cluster.name() + " is number "
                    + cluster.nodeId() + " there by the order of names, but its data belongs to node " + self
                    + ". The addresses come from the data and from the leader");
        }
        return Map.of(self, cluster.peerUrl().address());
    }
}
