package dev.seaworthy.engine.core;

import static dev.seaworthy.engine.core.CoreHarness.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClocklessCoreTest {
    private final CoreHarness node = new CoreHarness(
            new RaftCore(
                    new CoreOptions(member(1), Limits.DEFAULT, 1, 0, new ClockBound(0), Capabilities.ALL),
                    CoreStart.of(Configuration.ofVoters(CoreHarness.members(2)), HardState.INITIAL, Entries.NONE, 0)),
            List.of(),
            ClocklessCore.NOW);
    private final ClocklessCore clockless = new ClocklessCore(node.core);

    @BeforeEach
    void elect() {
        node.core.onStart(node.now);
        assertFalse(clockless.fire(ClocklessCore.Timer.ELECTION), "the promise of a start has to run out first");
        clockless.elapse();
        assertFalse(clockless.fire(ClocklessCore.Timer.HEARTBEAT));
        fire(ClocklessCore.Timer.ELECTION);
        node.receive(new Message.PreVoteReply(member(2), member(1), 0, true));
        node.persistAll();
        node.receive(new Message.RequestVoteReply(member(2), member(1), 1, true));
        node.flush();
        node.forget();
        assertEquals(RoleName.LEADER, node.core.role());
    }

    @Test
    void eachTimerOfALeaderFiresAlone() {
        assertFalse(clockless.fire(ClocklessCore.Timer.TRANSFER));
        node.core.onTransfer(node.now, 2);
        fire(ClocklessCore.Timer.TRANSFER);
        assertEquals(List.of(new Effect.EndTransfer(member(2), Reason.TRANSFER_TIMED_OUT)), node.effects);
        fire(ClocklessCore.Timer.HEARTBEAT);
        assertFalse(node.left.isEmpty());
        fire(ClocklessCore.Timer.QUORUM);
        assertEquals(RoleName.FOLLOWER, node.core.role());
        assertFalse(node.core.isHalted());
    }

    @Test
    void timeThatElapsesEndsTheLeaseAndThatOfRoundsInFlight() {
        confirm(1);
        fire(ClocklessCore.Timer.HEARTBEAT);
        assertTrue(node.core.holdsLease());
        clockless.elapse();
        confirm(2);
        assertFalse(node.core.holdsLease());
    }

    private void confirm(long round) {
        node.receive(new Message.AppendEntriesReply(member(2), member(1), 1, true, 0, EntryId.ZERO, round, 0));
    }

    private void fire(ClocklessCore.Timer timer) {
        assertTrue(clockless.fire(timer));
        node.flush();
    }
}
