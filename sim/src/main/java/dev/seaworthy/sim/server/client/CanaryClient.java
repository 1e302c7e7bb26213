package dev.seaworthy.sim.server.client;

import dev.seaworthy.kv.Put;
import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.scenario.ServerSpec;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.SimServer;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sends a member that must serve each kind of request that random clients seldom make, so that every kind is judged
 * under every lasting fault. None of them changes the members. Stateless.
 */
final class CanaryClient {
    private static final long NO_NODE = 99;
    /** Enough to queue behind a small window for forwarding. */
    private static final int BURST_WRITES = 40;

    private CanaryClient() {}

    static void call(Operation operation, Channel channel) {
        Environment world = operation.world;
        List<Integer> serving = IntStream.rangeClosed(1, world.scenario().nodes())
                .filter(it -> world.service().excuse(it, world.now()) == null)
                .boxed()
                .toList();
        if (!serving.isEmpty()) {
            operation.begin(() -> "make each kind of request");
            OperatorSession session = new OperatorSession(operation, channel);
            int node = operation.draws.oneOf(serving);
            callInTurn(session, node, requests(operation).iterator());
            boolean hasSmallWindow = world.spec().limits().forwarding().windowBytes() < ServerSpec.AMPLE;
            for (int left = hasSmallWindow ? BURST_WRITES : 0; left > 0; left--) {
                Put put = new Put(KeyWorkload.keys(operation).key(), operation.uniqueValue(), false, 0, false);
                session.call(node, new KvRequest.Write(put), outcome -> {});
            }
        }
    }

    private static void callInTurn(OperatorSession session, int node, Iterator<Request<?>> requests) {
        if (requests.hasNext()) {
            session.call(node, requests.next(), outcome -> callInTurn(session, node, requests));
        } else {
            session.operation().end("ended");
        }
    }

    private static List<Request<?>> requests(Operation operation) {
        return List.of(
                new AuthRequest.GetAuthStatus(),
                new AuthRequest.GetUser(UserWorkload.userOf(1)),
                new AuthRequest.GetRole("r0"),
                new AuthRequest.ListUsers(),
                new AuthRequest.ListRoles(),
                new LeaseRequest.ListLeases(),
                new LeaseRequest.TimeToLive(LeaseWorkload.anyLease(operation), true),
                new LeaseRequest.KeepAlive(LeaseWorkload.anyLease(operation)),
                new LockRequest.GetLeader(LockWorkload.ELECTION),
                new MaintenanceRequest.GetStatus(),
                new MaintenanceRequest.Alarm(true),
                new MaintenanceRequest.CheckRoot(),
                new MaintenanceRequest.TakeSnapshot(),
                new MemberRequest.ListMembers(false),
                new MemberRequest.Add(List.of(), true),
                new MemberRequest.Join(SimServer.url(NO_NODE + 1, 0), 1, List.of()),
                new MemberRequest.Promote(NO_NODE, 0),
                new MemberRequest.Rebind(NO_NODE, 1),
                new MemberRequest.Remove(NO_NODE),
                new MaintenanceRequest.MoveLeader(NO_NODE));
    }
}
