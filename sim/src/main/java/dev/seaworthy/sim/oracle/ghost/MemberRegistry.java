package dev.seaworthy.sim.oracle.ghost;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Numbers every member ever seen, so that a set of members fits the bits of a {@code long}, and records which member
 * each machine currently is: a machine with a new disk is a new member.
 */
public final class MemberRegistry {
    private final List<Member> members = new ArrayList<>();
    private final Member[] onMachine;
    private final int[] numberOnMachine;

    MemberRegistry(int machines) {
        onMachine = new Member[machines + 1];
        numberOnMachine = new int[machines + 1];
    }

    /** The number of a member, from 0. */
    public int number(Member member) {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).equals(member)) {
                return i;
            }
        }
        if (members.size() == Long.SIZE) {
            throw new IllegalStateException("more than " + Long.SIZE + " members in one run");
        }
        members.add(member);
        return members.size() - 1;
    }

    /** The bit of a member. */
    public long bit(Member member) {
        return 1L << number(member);
    }

    /** The bits of these members. */
    long bits(List<Member> these) {
        long bits = 0;
        for (int i = 0; i < these.size(); i++) {
            bits |= bit(these.get(i));
        }
        return bits;
    }

    /** From now on the machine is this member. */
    public void assign(int machine, Member member) {
        onMachine[machine] = member;
        numberOnMachine[machine] = number(member);
    }

    /** The member that the machine is; null before the first call of {@link #assign} for it. */
    public Member memberOn(int machine) {
        return onMachine[machine];
    }

    /** The number of the member the machine is. */
    public int numberOn(int machine) {
        return numberOnMachine[machine];
    }

    /** The bit of the member the machine is. */
    public long bitOn(int machine) {
        return 1L << numberOnMachine[machine];
    }

    /** The machine that is currently this member; 0 if none is. */
    public int machineOf(Member member) {
        return Math.max(0, Arrays.asList(onMachine).indexOf(member));
    }

    /** The names of these members. */
    public String names(long bits) {
        List<Member> named =
                members.stream().filter(it -> (bits & bit(it)) != 0).toList();
        return named.isEmpty() ? "no member" : names(named);
    }

    /** The voters and learners of a configuration, in parentheses and after a space. */
    public String inParentheses(Configuration configuration) {
        return " (voters " + names(configuration.voters())
                + (configuration.isJoint() ? "; old voters " + names(configuration.outgoing()) : "")
                + (configuration.learners().isEmpty() ? "" : "; learners " + names(configuration.learners())) + ")";
    }

    private String names(List<Member> these) {
        return these.stream().map(MemberName::of).collect(Collectors.joining(", "));
    }
}
