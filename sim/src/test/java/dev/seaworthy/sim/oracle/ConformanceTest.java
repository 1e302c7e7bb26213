package dev.seaworthy.sim.oracle;

import static dev.seaworthy.sim.oracle.ScriptedRun.member;

import dev.seaworthy.engine.core.Chunk;
import dev.seaworthy.engine.core.CoreOptions;
import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.Entries;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.HardState;
import dev.seaworthy.engine.core.Limits;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import dev.seaworthy.sim.oracle.conformance.ProtocolConformanceOracles;
import org.junit.jupiter.api.Test;

/** Node 1 leads term 1, and all three nodes have its entries 1 to 9. Every rule is broken once. */
class ConformanceTest {
    private static final Limits LIMITS = new Limits(150, 300, 50, 1000, 2, 2, 2000, 5000, 1500, 100, 5, 100_000, 0);
    private static final EntryId LAST = new EntryId(1, 9);
    private static final EntryId EARLIER = new EntryId(1, 8);

    @Test
    void aVoteNeedsARequestALogThatIsNotBehindAndNoLiveLeader() {
        Message grant = new Message.PreVoteReply(member(2), member(3), 1, true);
        Message request = new Message.PreVote(member(3), member(2), 1, LAST);
        follower().at(150).gets(request).sends(grant).run.assertLegal();
        follower().at(149).gets(request).sends(grant).breaks("VoteGranted", "a leader may rely on it");
        follower().at(150).sends(grant).breaks("VoteGranted", "without a request");
        follower()
                .at(150)
                .gets(new Message.PreVote(member(3), member(2), 1, EARLIER))
                .sends(grant)
                .breaks("VoteGranted", "log ends at 8@1");
        follower()
                .at(150)
                .does(new Effect.Ignore(request, Reason.LEADER_ALIVE))
                .breaks("VoteGranted", "owes that to no leader");
        follower().saves(2, null).restsUntil(200).breaks("VoteGranted", "without a message");
        follower()
                .gets(new Message.RequestVote(member(3), member(2), 2, LAST, false))
                .saves(2, null)
                .breaks("VoteGranted", "followed the candidate");
        follower()
                .gets(new Message.RequestVote(member(3), member(2), 2, LAST, true))
                .saves(2, null)
                .saves(2, member(3))
                .run
                .assertLegal();
    }

    @Test
    void campaignNeedsATimeoutAndPreVotesOrACurrentTimeoutNow() {
        Effect asks = new Effect.ChangeRole(RoleName.PRE_CANDIDATE, 1, 0, Reason.ELECTION_TIMEOUT);
        follower()
                .at(150)
                .does(asks)
                .gets(new Message.PreVoteReply(member(3), member(2), 1, true))
                .saves(2, member(2))
                .run
                .assertLegal();
        follower().at(149).does(asks).breaks("Campaign", "before its election timeout");
        follower().at(150).does(asks).saves(2, member(2)).breaks("Campaign", "with neither");
        follower()
                .gets(new Message.TimeoutNow(member(1), member(2), 1, LAST))
                .saves(2, member(2))
                .run
                .assertLegal();
        follower()
                .gets(new Message.TimeoutNow(member(1), member(2), 1, EARLIER))
                .saves(2, member(2))
                .breaks("Campaign", "with neither");
        follower()
                .sends(new Message.RequestVote(member(2), member(3), 1, LAST, true))
                .breaks("Campaign", "pretends");
        follower().sends(new Message.PreVote(member(2), member(3), 1, EARLIER)).breaks("Campaign", "as if its log");
        follower().restsUntil(451).breaks("Campaign", "would sleep");
    }

    @Test
    void replyAcknowledgesWhatTheMessageProves() {
        follower().gets(append(9)).restsUntil(200).breaks("Reply", "does not answer");
        follower().sends(reply(true, 9)).breaks("Reply", "has not sent");
        follower().gets(append(9)).sends(reply(false, 9)).breaks("Reply", "refuses");
        follower().gets(append(10)).sends(reply(true, 9)).breaks("Reply", "does not fit");
        follower().gets(append(8)).sends(reply(true, 9)).breaks("Reply", "a message that ends at");
        follower().gets(append(10)).sends(reply(false, 10)).breaks("Reply", "instead of 9@1");
        follower().gets(append(8)).does(new Effect.AdvanceCommit(9)).breaks("Reply", "does not prove");
        follower()
                .gets(append(9))
                .sends(new Message.AppendEntriesReply(member(2), member(1), 1, true, 9, EntryId.ZERO, 4, 0))
                .breaks("Reply", "confirms the read 4");
    }

