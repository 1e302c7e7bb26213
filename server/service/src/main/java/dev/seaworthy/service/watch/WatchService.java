package dev.seaworthy.service.watch;

import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.server.api.CallListener;
import dev.seaworthy.server.api.Credentials;
import dev.seaworthy.server.api.OpenStream;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.service.call.GrpcCall;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.Headers;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** etcd's Watch service. The server core admits a stream, and the watch core serves it. */
public final class WatchService extends WatchGrpc.WatchImplBase {
    private final WatchDispatcher watches;
    private final WatchStreamLimit limit;
    private final Headers headers;
    private final Supplier<Executor> connection;

    /** @param connection provides the thread of the current call's connection */
    public WatchService(
            WatchDispatcher watches, WatchStreamLimit limit, Headers headers, Supplier<Executor> connection) {
        this.watches = watches;
        this.limit = limit;
        this.headers = headers;
        this.connection = connection;
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
        GrpcCall call = GrpcCall.current();
        Status admission = limit.acquire();
        Runnable onEnd = () -> {
            if (admission.isOk()) {
                limit.release();
            }
            call.close();
        };
        // No request is read before the stream is opened.
        AtomicReference<Credentials.Verified> caller = new AtomicReference<>();
        GrpcWatchStream stream = new GrpcWatchStream(
                watches,
                (ServerCallStreamObserver<WatchResponse>) client,
                connection.get(),
                headers,
                new GrpcWatchStream.Hooks(() -> call.core().recordTokenUse(caller.get()), call::reset, onEnd));
        if (!admission.isOk()) {
            stream.end(admission);
            return stream;
        }
        // jetcd sends its token in this header, Patroni in the other one.
        OpenStream open = call.origin().hasTokenHeader() ? OpenStream.WATCH_REPORTING_TOKEN : OpenStream.WATCH;
        call.submit(open, 0, new CallListener<>() {
            @Override
            public void onStreamOpened(Credentials.Verified verified) {
                caller.set(verified);
                stream.onOpened(verified);
            }

            @Override
            public void onOutcome(Outcome<Void> outcome, boolean reserved) {
                stream.end(EtcdErrors.failure(outcome).getStatus());
            }
        });
        return stream;
    }
}
