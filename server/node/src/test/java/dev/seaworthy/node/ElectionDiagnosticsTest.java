package dev.seaworthy.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.engine.core.Effect;
import dev.seaworthy.engine.core.EntryId;
import dev.seaworthy.engine.core.Member;
import dev.seaworthy.engine.core.Message;
import dev.seaworthy.engine.core.Reason;
import dev.seaworthy.engine.core.RoleName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionDiagnosticsTest {
    private static final Member SELF = new Member(1, 1);
    private static final Member SECOND = new Member(2, 2);
    private static final Member THIRD = new Member(3, 3);

    private final List<String> lines = new ArrayList<>();
    private long nowMillis;
    private final ElectionDiagnostics elections = new ElectionDiagnostics(() -> nowMillis * 1_000_000, lines::add);

    @Test
    void failedElectionNamesTheSlowSyncAndEveryReply() {
        campaign(600);
        elections.onReceived(new Message.RequestVoteReply(SECOND, SELF, 5, false));
        elections.onReceived(new Message.RequestVoteReply(THIRD, SELF, 4, true));
        nowMillis += 900;
        become(RoleName.PRE_CANDIDATE, Reason.ELECTION_TIMEOUT);

        assertEquals(
                List.of("the election for term 5 failed after 1500 ms: its disk took 600 ms to sync its own vote;"
                        + " node 2 refused (it voted for another candidate, has a newer log, or is recovering);"
                        + " node 3 did not reply in time (it is down, unreachable, or has a slow disk)"),
                lines);
    }

    @Test
    void successfulElectionIsLoggedOnlyIfTheDiskDelayedIt() {
        campaign(5);
        become(RoleName.LEADER, Reason.ELECTION_WON);
        campaign(600);
        nowMillis += 600;
        become(RoleName.LEADER, Reason.ELECTION_WON);

        assertEquals(List.of("the election for term 5 took 1200 ms: its disk took 600 ms to sync its own vote"), lines);
    }

    @Test
    void repeatedPreVoteFailuresAreLoggedOncePerMinute() {
        for (int round = 0; round < 30; round++) {
            become(RoleName.PRE_CANDIDATE, Reason.ELECTION_TIMEOUT);
            elections.onSent(new Message.PreVote(SELF, SECOND, 5, EntryId.ZERO));
            nowMillis += 1000;
        }

        assertEquals(
                List.of("no quorum supports an election: node 2 did not reply in time"
                        + " (it is down, unreachable, or still hears a leader)"),
                lines);
    }

    private void campaign(long syncMillis) {
        become(RoleName.CANDIDATE, Reason.PRE_VOTE_WON);
        nowMillis += syncMillis;
        elections.onSent(new Message.RequestVote(SELF, SECOND, 5, EntryId.ZERO, false));
        elections.onSent(new Message.RequestVote(SELF, THIRD, 5, EntryId.ZERO, false));
    }

    private void become(RoleName role, Reason reason) {
        elections.onRoleChange(new Effect.ChangeRole(role, 5, 0, reason));
    }
}
