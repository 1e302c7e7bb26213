package dev.seaworthy.engine.group;

import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.PeerStatus;
import dev.seaworthy.engine.core.RaftCore;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.engine.host.ReplicaControl;
import java.util.function.ToLongFunction;

/**
 * Decides when the heartbeats of the hosts replace those of one replica. The package description has the protocol.
 *
 * <p>A leader goes quiet in two steps: when it is idle at a heartbeat it makes that a roll call, and it is quiet once
 * every reachable member has answered. The answers prove that they know the commit index and the leader.
 */
final class GroupLiveness {
    private final HostContext host;
    private final long groupId;
    private final RaftCore core;
    private final ReplicaControl control;
    private final TurnObserver turns;

    /** The term that this replica has claimed to lead, and has not resigned; 0 if there is none. */
    private long claimedTerm;

    private long rollCall;
    private boolean quietLeader;
    private boolean wakeWanted;

    /** When the leader was last woken, or its contacts were last taken from the hosts' heartbeats. */
    private long uncertainUntilNanos = Long.MIN_VALUE;

    /** The process that has claimed to lead {@link #leaderTerm}, and has not resigned; null if there is none. */
    private PeerProcess leaderProcess;

    private long leaderTerm;

    GroupLiveness(HostContext host, long groupId, RaftCore core, ReplicaControl control, TurnObserver turns) {
        this.host = host;
        this.groupId = groupId;
        this.core = core;
        this.control = control;
        this.turns = turns;
    }

    /** Returns the term that a frame sent now claims to lead; 0 for none. */
    long claim() {
        if (core.role() != RoleName.LEADER) {
            return 0;
        }
        claimedTerm = core.term();
        return claimedTerm;
    }

    void onClaim(PeerProcess process, long term) {
        if (term >= leaderTerm) {
            leaderProcess = process;
            leaderTerm = term;
        }
    }

    /** Returns whether the replica has to run. */
    boolean onResigned(PeerProcess process, long term) {
        if (process != leaderProcess || term < leaderTerm) {
            return false;
        }
        host.probe(HostProbe.RESIGNATION_RECEIVED);
        if (reliesOnLeaderProcess()) {
            // The replica's own timeout may have passed long ago. A fresh random part keeps elections apart.
            long expiredNanos = host.now - host.options.limits().electionTimeoutMinNanos();
            reportContact(leader -> expiredNanos);
        }
        leaderProcess = null;
        return true;
    }

    /** Makes a leader send heartbeats again. Returns whether the replica has to run for that. */
    boolean wake() {
        rollCall = 0;
        uncertainUntilNanos = host.now;
        wakeWanted = quietLeader;
        return quietLeader;
    }

    /** Returns whether the replica has to run. */
    boolean onPeerDown(PeerProcess process) {
        if (quietLeader && !core.isIdle(host.peers::isUp, 0)) {
            host.probe(HostProbe.QUIET_LEADER_LOSES_QUORUM);
            return true;
        }
        return process == leaderProcess;
    }

    private void reportContact(ToLongFunction<Member> contactNanos) {
        turns.onHostContact(contactNanos);
        core.onHostContact(host.now, contactNanos);
    }

    private boolean reliesOnLeaderProcess() {
        return leaderProcess != null && core.term() == leaderTerm && core.leaderId() == leaderProcess.nodeId();
    }

    void beforeRun() {
        if (quietLeader) {
            reportContact(host.peers::contactNanos);
            uncertainUntilNanos = host.now;
            quietLeader = !wakeWanted;
            wakeWanted = false;
        } else if (reliesOnLeaderProcess()) {
            reportContact(leader -> leaderProcess.contactNanos);
        } else if (rollCall == 0 && host.now >= core.nextDeadlineNanos() && isIdleLeader()) {
            rollCall = core.onRollCall(host.now);
        }
    }

    void afterRun() {
        boolean leads = core.role() == RoleName.LEADER && !core.isHalted();
        if (claimedTerm != 0 && (!leads || core.term() != claimedTerm)) {
            host.peers.resign(groupId, claimedTerm);
            claimedTerm = 0;
        }
        if (!quietLeader && rollCall == 0) {
            return;
        }
        if (!isIdleLeader()) {
            quietLeader = false;
            rollCall = 0;
        } else if (!quietLeader && core.isIdle(host.peers::isUp, rollCall)) {
            host.probe(HostProbe.LEADER_GOES_QUIET);
            quietLeader = true;
        }
    }

    private boolean isIdleLeader() {
        return core.role() == RoleName.LEADER && !control.awaitsRollCall() && core.isIdle(host.peers::isUp, 0);
    }

    /** Whether a member's replica, and not only its host, is known to follow this leader. */
    boolean isFollowedBy(PeerStatus peer) {
        return quietLeader ? !wakeWanted : peer.contactNanos() > uncertainUntilNanos;
    }

    /** Whether the replica needs none of its core's timers. */
    boolean isQuiet() {
        return quietLeader || reliesOnLeaderProcess() && leaderProcess.up && core.isIdle(member -> true, 0);
    }
}
