package dev.seaworthy.service.grpc;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.etcd.ReplicaDetails;

/** Converts the part of a status that members and hosts have in common. */
public final class ReplicaMessages {
    private ReplicaMessages() {}

    /** What the replica's own log says. */
    public static ReplicaDetails details(Status replica) {
        ReplicaDetails.Builder details = ReplicaDetails.newBuilder()
                .setSelf(id(replica.self()))
                .setLastTerm(replica.lastTerm())
                .setLastIndex(replica.lastIndex())
                .setRecovering(replica.recovering());
        replica.configuration().voters().forEach(it -> details.addVoters(id(it)));
        replica.configuration().outgoing().forEach(it -> details.addOutgoing(id(it)));
        replica.configuration().learners().forEach(it -> details.addLearners(id(it)));
        return details.build();
    }

    private static ReplicaDetails.Id id(Member member) {
        return ReplicaDetails.Id.newBuilder()
                .setNode(member.nodeId())
                .setDisk(member.diskId())
                .build();
    }
}
