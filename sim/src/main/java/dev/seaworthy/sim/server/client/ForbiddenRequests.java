package dev.seaworthy.sim.server.client;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.server.api.ApplicationRequest;
import dev.seaworthy.server.api.Call;
import dev.seaworthy.server.api.KvRequest;
import dev.seaworthy.server.api.LockRequest;
import dev.seaworthy.server.api.MaintenanceRequest;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.server.api.Request;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.SimServer;
import dev.seaworthy.sim.server.oracle.EventOracle;
import java.util.ArrayDeque;
import java.util.List;

/** Requests that a rule must reject, and that random clients seldom make. They are judged like all others. */
final class ForbiddenRequests {
    /** One more than a cluster may have. */
    private static final int LEARNERS = 5;

    private static final long NO_NODE = 99;

    private final OperatorSession session;
    private final Environment world;
    private final ArrayDeque<Request<?>> requests = new ArrayDeque<>();

    ForbiddenRequests(OperatorSession session) {
        this.session = session;
        world = session.world();
        Configuration members = world.configuration();
        members.learners().forEach(it -> requests.add(new MemberRequest.Promote(it.nodeId(), NO_NODE)));

        requests.addAll(List.of(
                new MaintenanceRequest.MoveLeader(0),
                new MaintenanceRequest.MoveLeader(NO_NODE),
                new KvRequest.CompactAt(-1)));
        if (session.operation().draws.percent(40)) {
            addLearners();
        } else if (world.scenario().voters() <= 2) {
            members.voters().forEach(it -> requests.add(new MemberRequest.Remove(it.nodeId())));
        }
    }

    private void addLearners() {
        String first = SimServer.url(NO_NODE, 0);
        requests.addAll(List.of(
                new MemberRequest.Add(List.of(first), true), new MemberRequest.Join(first, 1, List.of(NO_NODE))));
        for (int i = 0; i < LEARNERS; i++) {
            requests.add(new MemberRequest.Add(List.of(SimServer.url(NO_NODE, i)), true));
        }
    }

    void send() {
        int any = 1 + session.operation().draws.below(world.scenario().voters());
        for (int node = 1; node <= world.scenario().voters(); node++) {
            if (!world.isReady(node)) {
                requests.addFirst(new MaintenanceRequest.MoveLeader(node));
                awaitAt(node, new LockRequest.AwaitLeader(LockWorkload.ELECTION, 0));
                awaitAt(
                        node,
                        new ApplicationRequest.AwaitEvents(
                                EventOracle.topic(0), ApplicationRequest.AwaitEvents.FROM_NOW, 0));
            }
        }
        sendWithoutTimeout(any, new LockRequest.Acquire(LockWorkload.ELECTION, 0, new byte[0]))
                .cancel();
        session.call(
                any,
                new MaintenanceRequest.GetStatus(),
                outcome -> sendNext(
                        outcome instanceof Outcome.Done<MaintenanceRequest.MemberStatus> done
                                ? (int) done.value().replica().leaderId()
                                : 0));
    }

    /** A member that is cut off must end such a wait by itself. */
    private void awaitAt(int node, Request<?> request) {
        Operation operation = session.operation();
        Channel.Attempt attempt = sendWithoutTimeout(node, request);
        operation.after(world.spec().limits().calls().timeoutNanos() + operation.units(3), attempt::cancel);
    }

    private Channel.Attempt sendWithoutTimeout(int node, Request<?> request) {
        return session.channel().send(session.operation(), node, request, Call.NO_TIMEOUT, false, outcome -> {});
    }

    private void sendNext(int leader) {
        if (leader == 0 || requests.isEmpty()) {
            session.operation().end("ended");
            return;
        }
        session.call(leader, requests.remove(), outcome -> {
            if (outcome instanceof Outcome.Done<?> done
                    && done.value() instanceof MemberList list
                    && list.addedNodeId() != 0) {
                requests.add(new MemberRequest.Remove(list.addedNodeId()));
            }
            sendNext(leader);
        });
    }
}
