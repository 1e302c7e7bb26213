package dev.seaworthy.service.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.kv.Put;
import dev.seaworthy.kv.codec.KvCodec;
import dev.seaworthy.kv.mvcc.StoreView;
import dev.seaworthy.kv.store.KvStateMachine;
import dev.seaworthy.server.api.Credentials.Verified;
import dev.seaworthy.server.watch.WatchLimits;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.protocol.EtcdErrors;
import dev.seaworthy.service.protocol.Headers;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GrpcWatchStreamTest {
    private static final byte[] KEY = {'k'};
    private static final WatchRequest CREATE = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFrom(KEY)))
            .build();

    private final KvStateMachine machine = new KvStateMachine();
    private final ScheduledExecutorService thread = WatchDispatcher.newExecutor(Thread::new);
    private final WatchDispatcher dispatcher = new WatchDispatcher(
            machine.view(),
            thread,
            WatchLimits.of(3 << 19, Duration.ofMinutes(10).toNanos()),
            new WatchBufferMeters(1 << 20, new Meters()),
            new Meters());
    private final RecordingCall call = new RecordingCall();
    private final Queue<Runnable> connection = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger ends = new AtomicInteger();

    private GrpcWatchStream stream(Executor connectionThread) {
        Headers headers = new Headers(1, 1, () -> 0);
        GrpcWatchStream.Hooks hooks =
                new GrpcWatchStream.Hooks(requests::incrementAndGet, () -> {}, ends::incrementAndGet);
        return new GrpcWatchStream(dispatcher, call, connectionThread, headers, hooks);
    }

    private void awaitQueuedEvents() throws Exception {
        thread.submit(() -> {}).get();
    }

    @AfterEach
    void shutdownDoesNotWaitForTheTimer() throws Exception {
        thread.shutdown();
        assertTrue(thread.awaitTermination(30, TimeUnit.SECONDS));
    }

    @Test
    void streamThatEndsBeforeItIsOpenedIsNeverRead() throws Exception {
        GrpcWatchStream stream = stream(Runnable::run);
        stream.end(EtcdErrors.STOPPED);
        stream.onOpened(Verified.ANONYMOUS);
        call.onCancel.run();
        awaitQueuedEvents();
        assertEquals(EtcdErrors.STOPPED, call.closed.getNow(null));
        assertEquals(List.of(0, 1), List.of(call.requested, ends.get()));
    }

    @Test
    void streamThatIsHalfClosedBeforeItIsOpenedIsCompleted() throws Exception {
        GrpcWatchStream stream = stream(Runnable::run);
        stream.onCompleted();
        stream.onOpened(Verified.ANONYMOUS);
        assertEquals(Status.OK, call.closed.get());
        awaitQueuedEvents();
        assertEquals(1, ends.get());
    }

    @Test
    void busyConnectionHoldsBackEventsAndGetsThemAllAfterwards() throws Exception {
        GrpcWatchStream stream = stream(connection::add);
        stream.onOpened(Verified.ANONYMOUS);
        for (int i = 0; i < 100; i++) {
            stream.onNext(CREATE);
        }
        awaitQueuedEvents();
        assertEquals(List.of(100, 101), List.of(requests.get(), call.requested));
        call.responses.clear();
        StoreView before = machine.view();
        machine.apply(1, 0, KvCodec.encode(new Put(KEY, new byte[BackpressureBuffer.BUFFER_BYTES_MAX / 10], false)));
        dispatcher.onStoreChanged(before, machine.view());
        for (int sent = 10; sent <= 100; sent += 10) {
            awaitQueuedEvents();
            connection.remove().run();
            assertEquals(sent, call.responses.size());
        }
        assertEquals(
                LongStream.range(0, 100).boxed().toList(),
                call.responses.stream().map(WatchResponse::getWatchId).toList());
    }
}
