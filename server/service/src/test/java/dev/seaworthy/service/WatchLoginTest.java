package dev.seaworthy.service;

import static dev.seaworthy.service.AnyMethod.OK;
import static dev.seaworthy.service.AnyMethod.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.Credentials;
import dev.seaworthy.client.LoginInterceptor;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.service.remote.KvClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Watches of clients that have connected before authentication was enabled, and so have no token. */
@Timeout(60)
@Tag("slow")
class WatchLoginTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path home;

    @Test
    void clientWithCredentialsLogsInAndOneWithoutIsAskedToAuthenticate() throws Exception {
        try (Servers servers = new Servers(home, 1, TIMEOUT);
                KvClient anonymous = new KvClient(servers.addresses(), Optional.empty(), TIMEOUT);
                KvClient root = new KvClient(
                        servers.addresses(), Optional.empty(), TIMEOUT, Optional.of(new Credentials("root", "pw")))) {
            long before = root.callMutating(
                            KVGrpc.getPutMethod(),
                            PutRequest.newBuilder().setKey(KEY).build())
                    .getHeader()
                    .getRevision();
            Users.enable(servers.channel(1));
            assertEquals(OK, outcome(servers.as("root", 1), "KV/Put", "key: 'k'"));
            WatchCreateRequest next = WatchCreateRequest.newBuilder()
                    .setKey(KEY)
                    .setStartRevision(before + 1)
                    .build();

            // Ends normally with its first event.
            root.watch(next, events -> false).end().get();

            var refused = assertThrows(
                    ExecutionException.class,
                    anonymous.watch(next, events -> false).end()::get);
            assertEquals(
                    "rpc error: code = InvalidArgument desc = " + LoginInterceptor.USER_EMPTY.getDescription(),
                    refused.getCause().getMessage());
        }
    }
}
