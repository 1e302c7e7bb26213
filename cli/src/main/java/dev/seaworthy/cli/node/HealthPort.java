package dev.seaworthy.cli.node;

import dev.seaworthy.cli.common.BadInputException;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.ops.OpsOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The port of {@code --health-port}, or 0. The image sets it, so it yields to every other use of that port. */
record HealthPort(int port) {
    private static final String HOST = "127.0.0.1";
    private static final Set<String> OVERLAPPING_HOSTS = Set.of(HOST, "localhost", "0.0.0.0", "::");

    HealthPort {
        if (port < 0 || port > 65_535) {
            throw new BadInputException("--health-port must be from 0 to 65535, not " + port);
        }
    }

    Optional<OpsOptions> addTo(Optional<OpsOptions> metrics, Consumer<String> warnings) {
        if (port == 0 || metrics.stream().flatMap(it -> it.all().stream()).anyMatch(this::overlaps)) {
            return metrics;
        }
        try (ServerSocket trial = new ServerSocket()) {
            trial.bind(new InetSocketAddress(InetAddress.getAllByName(HOST)[0], port));
        } catch (IOException e) {
            warnings.accept("ignoring --health-port: cannot listen at " + HOST + ":" + port + ": " + e.getMessage());
            return metrics;
        }
        OpsOptions local = new OpsOptions(new HostPort(HOST, port), true);
        return Optional.of(metrics.map(it -> it.and(local)).orElse(local));
    }

    private boolean overlaps(OpsOptions other) {
        return other.listen().port() == port
                && OVERLAPPING_HOSTS.contains(other.listen().host());
    }
}
