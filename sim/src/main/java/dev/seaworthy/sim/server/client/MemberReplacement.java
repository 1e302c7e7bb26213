package dev.seaworthy.sim.server.client;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.server.api.MemberList;
import dev.seaworthy.server.api.MemberRequest;
import dev.seaworthy.server.api.Outcome;
import dev.seaworthy.sim.server.Environment;
import dev.seaworthy.sim.server.SimServer;
import java.util.ArrayList;
import java.util.List;

/**
 * The manual's procedure for a lost member: add a learner, bind a spare machine's disk to it, and swap the two. Each
 * step follows from the probes and the list of members, so one with an unknown outcome is simply repeated.
 */
final class MemberReplacement {
    /** After so many failed probes in a row, a voter is given up. */
    private static final int FAILED_PROBES = 5;

    private static final List<String> URLS = List.of(SimServer.url(100, 2380));

    private final OperatorSession session;
    private final Environment world;
    private final int[] failedProbes;

    /** 0 until a voter is given up. */
    private long lost;

    /** Whether a learner has got an id that no machine has. Ids only rise, so no later one can be the spare. */
    private boolean lacksSpare;

    MemberReplacement(OperatorSession session) {
        this.session = session;
        world = session.world();
        failedProbes = new int[world.scenario().nodes() + 1];
    }

    void step() {
        List<Integer> ready = new ArrayList<>();
        for (int node = 1; node < failedProbes.length; node++) {
            failedProbes[node] = world.isReady(node) ? 0 : failedProbes[node] + 1;
            if (failedProbes[node] == 0) {
                ready.add(node);
            }
        }
        if (ready.isEmpty()) {
            session.later(this::step);
            return;
        }
        int via = session.operation().draws.oneOf(ready);
        session.call(via, new MemberRequest.ListMembers(false), outcome -> {
            MemberRequest change = outcome instanceof Outcome.Done<MemberList> done
                    ? next(done.value().members())
                    : null;
            if (change == null) {
                session.later(this::step);
            } else {
                session.call(via, change, changed -> session.later(this::step));
            }
        });
    }

    /** Null if there is nothing to do now. */
    private MemberRequest next(List<MemberList.Entry> members) {
        List<Long> voters = members.stream()
                .filter(it -> !it.learner())
                .map(it -> it.member().nodeId())
                .toList();
        if (lost == 0) {
            lost = voters.stream()
                    .filter(node -> failedProbes[node.intValue()] >= FAILED_PROBES)
                    .findFirst()
                    .orElse(0L);
            return null;
        } else if (!voters.contains(lost)) {
            session.operation().end("n" + lost + " is replaced");
            return null;
        }
        Member spare = members.stream()
                .filter(it -> it.peerUrls().equals(URLS))
                .map(MemberList.Entry::member)
                .findFirst()
                .orElse(null);
        if (spare == null && lacksSpare) {
            session.operation().end("no machine is left to replace n" + lost);
            return null;
        } else if (spare == null) {
            return new MemberRequest.Add(URLS, true);
        } else if (spare.nodeId() > world.scenario().nodes()) {
            lacksSpare = true;
            return new MemberRequest.Remove(spare.nodeId());
        }
        long diskId = world.member((int) spare.nodeId()).diskId();
        return spare.diskId() == diskId
                ? new MemberRequest.Promote(spare.nodeId(), lost)
                : new MemberRequest.Rebind(spare.nodeId(), diskId);
    }
}
