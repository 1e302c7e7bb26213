package dev.seaworthy.engine.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * The members of a cluster and their roles. Immutable: a change creates a new configuration, which is an entry of the
 * log and takes effect as soon as it is appended.
 *
 * <p>While {@code outgoing} is not empty, the configuration is joint (§6): a decision needs a majority of
 * {@code voters} and a majority of {@code outgoing}. During that time, a voter that is to become a learner is in both
 * {@code outgoing} and {@code learners}.
 *
 * <p>A member is identified by its node and disk. A node that returns on a new disk can therefore appear twice: as the
 * old voter and as the new learner.
 *
 * @param voters the members that vote and count towards commit, in ascending order, without duplicates
 * @param outgoing the voters of the configuration that is being replaced, in ascending order; empty unless joint
 * @param learners the members that receive the log but do not count, in ascending order, none of them in {@code voters}
 */
public record Configuration(List<Member> voters, List<Member> outgoing, List<Member> learners) {
    /** The empty configuration of a node that has yet to join a cluster. It decides nothing and elects no leader. */
    public static final Configuration NONE = new Configuration(List.of(), List.of(), List.of());

    /** The maximum size of each of the three lists. Every message and snapshot can hold that many members. */
    public static final int MEMBERS_MAX = 1024;

    public Configuration {
        voters = ascending("voters", voters);
        outgoing = ascending("outgoing", outgoing);
        learners = ascending("learners", learners);
        if (voters.isEmpty() && !(outgoing.isEmpty() && learners.isEmpty())) {
            throw new IllegalArgumentException("a configuration needs at least one voter");
        }
        for (Member learner : learners) {
            if (Collections.binarySearch(voters, learner) >= 0) {
                throw new IllegalArgumentException(learner + " is both voter and learner");
            }
        }
    }

    /** A plain configuration with these voters. */
    public static Configuration ofVoters(List<Member> voters) {
        return new Configuration(voters, List.of(), List.of());
    }

    /** Whether decisions need two majorities. */
    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /** Whether the member is a voter; in a joint configuration, in either half. */
    public boolean isVoter(Member member) {
        return voters.contains(member) || outgoing.contains(member);
    }

    /**
     * Whether the members that pass the test are a majority of the voters, and of the outgoing ones if there are any.
     */
    public boolean isQuorum(Predicate<Member> members) {
        return Quorum.reached(this, member -> members.test(member) ? 1 : 0) > 0;
    }

    /** Whether the member is a voter or a learner. */
    public boolean contains(Member member) {
        return isVoter(member) || learners.contains(member);
    }

    /** The size in bytes of the encoded configuration, which is the payload of its log entry. */
    public int encodedBytes() {
        return 7 + 16 * (voters.size() + outgoing.size() + learners.size());
    }

    /** All members, without duplicates: voters, then outgoing voters, then learners. */
    public List<Member> members() {
        List<Member> members = new ArrayList<>(voters);
        for (Member member : outgoing) {
            if (!voters.contains(member)) {
                members.add(member);
            }
        }
        for (Member member : learners) {
            if (!outgoing.contains(member)) {
                members.add(member);
            }
        }
        return members;
    }

    /** This configuration with {@code member} as a learner, whether or not it was a voter. */
    public Configuration withLearner(Member member) {
        return new Configuration(without(voters, member), outgoing, with(learners, member));
    }

    /** This configuration with {@code member} as a voter, whether or not it was a learner. */
    public Configuration withVoter(Member member) {
        return new Configuration(with(voters, member), outgoing, without(learners, member));
    }

    /** This configuration without {@code member}. */
    public Configuration without(Member member) {
        return new Configuration(without(voters, member), outgoing, without(learners, member));
    }

    /**
     * This configuration with {@code fresh} in place of {@code old}, such as a node's new disk for its lost one.
     *
     * @throws IllegalArgumentException if {@code old} is neither a voter nor a learner, or if a voter would replace a
     *     learner
     */
    public Configuration replacing(Member old, Member fresh) {
        if (!voters.contains(old) && !learners.contains(old)) {
            throw new IllegalArgumentException(old + " cannot be replaced: it is not in " + this);
        }
        return voters.contains(old)
                ? new Configuration(with(without(voters, old), fresh), outgoing, without(learners, fresh))
                : new Configuration(voters, outgoing, with(without(learners, old), fresh));
    }

    private static List<Member> with(List<Member> members, Member member) {
        List<Member> more = new ArrayList<>(members);
        int at = 0;
        while (at < more.size() && more.get(at).compareTo(member) < 0) {
            at++;
        }
        if (at == more.size() || !more.get(at).equals(member)) {
            more.add(at, member);
        }
        return more;
    }

    private static List<Member> without(List<Member> members, Member member) {
        List<Member> fewer = new ArrayList<>(members);
        fewer.remove(member);
        return fewer;
    }

    private static List<Member> ascending(String name, List<Member> members) {
        if (members.size() > MEMBERS_MAX) {
            throw new IllegalArgumentException(
                    "a configuration has at most " + MEMBERS_MAX + " " + name + ", not " + members.size());
        }
        for (int i = 1; i < members.size(); i++) {
            if (members.get(i - 1).compareTo(members.get(i)) >= 0) {
                throw new IllegalArgumentException(
                        name + " must be in ascending order of node and disk, without repeats: " + members);
            }
        }
        return List.copyOf(members);
    }
}
