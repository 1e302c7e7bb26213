package dev.seaworthy.service.grpc;

import dev.seaworthy.engine.condition.Divergence;
import dev.seaworthy.engine.condition.ReplicaCondition;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Status;
import dev.seaworthy.etcd.ReplicaDetails;
import dev.seaworthy.server.api.ServiceLog;

/** Converts the part of a status that members and hosts have in common. */
public final class ReplicaMessages {
    private ReplicaMessages() {}

    /**
     * What the replica knows.
     *
     * @param provisional whether it may not have applied all that it had before its start, such as a switch to outcomes
     */
    public static ReplicaDetails details(
            Status replica, ReplicaCondition condition, ServiceLog log, boolean provisional) {
        ReplicaDetails.Builder details = ReplicaDetails.newBuilder()
                .setSelf(id(replica.self()))
                .setLastTerm(replica.lastTerm())
                .setLastIndex(replica.lastIndex())
                .setRecovering(replica.recovering())
                .setDamaged(condition.damaged())
                .setStalled(condition.stalled());
        if (log == ServiceLog.OUTCOMES || (log != ServiceLog.NONE && !provisional)) {
            details.setServiceLog(ReplicaDetails.ServiceLog.valueOf(log.name()));
        }
        condition.unresponsive().forEach(it -> details.addUnresponsive(id(it)));
        condition.splitBrain().forEach(it -> details.addSplitBrain(id(it)));
        condition.cloned().forEach(it -> details.addCloned(id(it)));
        for (Divergence found : condition.divergences()) {
            details.addDivergencesBuilder()
                    .setReplica(id(found.member()))
                    .setState(found.isOfState())
                    .setMajority(found.verdict() != Divergence.Verdict.NO_MAJORITY)
                    .setHalted(found.verdict() == Divergence.Verdict.HALTED)
                    .setFirstIndex(found.firstIndex())
                    .setLastIndex(found.lastIndex());
        }
        replica.configuration().voters().forEach(it -> details.addVoters(id(it)));
        replica.configuration().outgoing().forEach(it -> details.addOutgoing(id(it)));
        replica.configuration().learners().forEach(it -> details.addLearners(id(it)));
        replica.peers()
                .forEach(it ->
                        details.addPeersBuilder().setNode(it.member().nodeId()).setMatchIndex(it.matchIndex()));
        return details.build();
    }

    /** The inverse of {@link #details} for one divergence. */
    public static Divergence divergence(ReplicaDetails.Divergence message) {
        Divergence.Verdict withMajority = message.getHalted() ? Divergence.Verdict.HALTED : Divergence.Verdict.REPORTED;
        return new Divergence(
                new Member(message.getReplica().getNode(), message.getReplica().getDisk()),
                message.getState() ? Divergence.Kind.STATE : Divergence.Kind.RESULTS,
                message.getMajority() ? withMajority : Divergence.Verdict.NO_MAJORITY,
                message.getFirstIndex(),
                message.getLastIndex());
    }

    private static ReplicaDetails.Id id(Member member) {
        return ReplicaDetails.Id.newBuilder()
                .setNode(member.nodeId())
                .setDisk(member.diskId())
                .build();
    }
}
