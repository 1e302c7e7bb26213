package dev.seaworthy.service;

import dev.seaworthy.node.transport.HostPort;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The checks that the builders of servers share. Each throws {@link IllegalArgumentException}. */
final class BuilderChecks {
    private BuilderChecks() {}

    /** Returns a copy of the peer addresses of a cluster. */
    static SortedMap<Long, HostPort> checkedMembers(Map<Long, HostPort> addresses) {
        addresses.forEach((id, address) -> {
            require(id > 0, "node ids begin at 1, not at " + id);
            require(
                    address.port() != 0 || addresses.size() == 1,
                    "the other members cannot reach node " + id
                            + " at port 0: choose a port, or use EmbeddedCluster in a test");
        });
        require(
                Set.copyOf(addresses.values()).size() == addresses.size(),
                "each member needs an address of its own: " + addresses);
        return new TreeMap<>(addresses);
    }

    static Duration checkedRequestTimeout(Duration timeout) {
        require(timeout.compareTo(Duration.ZERO) > 0, "the request timeout must be positive, not " + timeout);
        return timeout;
    }

    static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
