package dev.seaworthy.cli.etcdflags;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.node.transport.AllowedNames;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.node.transport.PeerPortOptions;
import dev.seaworthy.node.transport.TlsFiles;
import dev.seaworthy.service.ClientEndpoints;
import dev.seaworthy.service.net.ClientCertificates;
import dev.seaworthy.service.ops.OpsOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ports and certificates that etcd's flags describe. As in etcd, the scheme of each URL decides whether its port
 * uses TLS.
 *
 * @param listenPeer the first address at which to listen for members
 * @param peerTls the certificates for members; plaintext if empty
 * @param metrics the ports for probes and metrics
 * @param peerPort further settings of the port for members
 */
public record EtcdEndpoints(
        HostPort listenPeer,
        Optional<TlsFiles> peerTls,
        ClientEndpoints clients,
        Optional<OpsOptions> metrics,
        PeerPortOptions peerPort) {
    private static final List<EtcdUrl> DEFAULT_CLIENT_URLS = List.of(EtcdUrl.parse("http://localhost:2379"));

    /**
     * The node's own options for the same purposes.
     *
     * @param tls the files of {@code --tls-*}, for https URLs that have no certificate in etcd's flags
     * @param metrics the port of {@code --metrics}
     */
    public record OwnOptions(
            Optional<TlsFiles> tls,
            boolean memberNames,
            boolean clientsWithoutCertificate,
            Optional<OpsOptions> metrics,
            boolean plaintextAnywhere,
            boolean peerTlsTransition) {}

    /** @throws BadInputException if the flags are invalid or contradict each other */
    public static EtcdEndpoints of(EtcdFlags flags, InitialCluster cluster, OwnOptions own) {
        List<EtcdUrl> peers = peerUrls(flags, cluster, own);
        boolean peersUseTls = peers.get(0).encrypted() || own.peerTlsTransition();
        List<EtcdUrl> clients =
                flags.get("listen-client-urls").map(EtcdEndpoints::listenUrls).orElse(DEFAULT_CLIENT_URLS);
        List<EtcdUrl> metrics = flags.unlessSet(
                        "listen-metrics-urls", "--metrics", own.metrics().orElse(null))
                .map(EtcdEndpoints::listenUrls)
                .orElse(List.of());
        Stream.concat(peers.stream(), clients.stream())
                .filter(url -> !url.encrypted() && !url.isLoopback() && !own.plaintextAnywhere())
                .forEach(url -> flags.warn(url + " is plaintext: any host that can reach it can read and write"
                        + " everything that authentication does not protect; use https URLs and certificates"));

        if (own.memberNames() && !peersUseTls) {
            throw new BadInputException("--tls-member-names needs an https peer URL and certificates");
        }
        boolean clientsUseTls =
                Stream.concat(clients.stream(), metrics.stream()).anyMatch(EtcdUrl::encrypted);
        ClientEndpoints endpoints = new ClientEndpoints(
                clients.stream()
                        .map(url -> new ClientEndpoints.Listener(url.address(), url.encrypted()))
                        .toList(),
                advertisedUrls(flags, clients).stream().map(EtcdUrl::toString).toList(),
                tls(flags, "", clientsUseTls, own),
                clientCertificates(flags, own),
                TlsRestrictionFlags.of(flags));
        return new EtcdEndpoints(
                peers.get(0).address(),
                tls(flags, "peer-", peersUseTls, own).map(it -> own.memberNames() ? it.withNodeNames() : it),
                endpoints,
                metrics.stream()
                        .map(url -> new OpsOptions(url.address(), !url.encrypted()))
                        .reduce(OpsOptions::and)
                        .or(own::metrics),
                new PeerPortOptions(
                        peers.stream().skip(1).map(EtcdUrl::address).toList(),
                        allowedNames(flags, peersUseTls),
                        own.peerTlsTransition()));
    }

    private static List<EtcdUrl> peerUrls(EtcdFlags flags, InitialCluster cluster, OwnOptions own) {
        Optional<Setting> listen = flags.get("listen-peer-urls");
        List<EtcdUrl> urls = listen.map(EtcdEndpoints::listenUrls).orElse(List.of(cluster.peerUrl()));
        for (EtcdUrl url : urls) {
            if (url.encrypted() != cluster.peerUrl().encrypted() && !own.peerTlsTransition()) {
                throw listen.orElseThrow()
                        .error(url + " has another scheme than the advertised " + cluster.peerUrl()
                                + "; use the same in both");
            }
        }
        return urls;
    }

    private static AllowedNames allowedNames(EtcdFlags flags, boolean encrypted) {
        Optional<Setting> commonNames = flags.get("peer-cert-allowed-cn");
        Optional<Setting> hosts = flags.get("peer-cert-allowed-hostname");
        Optional<Setting> either = commonNames.or(() -> hosts);
        if (either.isPresent() && !encrypted) {
            throw either.get()
                    .error("certificates cannot be checked, because no peer URL is https; change the"
                            + " URLs, or remove the flag");
        }
        return new AllowedNames(
                commonNames.map(it -> it.asList(name -> name)).orElse(List.of()),
                hosts.map(it -> it.asList(name -> name)).orElse(List.of()));
    }

    private static List<EtcdUrl> listenUrls(Setting listen) {
        List<EtcdUrl> urls = listen.asList(EtcdUrl::parse);
        List<HostPort> fixed = urls.stream()
                .map(EtcdUrl::address)
                .filter(address -> address.port() != 0)
                .toList();
        if (fixed.stream().distinct().count() < fixed.size()) {
            throw listen.error("one port cannot serve both http and https; give each its own");
        }
        return urls;
    }

    private static List<EtcdUrl> advertisedUrls(EtcdFlags flags, List<EtcdUrl> listening) {
        Optional<Setting> advertised = flags.get("advertise-client-urls");
        if (advertised.isEmpty() && listening.stream().anyMatch(EtcdUrl::isWildcard)) {
            throw new BadInputException("--advertise-client-urls is required: clients cannot connect to " + listening);
        }
        List<EtcdUrl> urls = advertised.map(it -> it.asList(EtcdUrl::parse)).orElse(listening);
        if (urls.size() > ClientEndpoints.ADVERTISED_URLS_MAX) {
            throw new BadInputException("a member advertises at most " + ClientEndpoints.ADVERTISED_URLS_MAX
                    + " client URLs; list fewer in --advertise-client-urls");
        }
        return urls;
    }

    /** @param prefix {@code peer-} for the flags for members, empty for those for clients */
    private static Optional<TlsFiles> tls(EtcdFlags flags, String prefix, boolean used, OwnOptions own) {
        Optional<Setting> certificate = flags.get(prefix + "cert-file");
        Optional<Setting> key = flags.get(prefix + "key-file");
        Optional<Setting> authorities = flags.get(prefix + "trusted-ca-file");
        Optional<Setting> verify = flags.get(prefix + "client-cert-auth").filter(Setting::asBoolean);
        String side = prefix.isEmpty() ? "client" : "peer";
        if (!used) {
            if (verify.isPresent()) {
                throw verify.get()
                        .error("certificates cannot be checked, because no " + side + " URL is https; change the"
                                + " URLs, or remove the flag");
            }
            if (own.tls().isPresent()) {
                flags.ignore("--tls-cert for " + side + "s", "no " + side + " URL is https");
            }
            Stream.of(certificate, key, authorities)
                    .flatMap(Optional::stream)
                    .forEach(it -> flags.ignore(it.origin(), "no " + side + " URL is https"));
            return Optional.empty();
        }
        if (own.tls().isPresent() && Stream.of(certificate, key, authorities).allMatch(Optional::isEmpty)) {
            return own.tls();
        }
        if (certificate.isEmpty() || key.isEmpty()) {
            String cause = own.peerTlsTransition() && !prefix.isEmpty()
                    ? "--peer-tls-transition"
                    : "an https " + side + " URL";
            throw new BadInputException(cause + " needs --" + prefix + "cert-file and --" + prefix + "key-file");
        }
        if (authorities.isEmpty() && (verify.isPresent() || !prefix.isEmpty())) {
            throw new BadInputException("--" + prefix + "trusted-ca-file is required to verify the certificates of "
                    + side + "s; the authorities of the operating system are not used");
        }
        Path certificateFile = certificate.get().asReadableFile();
        // Without authorities, clients are not asked for a certificate, so nothing is verified against this file.
        Path trusted = authorities.map(Setting::asReadableFile).orElse(certificateFile);
        return Optional.of(TlsFiles.of(certificateFile, key.get().asReadableFile(), trusted));
    }

    /** In etcd, authorities alone make a certificate mandatory; {@code --client-cert-auth} makes it name a user. */
    private static ClientCertificates clientCertificates(EtcdFlags flags, OwnOptions own) {
        boolean ownFiles = flags.get("cert-file").isEmpty();
        if (!ownFiles && flags.get("trusted-ca-file").isEmpty()) {
            return ClientCertificates.NOT_REQUESTED;
        }
        if (own.clientsWithoutCertificate()) {
            return ClientCertificates.OPTIONAL;
        }
        return flags.get("client-cert-auth").map(Setting::asBoolean).orElse(ownFiles)
                ? ClientCertificates.REQUIRED
                : ClientCertificates.REQUIRED_WITHOUT_USER;
    }
}
