package dev.seaworthy.torture.workload;

import dev.seaworthy.etcd.Member;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks linearizable member lists against the changes that were acknowledged before. For one thread. */
final class MemberOracle {
    private final Set<Long> voters;
    private final ViolationCollector findings;
    private final Set<Long> added = new TreeSet<>();
    /** Members whose addition was acknowledged, and whose removal has not been requested. */
    private final Set<Long> present = new TreeSet<>();

    private final Set<Long> removed = new TreeSet<>();
    private final Set<Long> mayVote = new TreeSet<>();
    private final Set<Long> promoted = new TreeSet<>();

    /** @param voters the members that the cluster starts with, which are never removed */
    MemberOracle(Set<Long> voters, ViolationCollector findings) {
        this.voters = voters;
        this.findings = findings;
    }

    boolean isFounder(long id) {
        return voters.contains(id);
    }

    /** The addition of a learner was acknowledged. */
    void added(long id) {
        findings.count(WorkloadKind.MEMBERS, 1);
        if (voters.contains(id) || removed.contains(id) || !added.add(id)) {
            findings.violation("the member id " + id + " was assigned twice");
        }
        present.add(id);
    }

    /** The promotion of a learner is about to be requested. Without an acknowledgement it may happen at any time. */
    void promoting(long id) {
        mayVote.add(id);
    }

    /** The promotion of a learner was acknowledged. */
    void promoted(long id) {
        findings.count(WorkloadKind.VOTERS, 1);
        promoted.add(id);
    }

    /** The removal of a member is about to be requested. Without an acknowledgement it may happen at any time. */
    void removing(long id) {
        present.remove(id);
    }

    /** The removal of a member was acknowledged. */
    void removed(long id) {
        findings.count(WorkloadKind.MEMBERS, 1);
        findings.count(WorkloadKind.VOTERS, promoted.contains(id) ? 1 : 0);
        removed.add(id);
    }

    void listed(List<Member> members) {
        Set<Long> missing = new TreeSet<>(present);
        Set<Long> voting = new TreeSet<>();
        for (Member member : members) {
            missing.remove(member.getID());
            if (removed.contains(member.getID())) {
                findings.violation("member " + member.getID() + " is listed after its removal was acknowledged");
            }
            if (member.getIsLearner() && promoted.contains(member.getID())) {
                findings.violation("member " + member.getID() + " is a learner after its promotion was acknowledged");
            }
            if (!member.getIsLearner() && !mayVote.contains(member.getID())) {
                voting.add(member.getID());
            }
        }
        missing.forEach(
                id -> findings.violation("member " + id + " is not listed after its addition was acknowledged"));
        if (!voting.equals(voters)) {
            findings.violation("the voters are " + voting + " instead of " + voters);
        }
    }
}
