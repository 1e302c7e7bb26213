package dev.seaworthy.sim.story;

import dev.seaworthy.sim.Violation;
import dev.seaworthy.sim.event.ClientEvent.RequestSent;
import dev.seaworthy.sim.event.FaultEvent;
import dev.seaworthy.sim.event.MachineEvent;
import dev.seaworthy.sim.event.MessageEvent.Held;
import dev.seaworthy.sim.event.MessageEvent.Sent;
import dev.seaworthy.sim.event.MessageType;
import dev.seaworthy.sim.event.Packet;
import dev.seaworthy.sim.event.ProtocolEvent.Committed;
import dev.seaworthy.sim.event.ProtocolEvent.EntriesAppended;
import dev.seaworthy.sim.event.ProtocolEvent.LogCompacted;
import dev.seaworthy.sim.event.ProtocolEvent.OwnEntryAppended;
import dev.seaworthy.sim.event.ProtocolEvent.ReadConfirmed;
import dev.seaworthy.sim.event.ProtocolEvent.RoleChanged;
import dev.seaworthy.sim.event.ProtocolEvent.SnapshotTaken;
import dev.seaworthy.sim.event.QuorumCount;
import dev.seaworthy.sim.event.RunEvent;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds events that had no part in the failure: reads, commits and a node's own snapshots, unless they belong to its
 * {@link Topic}; a heal with nothing to heal; and, if the failure is not about elections, the contest for votes, since
 * naming the leader is enough. For a single run.
 */
final class IrrelevantEvents {
    /** Properties that an election which has been won can break. */
    private static final List<String> ABOUT_VOTES = List.of(
            "ElectionSafety",
            "ElectedByQuorum",
            "TermIsMonotonic",
            "LeaderCompleteness",
            "LogMatching",
            "StateMachineSafety",
            "Campaign",
            "Transfer",
            "Failover");

    private final TreeSet<Integer> innocent = new TreeSet<>();

    IrrelevantEvents(List<TracedRun.Timed> all, Violation violation) {
        // The snapshots that nodes sent to others, as node and index.
        TreeSet<String> used = new TreeSet<>();
        TreeSet<String> harmed = new TreeSet<>();
        for (int i = 0; i < all.size(); i++) {
            RunEvent event = all.get(i).event();
            if (event instanceof Sent sent && sent.message().type() == MessageType.INSTALL_SNAPSHOT) {
                used.add(sent.node() + " " + sent.message().index());
            } else if (event instanceof FaultEvent.Healed && harmed.isEmpty()) {
                innocent.add(i);
            } else {
                follow(harmed, event);
            }
        }
        if (!ABOUT_VOTES.contains(violation.property()) && !violation.property().contains("Vote")) {
            leaveContestsOut(all, violation.violated().code().contains("VOTE"), Evidence.isAboutWaiting(violation));
        }
        List<Topic> topics = Topic.of(violation);
        boolean followsReads = topics.contains(Topic.READS) || Evidence.isAboutWaiting(violation);
        for (int i = 0; i < all.size(); i++) {
            RunEvent event = all.get(i).event();
            String own = ownSnapshot(event);
            boolean isOfLog = event instanceof Committed commit && isQuorum(commit.count())
                    || event instanceof RequestSent
                    || event instanceof EntriesAppended
                    || event instanceof OwnEntryAppended;
            if (own != null && !topics.contains(Topic.SNAPSHOTS) && !used.contains(own)
                    || !followsReads && event instanceof ReadConfirmed read && isQuorum(read.count())
                    || !followsReads && isOfLog && !topics.isEmpty()) {
                innocent.add(i);
            }
        }
    }

    private static boolean isQuorum(QuorumCount count) {
        return count == null || count.isQuorum();
    }

    /** The node and index of a snapshot that a node took for itself; null for other events. */
    private static String ownSnapshot(RunEvent event) {
        if (event instanceof SnapshotTaken taken) {
            return taken.node() + " " + taken.snapshot();
        }
        return event instanceof LogCompacted compacted ? compacted.node() + " " + compacted.snapshot() : null;
    }

    private void leaveContestsOut(List<TracedRun.Timed> all, boolean areVotesOfInterest, boolean waits) {
        // An election that has found no winner may be why the cluster waits.
        long wonTerm = all.stream()
                .mapToLong(it -> it.event() instanceof RoleChanged change && change.isLeader() ? change.term() : 0)
                .max()
                .orElse(0);
        for (int i = 0; i < all.size(); i++) {
            RunEvent event = all.get(i).event();
            Packet message =
                    event instanceof Sent sent ? sent.message() : event instanceof Held held ? held.message() : null;
            boolean isVote = message != null && message.type() == MessageType.REQUEST_VOTE_REPLY;
            boolean isRefusal =
                    message != null && !message.agrees() && (isVote || message.type() == MessageType.PRE_VOTE_REPLY);
            boolean isContest = event instanceof Sent && isVote
                    || event instanceof RoleChanged change && change.role().equals("CANDIDATE");
            long term = message != null ? message.term() : event instanceof RoleChanged change ? change.term() : 0;
            if ((!waits || term <= wonTerm) && (isRefusal || isContest && !areVotesOfInterest)) {
                innocent.add(i);
            }
        }
    }

    /** Whether the event with this number had no part in the failure. */
    boolean isIrrelevant(int number) {
        return innocent.contains(number);
    }

    /** Tracks what needs healing: active faults, and nodes that are down or paused. */
    private static void follow(TreeSet<String> harmed, RunEvent event) {
        if (event instanceof FaultEvent.Begun begun) {
            harmed.add("f" + begun.fault().id());
        } else if (event instanceof FaultEvent.Ended ended) {
            harmed.remove("f" + ended.fault().id());
        } else if (event instanceof MachineEvent.Crashed
                || event instanceof MachineEvent.Killed
                || event instanceof MachineEvent.Paused) {
            harmed.add(event.place());
        } else if (event instanceof MachineEvent.Started || event instanceof MachineEvent.Resumed) {
            harmed.remove(event.place());
        }
    }
}
