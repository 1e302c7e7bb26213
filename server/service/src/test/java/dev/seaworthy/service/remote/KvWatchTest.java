package dev.seaworthy.service.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.WatchCreateRequest;
import dev.seaworthy.etcd.WatchGrpc;
import dev.seaworthy.etcd.WatchRequest;
import dev.seaworthy.etcd.WatchResponse;
import dev.seaworthy.etcd.mvccpb.Event;
import dev.seaworthy.etcd.mvccpb.KeyValue;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.net.GrpcEndpoints;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A watch between members: each call gets the next answer of a script. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
@SuppressWarnings("try") // a watch works by being open
class KvWatchTest {
    private final BlockingQueue<Consumer<StreamObserver<WatchResponse>>> script = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private Server server;
    private HostPort address;
    private ManagedChannel channel;

    /** Plays the script. */
    private final class Member extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    asked.add(request.getCreateRequest().getStartRevision());
                    script.remove().accept(client);
                }

                @Override
                public void onError(Throwable gone) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    /** Refuses calls, as gRPC's channels do after a long outage, until it is asked to reconnect. */
    private static final class Resting extends ManagedChannel {
        private final ManagedChannel awake;
        private final ManagedChannel closed;
        private volatile boolean rests = true;

        Resting(ManagedChannel awake, ManagedChannel closed) {
            this.awake = awake;
            this.closed = closed.shutdownNow();
        }

        @Override
        public void resetConnectBackoff() {
            rests = false;
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return (rests ? closed : awake).newCall(method, options);
        }

        @Override
        public String authority() {
            return awake.authority();
        }

        @Override
        public ManagedChannel shutdown() {
            return awake.shutdown();
        }

        @Override
        public ManagedChannel shutdownNow() {
            return awake.shutdownNow();
        }

        @Override
        public boolean isShutdown() {
            return awake.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return awake.isTerminated();
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
            return awake.awaitTermination(timeout, unit);
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Member())
                .build()
                .start();
        address = new HostPort("127.0.0.1", server.getPort());
        channel = GrpcEndpoints.connect(address, Optional.empty());
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private KvWatch watch(List<Map.Entry<HostPort, ManagedChannel>> members) {
        WatchCreateRequest what =
                WatchCreateRequest.newBuilder().setFragment(true).build();
        return new KvWatch(members, what, response -> {
            response.getEventsList()
                    .forEach(event -> seen.add(event.getKv().getKey().toStringUtf8()
                            + event.getKv().getModRevision()));
            return true;
        });
    }

    private static WatchResponse.Builder at(long revision) {
        return WatchResponse.newBuilder().setHeader(ResponseHeader.newBuilder().setRevision(revision));
    }

    /** Changes of keys at revisions, such as {@code a5}. */
    private static WatchResponse events(boolean fragment, String... changes) {
        WatchResponse.Builder response = at(9).setFragment(fragment);
        for (String change : changes) {
            KeyValue pair = KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8(change.substring(0, 1)))
                    .setModRevision(Long.parseLong(change.substring(1)))
                    .build();
            response.addEvents(Event.newBuilder().setKv(pair));
        }
        return response.build();
    }

    private void seesNext(String... changes) throws InterruptedException {
        for (String change : changes) {
            assertEquals(change, seen.poll(20, TimeUnit.SECONDS));
        }
    }

    @Test
    void eventsOfAFragmentedRevisionComeOnceAlthoughMembersFailBetweenTheFragments() throws Exception {
        script.add(client -> {
            client.onNext(at(3).setCreated(true).build());
            client.onNext(events(true, "a4", "a5", "b5"));
            client.onNext(events(true, "c5"));
            client.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        script.add(client -> {
            client.onNext(events(true, "a5"));
            client.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        script.add(client -> {
            client.onNext(events(true, "a5", "b5"));
            client.onNext(events(false, "c5", "d5", "a6"));
            client.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        script.add(client -> client.onNext(events(false, "a7")));
        try (KvWatch watch = watch(List.of(Map.entry(address, channel)))) {
            seesNext("a4", "a5", "b5", "c5", "d5", "a6", "a7");
            assertEquals(List.of(0L, 5L, 5L, 7L), List.copyOf(asked));
        }
    }

    @Test
    void idleWatchResumesFromItsLastProgressNotification() throws Exception {
        script.add(client -> {
            client.onNext(at(3).setCreated(true).build());
            client.onNext(at(50).build());
            client.onError(Status.UNAVAILABLE.asRuntimeException());
        });
        script.add(client -> client.onNext(events(false, "a51")));
        try (KvWatch watch = watch(List.of(Map.entry(address, channel)))) {
            seesNext("a51");
            assertEquals(List.of(0L, 51L), List.copyOf(asked));
        }
    }

    @Test
    void watchResumesAtOnceWhenAMemberReturnsAfterALongOutage() throws Exception {
        script.add(client -> client.onNext(events(false, "a5")));
        ManagedChannel resting = new Resting(channel, GrpcEndpoints.connect(address, Optional.empty()));
        try (KvWatch watch = watch(List.of(Map.entry(address, resting)))) {
            seesNext("a5");
        }
    }

    @Test
    void aWatchEndsWhenAnotherClusterAnswers() {
        for (long clusterId : new long[] {11, 11, 22}) {
            script.add(client -> {
                WatchResponse.Builder created = at(clusterId == 11 ? 49 : 6).setCreated(true);
                created.getHeaderBuilder().setClusterId(clusterId);
                client.onNext(created.build());
                client.onError(Status.UNAVAILABLE.asRuntimeException());
            });
        }
        try (KvWatch watch = watch(List.of(Map.entry(address, channel)))) {
            ExecutionException end =
                    assertThrows(ExecutionException.class, () -> watch.end().get(20, TimeUnit.SECONDS));
            String message = end.getCause().getMessage();
            assertTrue(message.startsWith("the cluster id has changed from 11 to 22"), message);
            assertEquals(List.of(0L, 50L, 50L), List.copyOf(asked));
        }
    }

    @Tag("slow")
    @Test
    void watchFailsOverFromAHangingMember() throws Exception {
        script.add(client -> client.onNext(events(false, "a5")));
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HostPort hangs = new HostPort("127.0.0.1", silent.getLocalPort());
            ManagedChannel toIt = GrpcEndpoints.connect(hangs, Optional.empty());
            try (KvWatch watch = watch(List.of(Map.entry(hangs, toIt), Map.entry(address, channel)))) {
                assertNotNull(seen.poll(15, TimeUnit.SECONDS));
            } finally {
                toIt.shutdownNow();
            }
        }
    }

    @Test
    void aListenerThatThrowsEndsTheWatchInsteadOfMissingEvents() {
        script.add(client -> client.onNext(events(false, "a5")));
        RuntimeException thrown = new IllegalStateException();
        KvWatch watch =
                new KvWatch(List.of(Map.entry(address, channel)), WatchCreateRequest.getDefaultInstance(), response -> {
                    throw thrown;
                });
        ExecutionException end =
                assertThrows(ExecutionException.class, () -> watch.end().get(20, TimeUnit.SECONDS));
        assertSame(thrown, end.getCause());
    }
}
