package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import io.grpc.stub.BlockingClientCall;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Progress notifications, as Kubernetes uses them. */
@Timeout(60)
class WatchProgressTest {
    @TempDir
    Path home;

    @Test
    void idleWatchIsNotifiedOfProgressAtTheConfiguredInterval() throws Exception {
        try (Servers servers = new Servers(home, 1, Duration.ofSeconds(20))) {
            servers.stop(1);
            ApiOptions api = ApiOptions.DEFAULT.withWatchProgressNotifyInterval(Duration.ofMillis(100));
            servers.start(1, it -> it.api = api, null);
            BlockingClientCall<WatchRequest, WatchResponse> stream =
                    WatchGrpc.newBlockingV2Stub(servers.channel(1)).watch();
            stream.write(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("quiet"))
                            .setProgressNotify(true))
                    .build());
            assertTrue(stream.read().getCreated());

            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("other"))
                    .build();
            long revision = servers.kv(1).put(put).getHeader().getRevision();

            WatchResponse progress;
            do {
                progress = stream.read();
                assertEquals(0, progress.getEventsCount());
            } while (progress.getHeader().getRevision() < revision);
        }
    }
}
