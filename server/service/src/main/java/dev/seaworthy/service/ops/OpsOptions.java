package dev.seaworthy.service.ops;

import dev.seaworthy.node.transport.HostPort;
import java.util.List;
import java.util.stream.Stream;

/**
 * The HTTP endpoint for health probes and metrics. Immutable.
 *
 * @param listen its address
 * @param plaintext whether it uses plaintext on any network, regardless of the other endpoints. Otherwise it uses their
 *     certificates or, if there are none, plaintext on the loopback interface only
 * @param more further endpoints of a member, with the same pages
 */
public record OpsOptions(HostPort listen, boolean plaintext, List<OpsOptions> more) {
    public OpsOptions {
        more = List.copyOf(more);
    }

    /** A single endpoint. */
    public OpsOptions(HostPort listen, boolean plaintext) {
        this(listen, plaintext, List.of());
    }

    /** Returns a copy with a further endpoint. */
    public OpsOptions and(OpsOptions other) {
        return new OpsOptions(
                listen,
                plaintext,
                Stream.concat(more.stream(), Stream.of(other)).toList());
    }

    /** This endpoint, and then the further ones. */
    public List<OpsOptions> all() {
        return Stream.concat(
                        Stream.of(new OpsOptions(listen, plaintext)),
                        more.stream().flatMap(it -> it.all().stream()))
                .toList();
    }
}
