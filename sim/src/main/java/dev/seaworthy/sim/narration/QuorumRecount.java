package dev.seaworthy.sim.narration;

import dev.seaworthy.engine.core.Configuration;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.event.Members;
import dev.seaworthy.sim.event.QuorumCount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Recounts, independently of the core, the copies and answers by which a leader commits entries and confirms reads: in
 * the latest configuration it has adopted, committed or not (§6), from the messages it has received. If they are too
 * few, the recount says so, and whether they would have sufficed in an earlier configuration. Judges and changes
 * nothing. Fed only if the run is traced. Not thread safe.
 */
public final class QuorumRecount {
    /** The configurations that the process has adopted, by the index of their entries. */
    private final TreeMap<Long, Configuration> configurations = new TreeMap<>();

    /** Per member, the newest read of this leadership that it has answered. */
    private final LinkedHashMap<Member, Long> answered = new LinkedHashMap<>();

    /** Per member, its matchIndex as known to the leader; kept here because a core that steps down forgets it. */
    private final LinkedHashMap<Member, Long> matched = new LinkedHashMap<>();

    private boolean leading;

    /** A message is about to be handled. */
    public void onMessage(Message message, RaftCore core) {
        refreshMatchIndexes(core);
        if (message instanceof Message.AppendEntriesReply reply && reply.term() == core.term()) {
            answered.merge(reply.from(), reply.readSequence(), Math::max);
            if (reply.success()) {
                matched.merge(reply.from(), reply.index(), Math::max);
            }
        }
    }

    /** The core has emitted an effect. Called in the order of the effects. */
    public void decided(Effect effect, RaftCore core) {
        refreshMatchIndexes(core);
        if (effect instanceof Effect.ActivateConfiguration active) {
            configurations.tailMap(active.index(), true).clear();
            configurations.put(active.index(), active.configuration());
        } else if (effect instanceof Effect.ChangeRole role) {
            leading = role.role() == RoleName.LEADER;
            answered.clear();
        }
    }

    private void refreshMatchIndexes(RaftCore core) {
        if (core.role() == RoleName.LEADER) {
            matched.clear();
            core.status().peers().forEach(peer -> matched.put(peer.member(), peer.matchIndex()));
        }
    }

    /** The configuration before the one that an entry brings, null if there is none. */
    public Members before(long index) {
        Map.Entry<Long, Configuration> before = configurations.lowerEntry(index);
        return before == null || before.getValue().voters().isEmpty() ? null : EventEmitter.members(before.getValue());
    }

    /** Whether the replica leads, so that it has to count. */
    boolean counts() {
        return leading && !configurations.isEmpty();
    }

    /** The copies of an entry that the leader commits; null if the node does not lead. */
    public QuorumCount copies(long index, RaftCore core) {
        if (!counts()) {
            return null;
        }
        Configuration inForce = configurations.lastEntry().getValue();
        List<Member> have = filter(allMembers(inForce, core), membersHolding(index, core));
        boolean isOwnOnlyInMemory = !have.contains(core.self()) && inForce.isVoter(core.self());
        String own = isOwnOnlyInMemory ? "; its own copy is not known to be on its disk" : "";
        return count(QuorumCount.Of.COPIES, inForce, have, own);
    }

    /** The members that confirmed the leader since a read arrived; null if the node does not lead. */
    public QuorumCount acknowledgements(long sequence, RaftCore core) {
        if (!counts()) {
            return null;
        }
        Configuration inForce = configurations.lastEntry().getValue();
        List<Member> have = filter(
                allMembers(inForce, core),
                member -> member.equals(core.self()) || answered.getOrDefault(member, 0L) >= sequence);
        return count(QuorumCount.Of.ACKNOWLEDGEMENTS, inForce, have, "");
    }

    private QuorumCount count(QuorumCount.Of of, Configuration inForce, List<Member> have, String remark) {
        return new QuorumCount(
                of,
                EventEmitter.names(filter(have, inForce::isVoter)),
                voters(inForce),
                needed(inForce),
                configurations.lastKey(),
                isQuorum(inForce, have),
                EventEmitter.names(filter(have, member -> !inForce.isVoter(member))),
                remark + elsewhere(inForce, have));
    }

    /** Names an earlier configuration in which the members would be a quorum, if they are none in the one in force. */
    private String elsewhere(Configuration inForce, List<Member> have) {
        if (isQuorum(inForce, have)) {
            return "";
        }
        for (Map.Entry<Long, Configuration> earlier : configurations
                .headMap(configurations.lastKey(), false)
                .descendingMap()
                .entrySet()) {
            if (isQuorum(earlier.getValue(), have)) {
                return "; in the earlier configuration of entry " + earlier.getKey() + ", " + voters(earlier.getValue())
                        + ", it would be a quorum";
            }
        }
        return "; this is not a quorum";
    }

    private static String voters(Configuration configuration) {
        String voters = "voters " + EventEmitter.names(configuration.voters());
        return configuration.isJoint() ? voters + " and " + EventEmitter.names(configuration.outgoing()) : voters;
    }

    private static String needed(Configuration configuration) {
        String needed = String.valueOf(configuration.voters().size() / 2 + 1);
        return configuration.isJoint()
                ? needed + " and " + (configuration.outgoing().size() / 2 + 1)
                : needed;
    }

    private static boolean isQuorum(Configuration configuration, List<Member> have) {
        return isMajority(configuration.voters(), have)
                && (!configuration.isJoint() || isMajority(configuration.outgoing(), have));
    }

    private static boolean isMajority(List<Member> of, List<Member> have) {
        return 2 * filter(of, have::contains).size() > of.size();
    }

    /** Selects the members known to have every entry up to {@code index}, durably. */
    private Predicate<Member> membersHolding(long index, RaftCore core) {
        return member ->
                member.equals(core.self()) ? core.durableIndex() >= index : matched.getOrDefault(member, 0L) >= index;
    }

    /** The members of the configuration, and any others to which the leader replicates. */
    private List<Member> allMembers(Configuration inForce, RaftCore core) {
        List<Member> all = new ArrayList<>(inForce.members());
        List<Member> others = new ArrayList<>(matched.keySet());
        others.add(core.self());
        others.stream().filter(other -> !all.contains(other)).forEach(all::add);
        all.sort(Comparator.comparingLong(Member::nodeId));
        return all;
    }

    private static List<Member> filter(List<Member> members, Predicate<Member> which) {
        return members.stream().filter(which).toList();
    }
}