    @Test
    void leaderSendsMissingEntriesOnceAndWithinTheLimits() {
        leader().ships(3, 4)
                .ships(5, 6)
                .gets(reply(false, 4))
                .ships(3, 4)
                .restsUntil(50)
                .run
                .assertLegal();
        leader().ships(2, 3).breaks("Flow", "has acknowledged");
        leader().ships(3, 4).ships(5, 6).ships(3, 4).breaks("Flow", "refused nothing");
        leader().ships(3, 5).breaks("Flow", "3 entries");
        leader().ships(3, 4).ships(5, 6).ships(7, 8).breaks("Flow", "2 messages");
        leader().ships(3, 4).ships(3, 4).ships(3, 4).ships(3, 4).breaks("Flow", "without waiting");
        leader().ships(3, 4).ships(5, 6).gets(reply(true, 6)).restsUntil(50).breaks("Flow", "answered everything");
        leader().ships(3, 2).ships(3, 2).at(49).ships(3, 2).breaks("Flow", "says nothing new");
        leader().restsUntil(51).breaks("Flow", "no heartbeat");
        leader().shipsSnapshot(2, 100).breaks("Flow", "does not need");
        leader().shipsSnapshot(3, 101).breaks("Flow", "101 bytes");
    }

    @Test
    void aLeaderStepsDownExactlyWhenItsQuorumIsSilent() {
        Effect stepDown = new Effect.ChangeRole(RoleName.FOLLOWER, 1, 0, Reason.QUORUM_LOST);
        leader().at(300).does(stepDown).run.assertLegal();
        leader().at(299).does(stepDown).breaks("Flow", "has answered in time");
        leader().at(350).restsUntil(0).breaks("Flow", "leads on");
    }

    /** Node 2, which has answered a heartbeat at time 0. */
    private static Watched follower() {
        return new Watched(2)
                .gets(append(9))
                .does(new Effect.ChangeRole(RoleName.FOLLOWER, 1, 1, Reason.LEADER_FOUND))
                .sends(reply(true, 9))
                .restsUntil(200);
    }

    /** Node 1, to which node 2 has acknowledged entry 2 at time 0. */
    private static Watched leader() {
        return new Watched(1)
                .does(new Effect.ChangeRole(RoleName.LEADER, 1, 1, Reason.ELECTION_WON))
                .gets(reply(true, 2));
    }

    private static Message.AppendEntries append(long prevIndex) {
        return new Message.AppendEntries(member(1), member(2), 1, new EntryId(1, prevIndex), 9, 0, 0, Entries.NONE);
    }

    private static Message reply(boolean success, long index) {
        return new Message.AppendEntriesReply(member(2), member(1), 1, success, index, EntryId.ZERO, 0, 0);
    }

    private static final class Watched {
        final ScriptedRun run = ScriptedRun.withLeader(3, 9);
        final ProtocolConformanceOracles conduct;

        Watched(int node) {
            conduct = new ProtocolConformanceOracles(run.oracles, CoreOptions.of(member(node), LIMITS, 1), 0);
        }

        Watched at(long nanos) {
            conduct.onTurn(nanos);
            return this;
        }

        Watched gets(Message message) {
            conduct.onReceived(message);
            return this;
        }

        Watched does(Effect effect) {
            conduct.onEffect(effect);
            return this;
        }

        Watched sends(Message message) {
            return does(new Effect.Send(message, 0));
        }

        Watched saves(long term, Member vote) {
            return does(new Effect.SaveHardState(new HardState(term, vote, 0, false), 1));
        }

        Watched ships(long first, long last) {
            return does(new Effect.SendEntries(append(first - 1), last));
        }

        Watched shipsSnapshot(long index, int bytes) {
            return does(new Effect.SendChunk(
                    new Message.InstallSnapshot(member(1), member(2), 1, run.snapshot(index, 1), 0, Chunk.NONE),
                    bytes));
        }

        Watched restsUntil(long nanos) {
            conduct.onTurnEnded(nanos);
            return this;
        }

        void breaks(String property, String words) {
            run.assertBroken(property, words);
        }
    }
}
