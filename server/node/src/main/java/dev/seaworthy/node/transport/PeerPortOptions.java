package dev.seaworthy.node.transport;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Further settings of the port for members. Not part of the supported API. Immutable.
 *
 * @param moreAddresses where to listen besides the first address
 * @param allowedNames the names that a member's certificate must have
 * @param tlsOptional whether a node with certificates also accepts plaintext on any network, and connects in plaintext
 *     to a member with which TLS fails
 */
@ApiStatus.Internal
public record PeerPortOptions(List<HostPort> moreAddresses, AllowedNames allowedNames, boolean tlsOptional) {
    /** One address, any name, and no plaintext beside TLS. */
    public static final PeerPortOptions DEFAULT = new PeerPortOptions(List.of(), AllowedNames.ANY, false);

    public PeerPortOptions {
        moreAddresses = List.copyOf(moreAddresses);
    }
}
