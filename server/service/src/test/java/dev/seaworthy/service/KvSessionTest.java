package dev.seaworthy.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.LeaseGrantRequest;
import dev.seaworthy.etcd.LeaseGrantResponse;
import dev.seaworthy.etcd.LeaseGrpc;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.etcd.ResponseHeader;
import dev.seaworthy.etcd.SeaworthyRenewRequest;
import dev.seaworthy.etcd.SeaworthyRenewResponse;
import dev.seaworthy.etcd.lock.LockGrpc;
import dev.seaworthy.etcd.lock.LockRequest;
import dev.seaworthy.etcd.lock.LockResponse;
import dev.seaworthy.node.transport.HostPort;
import dev.seaworthy.service.remote.KvClient;
import dev.seaworthy.service.remote.KvClientException;
import dev.seaworthy.service.remote.KvSession;
import io.grpc.BindableService;
import io.grpc.Context;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests sessions with a member that grants leases and then falls silent. */
@Timeout(60)
@Tag("e2e")
class KvSessionTest {
    private final CountDownLatch asked = new CountDownLatch(1);
    private final List<Server> members = new ArrayList<>();

    private HostPort member(BindableService... services) throws IOException {
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        List.of(services).forEach(builder::addService);
        Server member = builder.build().start();
        members.add(member);
        return new HostPort("127.0.0.1", member.getPort());
    }

    @AfterEach
    void stop() {
        members.forEach(Server::shutdownNow);
    }

    private final class Silent extends LeaseGrpc.LeaseImplBase {
        @Override
        public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
            client.onNext(LeaseGrantResponse.newBuilder()
                    .setID(1)
                    .setTTL(request.getTTL())
                    .build());
            client.onCompleted();
        }

        @Override
        public void seaworthyRenew(SeaworthyRenewRequest request, StreamObserver<SeaworthyRenewResponse> client) {
            asked.countDown();
        }
    }

    @Test
    void aSessionEndsWhenARestoredClusterRenewsALeaseWithItsId() throws Exception {
        HostPort address = member(new LeaseGrpc.LeaseImplBase() {
            @Override
            public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
                client.onNext(LeaseGrantResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setClusterId(11))
                        .setID(1)
                        .setTTL(request.getTTL())
                        .build());
                client.onCompleted();
            }

            @Override
            public void seaworthyRenew(SeaworthyRenewRequest request, StreamObserver<SeaworthyRenewResponse> client) {
                client.onNext(SeaworthyRenewResponse.newBuilder()
                        .setHeader(ResponseHeader.newBuilder().setClusterId(22))
                        .addTTLs(6)
                        .build());
                client.onCompleted();
            }
        });
        try (KvClient client = new KvClient(List.of(address), Optional.empty(), Duration.ofSeconds(20));
                KvSession session = client.session(Duration.ofSeconds(6))) {
            ExecutionException end =
                    assertThrows(ExecutionException.class, () -> session.end().get(20, TimeUnit.SECONDS));
            String message = end.getCause().getMessage();
            assertTrue(message.startsWith("the cluster id has changed from 11 to 22"), message);
        }
    }

    @Test
    void aSessionEndsWithItsLeaseThoughARenewalStillWaits() throws Exception {
        HostPort address = member(new Silent());
        try (KvClient client = new KvClient(List.of(address), Optional.empty(), Duration.ofSeconds(20))) {
            // The first call of a JVM can take as long as the lease.
            client.callMutating(LeaseGrpc.getLeaseGrantMethod(), LeaseGrantRequest.getDefaultInstance());
            KvSession session = client.session(Duration.ofSeconds(2));
            assertThrows(ExecutionException.class, () -> session.end().get(5, TimeUnit.SECONDS));
            assertTrue(asked.await(0, TimeUnit.SECONDS));
        }
    }

    @Test
    void sessionsAtASilentMemberAllFailOver() throws Exception {
        CountDownLatch renewed = new CountDownLatch(3);
        HostPort healthy = member(new LeaseGrpc.LeaseImplBase() {
            @Override
            public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> client) {
                new Silent().leaseGrant(request, client);
            }

            @Override
            public void seaworthyRenew(SeaworthyRenewRequest request, StreamObserver<SeaworthyRenewResponse> client) {
                client.onNext(SeaworthyRenewResponse.newBuilder().addTTLs(7).build());
                client.onCompleted();
                renewed.countDown();
            }
        });
        List<HostPort> all = List.of(member(new Silent()), healthy, member(new Silent()));
        try (KvClient client = new KvClient(all, Optional.empty(), Duration.ofSeconds(20))) {
            List<KvSession> sessions = Stream.generate(() -> client.session(Duration.ofSeconds(7)))
                    .limit(3)
                    .toList();
            renewed.await();
            for (KvSession session : sessions) {
                assertFalse(session.end().isDone());
                session.close();
            }
        }
    }

    @Test
    void aLockThatWasGrantedIsHandedOverAlthoughTheCallersContextEnds() throws Exception {
        Context.CancellableContext caller = Context.ROOT.withCancellation();
        LockGrpc.LockImplBase granting = new LockGrpc.LockImplBase() {
            @Override
            public void lock(LockRequest request, StreamObserver<LockResponse> client) {
                client.onNext(LockResponse.getDefaultInstance());
                client.onCompleted();
            }
        };
        HostPort address = member(new Silent(), granting, new KVGrpc.KVImplBase() {
            @Override
            public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
                caller.cancel(null);
                RangeResponse.Builder own = RangeResponse.newBuilder();
                own.addKvsBuilder().setCreateRevision(7);
                client.onNext(own.build());
                client.onCompleted();
            }
        });
        try (KvClient client = new KvClient(List.of(address), Optional.empty(), Duration.ofSeconds(20));
                KvSession session = client.session(Duration.ofSeconds(20))) {
            assertEquals(7, caller.call(() -> session.lock(ByteString.EMPTY)).revision());
        }
    }

    @Test
    void waitingForALockEndsWithAnInterrupt() throws Exception {
        Thread waiting = Thread.currentThread();
        HostPort address = member(new Silent(), new LockGrpc.LockImplBase() {
            @Override
            public void lock(LockRequest request, StreamObserver<LockResponse> client) {
                waiting.interrupt();
            }
        });
        try (KvClient client = new KvClient(List.of(address), Optional.empty(), Duration.ofSeconds(20));
                KvSession session = client.session(Duration.ofSeconds(20))) {
            assertThrows(KvClientException.class, () -> session.lock(ByteString.EMPTY));
            assertTrue(Thread.interrupted());
            assertFalse(session.end().isDone());
        }
    }
}
