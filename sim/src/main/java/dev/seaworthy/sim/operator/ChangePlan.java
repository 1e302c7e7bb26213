package dev.seaworthy.sim.operator;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.sim.kernel.KeyedRandom;
import dev.seaworthy.sim.kernel.RandomStream;
import dev.seaworthy.sim.scenario.ActionKind;
import dev.seaworthy.sim.scenario.MembershipAction;
import java.util.ArrayList;
import java.util.List;

/**
 * Determines how to get from a configuration to the goal of an action, step by step: a new voter becomes a learner
 * first. The members concerned are chosen when the first configuration is seen, and do not change afterwards. For one
 * action; not thread safe.
 */
final class ChangePlan {
    private static final int LEAVES_FOR_GOOD = 1;
    private static final int FIFTY_PERCENT_PPM = 500_000;
    private static final int REPLACEMENT_ASKED_MAX = 40;

    private final MembershipAction action;
    private final Inventory inventory;
    private final boolean leaveForGood;
    private final List<Member> entering = new ArrayList<>();
    private final List<Member> leaving = new ArrayList<>();
    private boolean settled;
    /** How often a replacement for a lost disk was requested. */
    private int replacementAsked;

    ChangePlan(MembershipAction action, Inventory inventory, KeyedRandom draws) {
        this.action = action;
        this.inventory = inventory;
        leaveForGood = draws.chance(FIFTY_PERCENT_PPM, RandomStream.OPERATOR, action.id(), LEAVES_FOR_GOOD, 0);
    }

    /**
     * The next configuration to request.
     *
     * @param current the current configuration, which must not be joint
     * @param leader the node that is the leader
     * @return null if there is nothing to request, or nothing that could be requested without losing data
     */
    Configuration next(Configuration current, int leader) {
        if (action.kind() == ActionKind.REPLACE) {
            return sane(replacement(current), current);
        }
        if (!settled) {
            settled = true;
            settle(current, leader);
        }
        entering.removeIf(inventory::isGone);
        return sane(exchange(current), current);
    }

    private void settle(Configuration current, int leader) {
        switch (action.kind()) {
            case ADD_LEARNER -> enter(1, nonMembers(current));
            case PROMOTE -> enter(1, candidates(current));
            case DEMOTE -> leave(1, current.voters(), leader);
            case REMOVE -> leave(1, current.members(), leader);
            case SWAP -> {
                enter(action.count(), candidates(current));
                leave(action.count(), current.voters(), leader);
            }
            default -> throw new IllegalStateException("no member is chosen for " + action.kind());
        }
    }

    /** Machines that are not members of the configuration with any disk. */
    private List<Member> nonMembers(Configuration current) {
        List<Member> nonMembers = new ArrayList<>();
        for (int node = 1; node <= inventory.nodes(); node++) {
            int id = node;
            if (current.members().stream().noneMatch(member -> member.nodeId() == id)) {
                nonMembers.add(inventory.member(node));
            }
        }
        return nonMembers;
    }

    /** The members that could become voters, learners first. */
    private List<Member> candidates(Configuration current) {
        List<Member> candidates = new ArrayList<>(current.learners());
        candidates.addAll(nonMembers(current));
        return candidates;
    }

    private void enter(int count, List<Member> candidates) {
        for (Member candidate : candidates) {
            boolean suits =
                    action.node() == 0 || action.kind() == ActionKind.SWAP || candidate.nodeId() == action.node();
            if (suits && entering.size() < count && !inventory.isGone(candidate)) {
                entering.add(candidate);
            }
        }
    }

    /** Chooses the members that leave, beginning with that of the action's node, or of the leader if it names none. */
    private void leave(int count, List<Member> members, int leader) {
        long first = action.node() == 0 ? leader : action.node();
        int at = 0;
        while (at < members.size() && members.get(at).nodeId() != first) {
            at++;
        }
        if (at == members.size()) {
            return;
        }
        for (int i = 0; i < count && i < members.size(); i++) {
            leaving.add(members.get((at + i) % members.size()));
        }
    }

    private Configuration exchange(Configuration current) {
        boolean toVote = action.kind() != ActionKind.ADD_LEARNER;
        Configuration prepared = current;
        for (Member member : entering) {
            prepared = prepared.contains(member) ? prepared : prepared.withLearner(member);
        }
        if (!prepared.equals(current) || !toVote) {
            return prepared;
        }
        Configuration target = current;
        for (Member member : entering) {
            target = target.isVoter(member) ? target : target.withVoter(member);
        }
        boolean remove = action.kind() == ActionKind.REMOVE || action.kind() == ActionKind.SWAP && leaveForGood;
        for (Member member : leaving) {
            boolean lastVoter = target.voters().size() == 1 && target.isVoter(member);
            if (!lastVoter && target.contains(member)) {
                target = remove ? target.without(member) : target.isVoter(member) ? target.withLearner(member) : target;
            }
        }
        return target;
    }

    /** A machine's new disk first becomes a learner, and then takes the place of the lost one. */
    private Configuration replacement(Configuration current) {
        for (Member member : current.members()) {
            if (member.nodeId() > inventory.nodes()) {
                return current.without(member);
            }
            if (inventory.isGone(member)) {
                Member fresh = inventory.member((int) member.nodeId());
                if (!current.voters().contains(member) && current.voters().contains(fresh)) {
                    return current.without(member);
                }
                boolean inVain = ++replacementAsked > REPLACEMENT_ASKED_MAX;
                boolean lastVoter = current.isVoter(member) && current.voters().size() == 1;
                if (inVain && !lastVoter) {
                    // A lost member of an older release must be removed before learners can be added.
                    return current.without(member);
                }
                return current.contains(fresh) || !current.isVoter(member)
                        ? current.replacing(member, fresh)
                        : current.withLearner(fresh);
            }
        }
        return current;
    }

    /**
     * An operator who replaces disks knows which are gone. Only the leader knows which have lost entries, and it
     * refuses such a change.
     */
    private Configuration sane(Configuration target, Configuration current) {
        if (target.equals(current)) {
            return null;
        }
        long gone = target.voters().stream().filter(inventory::isGone).count();
        return 2 * gone < target.voters().size() ? target : null;
    }
}
