package dev.seaworthy.service.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.DiskCondition;
import dev.seaworthy.engine.core.HaltCode;
import dev.seaworthy.node.NodeHalt;
import dev.seaworthy.storage.thread.SyncObserver;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that a member serves while it has a leader and a working disk. */
class HealthTrackerTest {
    private final HealthTracker leadership = new HealthTracker(_ -> {}, new CompletableFuture<>());

    @Test
    void aLeaderAndADiskAreBothNeeded() {
        assertServes(false);
        leadership.onLeader(2, 1);
        assertServes(true);
        SyncObserver log = leadership.observing(SyncObserver.NONE, Runnable::run);
        log.onCondition(DiskCondition.FULL);
        assertServes(false);
        log.onCondition(DiskCondition.SLOW);
        assertServes(true);
        log.onCondition(DiskCondition.STALLED);
        leadership.onLeader(0, 2);
        log.onCondition(DiskCondition.OK);
        assertServes(false);
        leadership.onLeader(3, 2);
        assertServes(true);
    }

    @Test
    void haltedMemberIsNotServing() {
        leadership.onLeader(2, 1);
        leadership.onHalt(new NodeHalt(HaltCode.STORAGE_FAILED, "broken"));
        leadership.onLeader(3, 2);
        assertServes(false);
    }

    private void assertServes(boolean expected) {
        ServingStatus status = expected ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
        for (String service : List.of("", "etcdserverpb.KV")) {
            assertEquals(List.of(status), told(service), service);
        }
    }

    private List<ServingStatus> told(String service) {
        List<ServingStatus> told = new ArrayList<>();
        HealthGrpc.AsyncService health =
                (HealthGrpc.AsyncService) leadership.statuses().getHealthService();
        health.check(HealthCheckRequest.newBuilder().setService(service).build(), new StreamObserver<>() {
            @Override
            public void onNext(HealthCheckResponse response) {
                told.add(response.getStatus());
            }

            @Override
            public void onError(Throwable failure) {
                throw new AssertionError(failure);
            }

            @Override
            public void onCompleted() {
                // Only the response matters.
            }
        });
        return told;
    }
}
