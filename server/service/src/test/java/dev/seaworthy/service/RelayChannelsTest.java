package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import dev.seaworthy.client.ExecutionTracker;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.net.ConnectionLimit;
import dev.seaworthy.service.net.GrpcEndpoints;
import dev.seaworthy.service.ops.Meters;
import dev.seaworthy.service.relay.RelayChannels;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests forwarding to a leader that was unreachable, or that does not read for a while. */
@Timeout(60)
class RelayChannelsTest {
    private static final long LONG = TimeUnit.SECONDS.toNanos(30);
    private static final long SHORT = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int SMALL_BUFFER = 4 << 10;

    private static PutRequest put(String key) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFrom(new byte[1 << 10]))
                .build();
    }

    @Test
    void reconnectBackoffToAnUnreachableLeaderDoesNotGrow() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        try (ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                RelayChannels relay = relayTo(listener.getLocalPort())) {
            begin(() -> {
                while (true) {
                    listener.accept().close();
                    attempts.incrementAndGet();
                }
            });
            // Without help, a channel would take minutes for as many attempts.
            while (attempts.get() < 12) {
                assertThrows(
                        ExecutionException.class,
                        () -> relay.send(1, KVGrpc.getPutMethod(), put("k"), null, LONG)
                                .get());
                Servers.pause();
            }
        }
    }

    @Test
    void theOutcomeOfARequestIsLearnedAlthoughItsClientHasLeft() throws Exception {
        Set<String> executed = new ConcurrentSkipListSet<>();
        ServerThreads threads = new ServerThreads(1);
        Server leader = leader(executed, threads);
        try (Context.CancellableContext call = Context.ROOT.withCancellation();
                RelayChannels relay = relayTo(leader.getPort())) {
            call.cancel(null);
            call.call(() -> relay.send(1, KVGrpc.getPutMethod(), put("k"), null, LONG))
                    .get();
            assertEquals(Set.of("k"), executed);
        } finally {
            leader.shutdownNow();
            threads.shutdown();
        }
    }

    @Test
    void forwardedWriteStillQueuedIsReportedAsUnknown() throws Exception {
        Set<String> executed = new ConcurrentSkipListSet<>();
        ServerThreads threads = new ServerThreads(1);
        Server leader = leader(executed, threads);
        CountDownLatch reads = new CountDownLatch(1);
        try (ServerSocket listener = new ServerSocket();
                RelayChannels relay = new RelayChannels(
                        Servers.CLUSTER,
                        node -> new HostPort("127.0.0.1", listener.getLocalPort()),
                        RelayChannelsTest::connectNarrowly)) {
            listener.setReceiveBufferSize(SMALL_BUFFER);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            begin(() -> {
                Socket caller = listener.accept();
                Socket called = new Socket(InetAddress.getLoopbackAddress(), leader.getPort());
                begin(() -> called.getInputStream().transferTo(caller.getOutputStream()));
                byte[] some = new byte[SMALL_BUFFER];
                for (int read = caller.getInputStream().read(some);
                        read >= 0;
                        read = caller.getInputStream().read(some)) {
                    called.getOutputStream().write(some, 0, read);
                    if (executed.contains("first")) {
                        reads.await();
                    }
                }
            });
            relay.send(1, KVGrpc.getPutMethod(), put("first"), null, LONG).get();
            Set<String> lost = new ConcurrentSkipListSet<>();
            CompletableFuture<?>[] all = new CompletableFuture<?>[100];
            for (int i = 0; i < all.length; i++) {
                String key = "key " + i;
                all[i] = relay.send(1, KVGrpc.getPutMethod(), put(key), null, SHORT)
                        // The leader may have read the first few.
                        .handle((answer, failure) -> failure instanceof StatusRuntimeException refusal
                                && refusal.getTrailers() != null
                                && refusal.getTrailers().containsKey(ExecutionTracker.NOT_EXECUTED)
                                && lost.add(key));
            }
            CompletableFuture.allOf(all).get();
            reads.countDown();
            // The last request on the connection is read last.
            relay.send(1, KVGrpc.getPutMethod(), put("last"), null, LONG).get();
            assertFalse(executed.size() == 2, "some of them were executed");
            lost.retainAll(executed);
            assertEquals(Set.of(), lost);
        } finally {
            leader.shutdownNow();
            threads.shutdown();
        }
    }

    @Tag("slow")
    @Test
    void aConnectionThatHasGoneSilentIsReplaced() throws Exception {
        ServerThreads threads = new ServerThreads(1);
        Server leader = leader(new ConcurrentSkipListSet<>(), threads);
        AtomicInteger silenced = new AtomicInteger();
        AtomicInteger accepted = new AtomicInteger();
        try (ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                RelayChannels relay = relayTo(listener.getLocalPort())) {
            begin(() -> {
                while (true) {
                    Socket caller = listener.accept();
                    Socket called = new Socket(InetAddress.getLoopbackAddress(), leader.getPort());
                    int number = accepted.incrementAndGet();
                    begin(() -> pass(caller, called, () -> number > silenced.get()));
                    begin(() -> pass(called, caller, () -> number > silenced.get()));
                }
            });
            relay.send(1, KVGrpc.getPutMethod(), put("first"), null, LONG).get();
            silenced.set(accepted.get());
            while (relay.send(1, KVGrpc.getPutMethod(), put("next"), null, SHORT)
                    .handle((answer, failure) -> failure != null)
                    .get()) {
                Servers.pause();
            }
        } finally {
            leader.shutdownNow();
            threads.shutdown();
        }
    }

    private static RelayChannels relayTo(int port) {
        return new RelayChannels(Servers.CLUSTER, node -> new HostPort("127.0.0.1", port), RelayChannelsTest::connect);
    }

    private static void pass(Socket from, Socket to, BooleanSupplier passes) throws IOException {
        byte[] some = new byte[SMALL_BUFFER];
        for (int read = from.getInputStream().read(some);
                read >= 0;
                read = from.getInputStream().read(some)) {
            if (passes.getAsBoolean()) {
                to.getOutputStream().write(some, 0, read);
            }
        }
    }

    private static Server leader(Set<String> executed, ServerThreads threads) throws IOException {
        return GrpcEndpoints.listen(
                        new HostPort("127.0.0.1", 0),
                        Optional.empty(),
                        false,
                        threads.clients(),
                        ConnectionLimit.of(100, new Meters()),
                        Servers.noHttp())
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void put(PutRequest request, StreamObserver<PutResponse> client) {
                        executed.add(request.getKey().toStringUtf8());
                        client.onNext(PutResponse.getDefaultInstance());
                        client.onCompleted();
                    }
                })
                .build()
                .start();
    }

    private static ManagedChannel connect(HostPort address) {
        try {
            return GrpcEndpoints.connect(address, Optional.empty());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** A channel with a small send buffer in the operating system. */
    private static ManagedChannel connectNarrowly(HostPort address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address.host(), address.port());
        builder.disableRetry();
        return builder.usePlaintext()
                .withOption(ChannelOption.SO_SNDBUF, SMALL_BUFFER)
                .build();
    }

    /** The work of a thread, which ends when a connection fails. */
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private static void begin(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException e) {
                // The test is over.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
