package dev.seaworthy.engine.core;

import java.util.Map;
import java.util.TreeMap;

/** The answers to a vote request. Each member counts once, however often its answer arrives. */
final class VoteTally {
    private final TreeMap<Member, Boolean> answers = new TreeMap<>();

    /**
     * Records a member's answer. A grant is final: a refusal by the same member is a late answer to an earlier request.
     * The order in which answers arrive makes no difference.
     */
    void record(Member member, boolean grants) {
        answers.merge(member, grants, Boolean::logicalOr);
    }

    boolean hasGranted(Member member) {
        return answers.getOrDefault(member, false);
    }

    boolean hasRefused(Member member) {
        return !answers.getOrDefault(member, true);
    }

    boolean hasAnswered(Member member) {
        return answers.containsKey(member);
    }

    void encode(StateWriter out) {
        out.writeLong(answers.size());
        for (Map.Entry<Member, Boolean> answer : answers.entrySet()) {
            out.writeMember(answer.getKey()).writeBoolean(answer.getValue());
        }
    }

    static VoteTally decode(StateReader in) {
        VoteTally tally = new VoteTally();
        int count = in.count();
        for (int i = 0; i < count; i++) {
            tally.record(in.readMember(), in.readBoolean());
        }
        return tally;
    }
}
