package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.client.ConnectOptions;
import dev.seaworthy.client.GroupClient;
import dev.seaworthy.client.SeaworthyClient;
import dev.seaworthy.client.SeaworthyException;
import dev.seaworthy.kv.store.KvStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has lost its disk can form a second cluster at an address that clients know. */
class SecondClusterTest {
    @TempDir
    Path home;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable it : open.reversed()) {
            it.close();
        }
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.add(resource);
        return resource;
    }

    private EmbeddedCluster store(int size) throws IOException {
        return opened(EmbeddedCluster.startKeyValueStore(home.resolve("cluster" + open.size()), size));
    }

    private void storeAt(List<String> addresses) throws IOException {
        opened(EmbeddedCluster.start(
                home.resolve("cluster" + open.size()),
                addresses.size(),
                (id, it) -> it.keyValueStore(ApiOptions.DEFAULT).clientAddress(addresses.get(id.intValue() - 1))));
    }

    private SeaworthyClient clientOf(ConnectOptions options) {
        return opened(new SeaworthyClient(options));
    }

    private static ConnectOptions both(ConnectOptions first, ConnectOptions second) {
        return ConnectOptions.of(Stream.concat(first.members().stream(), second.members().stream())
                .toArray(String[]::new));
    }

    private static Optional<String> read(SeaworthyClient client) {
        return client.get("key").join().map(it -> it.value().toString());
    }

    @Test
    void newClientRefusesEndpointsOfTwoClustersUntilOneIsStopped() throws Exception {
        EmbeddedCluster original = store(2);
        EmbeddedCluster empty = store(1);
        clientOf(original.connectOptions()).put("key", "old").join();
        SeaworthyClient client = clientOf(both(empty.connectOptions(), original.connectOptions()));

        Throwable failure = assertThrows(CompletionException.class, client.put("key", "new")::join)
                .getCause();
        assertEquals(
                SeaworthyException.Kind.REFUSED,
                assertInstanceOf(SeaworthyException.class, failure).kind());
        assertTrue(failure.getMessage().contains("belong to different clusters"), failure::getMessage);
        assertEquals(Optional.empty(), read(clientOf(empty.connectOptions())));

        empty.close();
        assertEquals(Optional.of("old"), read(client));
    }

    @Test
    void runningClientStaysWithItsCluster() throws Exception {
        EmbeddedCluster original = store(3);
        SeaworthyClient client = clientOf(original.connectOptions());
        client.put("key", "old").join();

        original.stop(1);
        String first = original.connectOptions().members().getFirst();
        storeAt(List.of(first));

        assertEquals(Optional.of("old"), read(client));
        client.put("key", "new").join();
        assertEquals(Optional.empty(), read(clientOf(ConnectOptions.of(first))));
    }

    @Test
    void runningClientFollowsWhenAllEndpointsChangeTogether() throws Exception {
        EmbeddedCluster original = store(2);
        SeaworthyClient client = clientOf(original.connectOptions());
        client.put("key", "old").join();

        original.close();
        storeAt(original.connectOptions().members());
        clientOf(original.connectOptions()).put("key", "restored").join();

        assertEquals(Optional.of("restored"), read(client));
    }

    @Test
    void clientOfHostsRefusesEndpointsOfTwoClusters() throws Exception {
        GroupClient client = opened(new GroupClient(both(hosts("a"), hosts("b"))));

        String message = assertThrows(CompletionException.class, client.createGroup(1, 1)::join)
                .getMessage();
        assertTrue(message.contains("belong to different clusters"), message);
    }

    private ConnectOptions hosts(String name) throws IOException {
        return opened(EmbeddedGroupCluster.start(
                        home.resolve(name), 1, (_, it) -> it.stateMachines(_ -> new KvStateMachine())))
                .connectOptions();
    }
}
