package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.ClusterGrpc;
import dev.seaworthy.etcd.MaintenanceGrpc;
import dev.seaworthy.etcd.Member;
import dev.seaworthy.etcd.MemberAddRequest;
import dev.seaworthy.etcd.MemberListRequest;
import dev.seaworthy.etcd.MemberPromoteRequest;
import dev.seaworthy.etcd.MemberRemoveRequest;
import dev.seaworthy.etcd.MoveLeaderRequest;
import dev.seaworthy.etcd.StatusRequest;
import dev.seaworthy.service.remote.KvClient;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/**
 * Alternately adds and removes a member, and lists the members in between. It is a learner that is never started, or
 * the {@link SpareNode}, which is promoted, and may lead when it is removed.
 */
final class MemberWorkload implements Workload {
    private static final long PAUSE_MILLIS = 1_000;
    /** A voter stays for some rounds, so that faults meet the larger configuration. */
    private static final int REMOVAL_ONE_IN = 4;

    private final Connections cluster;
    private final String peerUrl;
    private final MemberOracle oracle;
    private final SpareNode spare;
    private final Set<WorkloadKind> kinds;

    private long started;
    private long retired;
    private boolean addsSpare;

    /** @param peerUrl the learner's address, to which the nodes will try to connect */
    MemberWorkload(Connections cluster, String peerUrl, MemberOracle oracle, SpareNode spare, Set<WorkloadKind> kinds) {
        this.spare = spare;
        this.kinds = kinds;
        addsSpare = !kinds.contains(WorkloadKind.MEMBERS);
        this.cluster = cluster;
        this.peerUrl = peerUrl;
        this.oracle = oracle;
    }

    @Override
    public void runOnce(BooleanSupplier stopping) {
        Member added = addedMember();
        CommonRequests.pause(PAUSE_MILLIS);
        if (added == null) {
            add();
        } else if (!added.getPeerURLsList().contains(spareUrl()) || added.getID() == retired) {
            remove(added.getID());
        } else if (added.getIsLearner()) {
            promote(added);
        } else if (ThreadLocalRandom.current().nextInt(REMOVAL_ONE_IN) == 0) {
            if (ThreadLocalRandom.current().nextBoolean()) {
                makeLeader(added.getID());
            }
            remove(added.getID());
        }
    }

    /** Null if there is none. */
    private Member addedMember() {
        return list(cluster.any()).stream()
                .filter(it -> !oracle.isFounder(it.getID()))
                .findFirst()
                .orElse(null);
    }

    private String spareUrl() {
        return "http://" + spare.sparePeerAddress();
    }

    /** Is refused until the learner has caught up. */
    private void promote(Member learner) {
        long id = learner.getID();
        if (started != id) {
            started = id;
            spare.startSpare(id, learner.getDiskID());
        }
        oracle.promoting(id);
        cluster.write(
                ClusterGrpc.getMemberPromoteMethod(),
                MemberPromoteRequest.newBuilder().setID(id).build());
        oracle.promoted(id);
    }

    private void makeLeader(long id) {
        long leader = cluster.read(MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance())
                .getLeader();
        if (oracle.isFounder(leader)) {
            cluster.each()
                    .get((int) leader - 1)
                    .callMutating(
                            MaintenanceGrpc.getMoveLeaderMethod(),
                            MoveLeaderRequest.newBuilder().setTargetID(id).build());
        }
    }

    private void add() {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addPeerURLs(addsSpare ? spareUrl() : peerUrl)
                .setIsLearner(true)
                .build();
        oracle.added(cluster.write(ClusterGrpc.getMemberAddMethod(), request)
                .getMember()
                .getID());
        if (kinds.contains(WorkloadKind.VOTERS) && kinds.contains(WorkloadKind.MEMBERS)) {
            addsSpare = !addsSpare;
        }
    }

    private void remove(long id) {
        if (id == started) {
            retired = id;
            spare.retireSpare();
        }
        oracle.removing(id);
        cluster.write(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
        oracle.removed(id);
    }

    private List<Member> list(KvClient node) {
        MemberListRequest request =
                MemberListRequest.newBuilder().setLinearizable(true).build();
        List<Member> members =
                node.callIdempotent(ClusterGrpc.getMemberListMethod(), request).getMembersList();
        oracle.listed(members);
        return members;
    }

    @Override
    public String finish() {
        Member added = addedMember();
        if (added != null) {
            remove(added.getID());
            return "member " + added.getID() + " is not removed";
        }
        cluster.each().forEach(this::list);
        return null;
    }
}
