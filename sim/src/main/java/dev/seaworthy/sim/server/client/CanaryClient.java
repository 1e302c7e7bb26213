package dev.seaworthy.sim.server.client;

import dev.seaworthy.server.api.AuthRequest;
import dev.seaworthy.server.api.LeaseRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Request;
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

    private CanaryClient() {}

    static void call(Operation operation, Channel channel) {
        Environment world = operation.world;
        List<Integer> serving = IntStream.rangeClosed(1, world.scenario().nodes())
                .filter(it -> world.service().excuse(it, world.now()) == null)
                .boxed()
                .toList();
        if (!serving.isEmpty()) {
            operation.begin(() -> "make each kind of request");
            callInTurn(
                    new OperatorSession(operation, channel),
                    operation.draws.oneOf(serving),
                    requests(operation).iterator());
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
