package dev.seaworthy.cli.common;

import dev.seaworthy.client.Credentials;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A second cluster, from which something comes. */
public final class SourceOptions {
    @Option(
            names = "--from",
            paramLabel = "HOST:PORT,...",
            split = ",",
            required = true,
            converter = HostPortConverter.class,
            description = "The addresses at which members of the etcd listen for clients.")
    private List<HostPort> endpoints;

    @Option(
            names = "--from-tls-cert",
            paramLabel = "PEM",
            converter = TlsOptions.FilePath.class,
            description = "The certificate to present to the etcd.")
    private Path certificate;

    @Option(
            names = "--from-tls-key",
            paramLabel = "PEM",
            converter = TlsOptions.FilePath.class,
            description = "The private key of that certificate, as PKCS#8, PKCS#1 or SEC 1, without a password.")
    private Path key;

    @Option(
            names = "--from-tls-authorities",
            paramLabel = "PEM",
            converter = TlsOptions.FilePath.class,
            description = "The certificates of the authorities, one of which must have signed the etcd's certificate.")
    private Path authorities;

    @Option(
            names = "--from-user",
            paramLabel = "NAME:PASSWORD",
            converter = CredentialsConverter.class,
            defaultValue = "${env:SEAWORTHY_FROM_USER}",
            description =
                    "The user root of the etcd, if it has authentication enabled. Others can see the command line, "
                            + "so better set the variable SEAWORTHY_FROM_USER.")
    private Credentials user;

    /**
     * A client of it, which the caller closes.
     *
     * @throws BadInputException if the certificates cannot be used
     */
    public KvClient connect(Duration timeout) {
        try {
            return new KvClient(
                    endpoints,
                    TlsOptions.files("--from-", certificate, key, authorities),
                    timeout,
                    Optional.ofNullable(user));
        } catch (IOException e) {
            throw new BadInputException(e.getMessage(), e);
        }
    }
}
