package dev.seaworthy.service;

import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.service.ops.Meters;
import io.grpc.Context;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** etcd's Watch service. Every member serves it from its own state, whether or not there is a leader. */
final class WatchService extends WatchGrpc.WatchImplBase {
    private static final Duration CLEANUP_INTERVAL = Duration.ofMillis(500);

    private final Watching watching;
    private final Headers headers;
    private final Meters meters;
    private final Supplier<Executor> connection;
    /** The open streams, and whether each requires a leader. Used on the watchers' thread only. */
    private final Map<WatchStream, Boolean> streams = new LinkedHashMap<>();

    /** @param connection provides the thread of the current call's connection */
    WatchService(Watching watching, Headers headers, Meters meters, Supplier<Executor> connection) {
        this.watching = watching;
        this.headers = headers;
        this.meters = meters;
        this.connection = connection;
    }

    /** Whether a call is one of this service. */
    static boolean isWatch(ServerCall<?, ?> call) {
        return WatchGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
    }

    /** Starts the periodic tasks, which end with the timer. */
    void start(ScheduledExecutorService timer, Duration progressInterval) {
        PeriodicTask.schedule(
                timer, "the cleanup of watch streams", CLEANUP_INTERVAL, () -> watching.execute(this::endEmptyStreams));
        PeriodicTask.schedule(
                timer,
                "the notification of progress",
                progressInterval,
                () -> watching.execute(this::notifyOfProgress));
    }

    private void notifyOfProgress() {
        streams.keySet().forEach(WatchStream::notifyOfProgress);
    }

    /** Patroni overlooks a cancelled watch, and opens another as soon as the stream ends: hence not at once. */
    private void endEmptyStreams() {
        streams.keySet().stream().filter(WatchStream::isOver).toList().forEach(stream -> end(stream, Status.OK));
    }

    /** Ends the streams that require a leader, and such calls that wait for a lock or observe an election. */
    void endStreamsThatRequireLeader() {
        watching.execute(() -> {
            List.copyOf(streams.keySet()).stream()
                    .filter(streams::get)
                    .forEach(stream -> end(stream, EtcdErrors.NO_LEADER));
            watching.lostLeader();
        });
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> observer) {
        ServerCallStreamObserver<WatchResponse> client = (ServerCallStreamObserver<WatchResponse>) observer;
        WatchStream stream = new WatchStream(watching, client, connection.get(), headers, meters);
        boolean requires = CallMarks.requiresLeader(Context.current());
        client.disableAutoRequest();
        client.setOnReadyHandler(() -> watching.execute(stream::send));
        client.setOnCancelHandler(() -> watching.execute(() -> end(stream, Status.CANCELLED)));
        watching.execute(() -> {
            streams.put(stream, requires);
            count();
            if (watching.isStopped()) {
                end(stream, EtcdErrors.STOPPED);
            } else {
                client.request(1);
            }
        });
        return new StreamObserver<>() {
            @Override
            public void onNext(WatchRequest request) {
                watching.execute(() -> {
                    stream.handle(request);
                    count();
                });
            }

            @Override
            public void onError(Throwable gone) {
                watching.execute(() -> end(stream, Status.CANCELLED));
            }

            @Override
            public void onCompleted() {
                // As in etcd, a client that has nothing more to ask still gets its events.
                watching.execute(stream::halfClose);
            }
        };
    }

    private void end(WatchStream stream, Status reason) {
        if (streams.remove(stream) != null) {
            stream.end(reason);
            count();
        }
    }

    private void count() {
        meters.watching(streams.size(), watching.watches());
    }

    /** Ends all streams, also those that are only arriving, because the member stops. Clients go on at another one. */
    void stop() {
        watching.execute(() -> {
            watching.stop();
            List.copyOf(streams.keySet()).forEach(stream -> end(stream, EtcdErrors.STOPPED));
        });
    }
}
