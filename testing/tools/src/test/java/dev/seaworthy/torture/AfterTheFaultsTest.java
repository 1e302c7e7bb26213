package dev.seaworthy.torture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.checker.Budget;
import dev.seaworthy.checker.Checker;
import dev.seaworthy.checker.History;
import dev.seaworthy.checker.model.Models;
import dev.seaworthy.etcd.KVGrpc;
import dev.seaworthy.etcd.PutRequest;
import dev.seaworthy.etcd.PutResponse;
import dev.seaworthy.etcd.RangeRequest;
import dev.seaworthy.etcd.RangeResponse;
import dev.seaworthy.node.transport.HostPort;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that torture does not pass a node that acknowledges puts, but answers no read, or has kept nothing. */
@Timeout(120)
@Tag("e2e")
class AfterTheFaultsTest {
    private final Semaphore puts = new Semaphore(0);

    private volatile boolean answersReads;
    private Server node;
    private Endpoints address;

    private final class Forgetful extends KVGrpc.KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> client) {
            client.onNext(PutResponse.getDefaultInstance());
            client.onCompleted();
            puts.release();
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
            if (answersReads) {
                client.onNext(RangeResponse.getDefaultInstance());
                client.onCompleted();
            } else {
                client.onError(Status.INTERNAL.asRuntimeException());
            }
        }
    }

    @BeforeEach
    void start() throws IOException {
        node = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Forgetful())
                .build()
                .start();
        address = new Endpoints(
                new TreeMap<>(Map.of(1L, new HostPort("127.0.0.1", node.getPort()))), Optional.empty(), 0);
    }

    @AfterEach
    void stop() throws InterruptedException {
        node.shutdownNow().awaitTermination();
    }

    @Test
    void aNodeThatAnswersNoReadDoesNotServe() throws IOException {
        assertEquals(
                Optional.of("node 1 does not serve, although no fault is active"),
                new ConvergenceCheck(address, Duration.ofSeconds(1)).problem());
    }

    @Test
    void lossOfUnreadWritesIsDetectedAtTheEnd() throws Exception {
        KvTraffic traffic = new KvTraffic(address, 2, 1, new FailoverTimes());
        traffic.start();
        while (traffic.answered() == 0) {
            puts.acquire();
        }
        traffic.stop();
        assertFalse(traffic.readBack(Duration.ZERO));
        assertTrue(isLinearizable(traffic.history()));
        answersReads = true;
        assertTrue(traffic.readBack(Duration.ofMinutes(1)));
        assertFalse(isLinearizable(traffic.history()));
    }

    private static boolean isLinearizable(History history) {
        return new Checker().check(history, Models.keyValue(), Budget.SMALL).isLinearizable();
    }
}
