package dev.seaworthy.torture;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * How clients reach the cluster.
 *
 * @param nodes the client address of each node
 * @param user the user to log in as; empty if authentication is disabled
 * @param groups the number of groups, with ids from 1, if the nodes are hosts; 0 if they are members
 */
public record Endpoints(TreeMap<Long, HostPort> nodes, Optional<Credentials> user, int groups) {
    /** What the keys of each group begin with. */
    List<String> keyPrefixes() {
        return groups == 0
                ? List.of("")
                : IntStream.rangeClosed(1, groups)
                        .mapToObj(HostStoreClient::prefixOf)
                        .toList();
    }

    /** Returns a client of one node, or of all. */
    StoreClient store(List<HostPort> addresses, Duration timeout) throws IOException {
        KvClient client = connect(addresses, timeout);
        if (groups == 0) {
            return new MemberStoreClient(client);
        }
        String[] all = nodes.values().stream().map(HostPort::toString).toArray(String[]::new);
        return new HostStoreClient(new GroupClient(ConnectOptions.of(all).withTimeout(timeout)), client, addresses);
    }

    /** Returns a client that uses only these nodes. */
    KvClient connect(List<HostPort> addresses, Duration timeout) throws IOException {
        return new KvClient(addresses, Optional.empty(), timeout, user);
    }
}
