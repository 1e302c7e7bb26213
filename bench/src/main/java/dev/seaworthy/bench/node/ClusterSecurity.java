package dev.seaworthy.bench.node;

import dev.seaworthy.node.transport.HostPort;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * How the servers of a benchmark and their clients connect.
 *
 * @param scheme that of etcd's URLs
 */
record ClusterSecurity(String scheme, List<String> nodeFlags, List<String> etcdFlags, ChannelCredentials client) {
    static final ClusterSecurity PLAINTEXT =
            new ClusterSecurity("http", List.of(), List.of(), InsecureChannelCredentials.create());

    /** Mutual TLS for clients and peers. All use one self-signed certificate, which openssl writes to this folder. */
    static ClusterSecurity tls(Path folder) throws IOException, InterruptedException {
        File certificate = folder.resolve("cert.pem").toFile();
        File key = folder.resolve("key.pem").toFile();
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bench"
                + " -addext subjectAltName=IP:127.0.0.1 -out cert.pem -keyout key.pem";
        Process openssl = new ProcessBuilder(command.split(" "))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (openssl.waitFor() != 0) {
            throw new IOException("openssl has made no certificate: " + output);
        }
        return new ClusterSecurity(
                "https",
                List.of("--tls-cert=" + certificate, "--tls-key=" + key, "--tls-authorities=" + certificate),
                Stream.of(
                                "cert-file=" + certificate,
                                "key-file=" + key,
                                "trusted-ca-file=" + certificate,
                                "client-cert-auth")
                        .flatMap(flag -> Stream.of("--" + flag, "--peer-" + flag))
                        .toList(),
                TlsChannelCredentials.newBuilder()
                        .keyManager(certificate, key)
                        .trustManager(certificate)
                        .build());
    }

    /** Opens a new connection whose callbacks run on the thread that reads the answers. */
    ManagedChannel connect(HostPort address) {
        return NettyChannelBuilder.forAddress(address.host(), address.port(), client)
                .directExecutor()
                .disableRetry()
                .build();
    }

    String url(HostPort address) {
        return scheme + "://" + address;
    }
}
