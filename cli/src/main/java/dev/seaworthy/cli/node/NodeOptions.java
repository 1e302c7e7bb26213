package dev.seaworthy.cli.node;

import ch.qos.logback.classic.Level;
import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.cli.common.HostPortConverter;
import dev.seaworthy.cli.common.TlsOptions;
import dev.seaworthy.cli.common.Version;
import dev.seaworthy.cli.etcdflags.CorruptCheckFlags;
import dev.seaworthy.cli.etcdflags.EtcdArguments;
import dev.seaworthy.cli.etcdflags.EtcdEndpoints;
import dev.seaworthy.cli.etcdflags.EtcdFlags;
import dev.seaworthy.cli.etcdflags.InitialCluster;
import dev.seaworthy.cli.etcdflags.RootPassword;
import dev.seaworthy.engine.condition.DivergencePolicy;
import dev.seaworthy.node.transport.AllowedNames;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.ClientEndpoints;
import dev.seaworthy.service.ClientLimits;
import dev.seaworthy.service.ServerSettings;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import dev.seaworthy.storage.DataDirectory;
import dev.seaworthy.storage.StoreException;
import dev.seaworthy.storage.StoreIdentity;
import dev.seaworthy.storage.directory.FormationDirectory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code seaworthy node}, and their conversion to {@link NodeSettings}. */
final class NodeOptions {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "A Java properties file with any of the other options; 'seaworthy init' creates one.")
    Path config;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "The number of the node, which must match its data; default: the number in the data.")
    private Long id;

    @Option(
            names = "--cluster-id",
            paramLabel = "N",
            description = "The number of the cluster, which must match the node's data; default: the number in "
                    + "the data.")
    private Long clusterId;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data directory, created by 'seaworthy init'. Only one node at a time can use "
                    + "it; required.")
    private Path data;

    @Option(
            names = "--listen-peer",
            paramLabel = "HOST:PORT",
            converter = HostPortConverter.class,
            description =
                    "The address at which to listen for other members; default: the node's address in " + "--peers.")
    private HostPort listenPeer;

    @Option(
            names = "--listen-client",
            paramLabel = "HOST:PORT",
            converter = HostPortConverter.class,
            description = "The address at which to listen for clients; default: the node's address in " + "--clients.")
    private HostPort listenClient;

    @Option(
            names = "--peers",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "The address at which each member listens for other members. Used until the node has "
                    + "contacted the cluster; required.")
    AddressMap peers;

    @Option(
            names = "--clients",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "The address at which each member listens for clients. Used until the node has "
                    + "contacted the cluster; required.")
    private AddressMap clients;

    @Option(
            names = "--metrics",
            paramLabel = "HOST:PORT",
            converter = HostPortConverter.class,
            description = "The address at which to serve /metrics, /livez, /readyz and /health over HTTP, with "
                    + "TLS if the node has certificates; default: not served.")
    private HostPort metrics;

    @Option(
            names = "--metrics-plaintext",
            fallbackValue = NodeDefaults.TRUE,
            description = "Serve metrics and probes in plaintext on any network, even if the node has "
                    + "certificates. Any host that can reach the port can read them.")
    private boolean metricsPlaintext;

    @Option(
            names = "--health-port",
            paramLabel = "PORT",
            description = "Also serve probes and metrics in plaintext at this port of 127.0.0.1, unless it is taken, "
                    + "for a container's health check; default: 0, for none.")
    private int healthPort;

    @Option(
            names = "--tls-member-names",
            fallbackValue = NodeDefaults.TRUE,
            description = "Accept members only with a certificate that names their node by the URI "
                    + "seaworthy:node:N, so that a client certificate cannot be used as a member. "
                    + "Must be the same on all nodes.")
    private boolean memberNames;

    @Option(
            names = "--peer-tls-transition",
            fallbackValue = NodeDefaults.TRUE,
            description = "While TLS between members is being turned on: also accept plaintext from any host, and "
                    + "connect in plaintext if TLS fails. Protects no more than plaintext.")
    private boolean peerTlsTransition;

    @Option(
            names = "--clients-without-certificate",
            fallbackValue = NodeDefaults.TRUE,
            description = "Accept clients over TLS that have no certificate. Until authentication is enabled, "
                    + "any host that can reach the port can read and write everything.")
    private boolean clientsWithoutCertificate;

    @Option(
            names = "--plaintext-anywhere",
            fallbackValue = NodeDefaults.TRUE,
            description = "Allow connections beyond the loopback interface without certificates. Any host that "
                    + "can reach the ports can read and write everything.")
    private boolean plaintextAnywhere;

    @Option(
            names = "--peer-routes",
            paramLabel = "1=HOST:PORT,...",
            converter = AddressMap.Converter.class,
            description = "The addresses at which to reach other members, if they differ from those at which "
                    + "the members listen, as with a tunnel.")
    private AddressMap peerRoutes = AddressMap.NONE;

    /** Has no effect. The configuration files of release 0.6.0 may name it. */
    @Option(names = "--client-routes", hidden = true)
    String clientRoutes;

    @Option(
            names = "--snapshot-entries",
            paramLabel = "N",
            description = "The number of entries applied between two snapshots; default: by cost, 100,000 for a "
                    + "small state.")
    private Long snapshotEntries;

    @Option(
            names = "--election-timeout-millis",
            paramLabel = "N",
            description =
                    "The shortest time without a message from the leader after which a node starts an election; the"
                            + " longest is twice that. The leader sends three heartbeats in the shortest time. Must be"
                            + " the same on all members; default: 500.")
    private Long electionTimeoutMillis;

    @Option(
            names = "--election-priority",
            paramLabel = "N",
            description = "From 0, for the preferred leaders, to 10. The node waits so many further election timeouts "
                    + "before it starts an election. If it leads, it hands over to a stable voter with a lower "
                    + "number; default: 0.")
    private int electionPriority;

    @Option(
            names = "--divergence-policy",
            paramLabel = "POLICY",
            converter = DivergencePolicyConverter.class,
            description = "What this node does when it differs from the majority: report, halt-on-state or "
                    + "halt-on-any, which includes results, timers and events; default: halt-on-state.")
    private DivergencePolicy divergencePolicy = DivergencePolicy.HALT_ON_STATE;

    @Option(
            names = "--state-machine",
            paramLabel = "CLASS",
            description =
                    "Your own state machine, to run beside the store: a StateMachine or DurableStateMachine.Factory "
                            + "on SEAWORTHY_CLASSPATH with a public "
                            + "constructor without parameters, or CLASS::METHOD for a static method that returns one. "
                            + "Must be the same on all members; default: none.")
    String stateMachine;

    @Option(
            names = "--max-connections",
            paramLabel = "N",
            description = "How many connections of clients may be open; default: one per 128 KiB of heap, at least "
                    + "4096.")
    private int maxConnections = ClientLimits.DEFAULT.maxConnections();

    @Option(
            names = "--max-watch-streams",
            paramLabel = "N",
            description = "How many streams of watches may be open. jetcd needs one for each watcher; default: one "
                    + "per 16 KiB of heap, at least 16384.")
    private int maxWatchStreams = ClientLimits.DEFAULT.maxWatchStreams();

    @Option(
            names = "--max-watch-buffer-bytes",
            paramLabel = "N",
            description = "The memory for events that watchers have not read yet; default: a sixteenth of the heap, "
                    + "at least 16777216.")
    private long maxWatchBufferBytes = ClientLimits.DEFAULT.maxWatchBufferBytes();

    @Option(
            names = "--stop-at-end-of-input",
            description =
                    "Also stop when standard input ends, for a program that starts a node and may be " + "killed.")
    boolean stopAtEndOfInput;

    @Mixin
    private TlsOptions tls;

    @Mixin
    private ApiFlags api;

    /** Set by {@link EtcdPreprocessor}. */
    EtcdArguments etcdArguments = EtcdArguments.NONE;

    /** @throws BadInputException if a setting is invalid or missing */
    NodeSettings settings(Map<String, String> environment) {
        EtcdFlags etcd = EtcdFlags.read(etcdArguments, environment, NodeConfigKeys.sharedWithEtcd(), peers != null);
        // The addresses come last, because they open the data directory.
        Level logLevel =
                etcd.get("log-level").map(it -> it.as(NodeOptions::logLevel)).orElse(Level.INFO);
        ServerSettings server = tuning(etcd);
        if (peerTlsTransition) {
            etcd.warn("--peer-tls-transition is set: any host that can reach the peer port can act as a member,"
                    + " without a certificate; remove it once all members have certificates");
        }
        Optional<Path> named = etcd.unlessSet("data-dir", "--data", data)
                .map(it -> it.as(Path::of))
                .or(() -> Optional.ofNullable(data));
        if (peers != null || !etcd.describeMember()) {
            describe(server, required(named.orElse(null), "--data"), etcd);
            return new NodeSettings(server, logLevel, etcd.warnings(), Optional.empty(), etcd.rootPassword());
        }
        Path directory = named.orElseGet(() -> Path.of(InitialCluster.nameOf(etcd) + ".etcd"));
        boolean hasData = !FormationDirectory.isUnformed(directory);
        EtcdMember member = member(etcd, hasData);
        if (hasData) {
            member.describe(server, directory, checkedNodeId(directory, member.identity(directory)));
            return new NodeSettings(server, logLevel, etcd.warnings(), Optional.empty(), etcd.rootPassword());
        }
        if (id != null || clusterId != null) {
            throw new BadInputException(directory + " holds no data; a node forms or joins a cluster only without --id"
                    + " and --cluster-id, which describe existing data");
        }
        member.describe(server, directory, member.cluster().nodeId());
        if (!member.cluster().existing()) {
            // Only for a new cluster, because release 0.3.0 has run with these values.
            etcd.rootPassword().ifPresent(RootPassword::read);
        }
        FirstStart firstStart = member.firstStart(server, peerRoutes.byNode());
        return new NodeSettings(server, logLevel, etcd.warnings(), Optional.of(firstStart), etcd.rootPassword());
    }

    private static Level logLevel(String name) {
        return switch (name) {
            case "debug", "info", "warn", "error" -> Level.toLevel(name);
            case "panic", "fatal" -> Level.ERROR;
            default ->
                throw new IllegalArgumentException(
                        "expected debug, info, warn, error, panic or fatal, not \"" + name + "\"");
        };
    }

    private ServerSettings tuning(EtcdFlags etcd) {
        ServerSettings server = new ServerSettings();
        server.version = Version.number();
        server.peerRoutes = peerRoutes.byNode();
        server.divergencePolicy = divergencePolicy;
        server.electionPriority = electionPriority;
        etcd.unlessSet("election-timeout", "--election-timeout-millis", electionTimeoutMillis)
                .map(it -> it.as(Long::valueOf))
                .or(() -> Optional.ofNullable(electionTimeoutMillis))
                .ifPresent(millis -> server.electionTimeout = Duration.ofMillis(millis));
        if (snapshotEntries != null) {
            server.snapshotEntries = OptionalInt.of(Math.clamp(snapshotEntries, Integer.MIN_VALUE, Integer.MAX_VALUE));
        }
        try {
            server.api = api.toOptions(etcd);
            server.initialCorruptCheck = CorruptCheckFlags.checksInitially(etcd);
            server.clientLimits =
                    new ClientLimits(maxConnections, maxWatchStreams, api.maxConcurrentStreams(), maxWatchBufferBytes);
            server.checkRanges();
        } catch (IllegalArgumentException senseless) {
            throw new BadInputException("cannot start: " + senseless.getMessage(), senseless);
        }
        return server;
    }

    private EtcdMember member(EtcdFlags etcd, boolean hasData) {
        if (clients != null || listenPeer != null || listenClient != null) {
            throw new BadInputException("--clients, --listen-peer and --listen-client need --peers; with etcd's flags,"
                    + " use --advertise-client-urls, --listen-peer-urls and --listen-client-urls");
        }
        return new EtcdMember(
                etcd,
                new EtcdEndpoints.OwnOptions(
                        ownCertificates(),
                        memberNames,
                        clientsWithoutCertificate,
                        metricsOptions(it -> it),
                        plaintextAnywhere,
                        peerTlsTransition),
                hasData,
                new HealthPort(healthPort));
    }

    private void describe(ServerSettings server, Path directory, EtcdFlags etcd) {
        long self = checkedNodeId(directory, identity(directory));
        TreeMap<Long, HostPort> members = required(peers, "--peers").byNode();
        TreeMap<Long, HostPort> clientAddresses = required(clients, "--clients").byNode();
        HostNameResolver name = HostNameResolver.of(members, self);
        HostPort peer =
                name.listenAddress(required(listenPeer != null ? listenPeer : members.get(self), "--listen-peer"));
        HostPort client = name.listenAddress(
                required(listenClient != null ? listenClient : clientAddresses.get(self), "--listen-client"));
        if (!members.keySet().equals(clientAddresses.keySet())) {
            throw new BadInputException("--peers and --clients must name the same nodes, not " + members.keySet()
                    + " and " + clientAddresses.keySet());
        }
        Optional<TlsFiles> certificates = certificates();
        if (certificates.isEmpty() && !plaintextAnywhere) {
            requireLoopback(peer);
            requireLoopback(client);
        }
        server.directory = directory;
        server.listenPeer = peer;
        server.peers = members;
        server.clients = clientAddresses;
        server.tls = certificates;
        server.plaintextAnywhere = plaintextAnywhere;
        server.ops = new HealthPort(healthPort).addTo(metricsOptions(name::listenAddress), etcd::warn);
        server.clientEndpoints = ClientEndpoints.of(
                client,
                certificates,
                clientsWithoutCertificate ? ClientCertificates.OPTIONAL : ClientCertificates.REQUIRED);
        server.peerPort = new PeerPortOptions(List.of(), AllowedNames.ANY, peerTlsTransition);
    }

    private Optional<OpsOptions> metricsOptions(UnaryOperator<HostPort> listenAddress) {
        return Optional.ofNullable(metrics).map(it -> new OpsOptions(listenAddress.apply(it), metricsPlaintext));
    }

    private long checkedNodeId(Path directory, StoreIdentity identity) {
        require(directory, "node", id, identity.member().nodeId());
        require(directory, "cluster", clusterId, identity.clusterId());
        return identity.member().nodeId();
    }

    private static void requireLoopback(HostPort listen) {
        InetSocketAddress where = new InetSocketAddress(listen.host(), listen.port());
        if (!where.isUnresolved() && !where.getAddress().isLoopbackAddress()) {
            throw new BadInputException("without certificates, a node listens only on the loopback interface, not at "
                    + listen + ": set tls-cert, tls-key and tls-authorities, or set plaintext-anywhere=true if "
                    + "any host that can reach the ports may read and write everything");
        }
    }

    private static StoreIdentity identity(Path directory) {
        try {
            return DataDirectory.identityOf(directory);
        } catch (StoreException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }

    private static void require(Path directory, String what, Long wanted, long found) {
        if (wanted != null && wanted != found) {
            throw new BadInputException(
                    directory + " belongs to " + what + " " + found + ", not to " + what + " " + wanted);
        }
    }

    private static <T> T required(T value, String name) {
        if (value == null) {
            throw new BadInputException(
                    name + " is required, as an option, in the environment, or in the file of --config");
        }
        return value;
    }

    private Optional<TlsFiles> ownCertificates() {
        Optional<TlsFiles> files = tls.files();
        if (files.isPresent() && !files.get().hasCertificate()) {
            throw new BadInputException(TlsOptions.ALL_THREE);
        }
        return files;
    }

    private Optional<TlsFiles> certificates() {
        Optional<TlsFiles> files = ownCertificates();
        if (clientsWithoutCertificate && files.isEmpty()) {
            throw new BadInputException("--clients-without-certificate is about TLS: set --tls-cert, --tls-key and "
                    + "--tls-authorities, too");
        }
        if ((memberNames || peerTlsTransition) && files.isEmpty()) {
            throw new BadInputException((memberNames ? "--tls-member-names" : "--peer-tls-transition")
                    + " needs certificates: set --tls-cert, --tls-key and --tls-authorities");
        }
        return memberNames ? files.map(TlsFiles::withNodeNames) : files;
    }
}
