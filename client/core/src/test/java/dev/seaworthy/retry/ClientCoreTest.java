package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.seaworthy.retry.ClientEffect.Complete;
import dev.seaworthy.retry.ClientEffect.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientCoreTest {
    private static final long ATTEMPT = 6_400;
    private static final long NEVER = Long.MAX_VALUE;
    private static final byte[] BYTES = {1};
    private static final SessionId SESSION = new SessionId(7, 1);
    private static final MemberReply DOWN = new MemberReply.Failed(true, "down");

    private final ClientCore core = new ClientCore(3, ATTEMPT);
    private long now;

    @Test
    void commandsGoToTheLeaderAndStaleQueriesToTheNearestMember() {
        core.onLeader(2);
        assertEquals(2, firstCommand().member());
        core.query(now, BYTES, true, NEVER);
        assertEquals(0, only(Send.class).member());
    }

    @Test
    void silentLeaderIsAvoidedForAWhileDespiteHints() {
        firstCommand();
        waitForAlarm();
        assertEquals(1, only(Send.class).member());
        core.onLeader(0);
        assertEquals(1, core.preferredMember(now));
        assertEquals(0, core.preferredMember(now + 15 * ATTEMPT));
    }

    @Test
    void deadlinesShorterThanAnAttemptStillLeadAwayFromSilentMembers() {
        for (int member = 0; member < 3; member++) {
            core.execute(now, BYTES, now + 10);
            assertEquals(member, only(Send.class).member());
            waitForAlarm();
            assertInstanceOf(
                    RequestOutcome.Unavailable.class, only(Complete.class).outcome());
        }
        assertEquals(NEVER, core.nextDeadlineNanos());
    }

    @Test
    void allMembersAreAskedInTurnWithGrowingPausesBetweenTheRounds() {
        core.query(now, BYTES, false, NEVER);
        List<Long> pauses = new ArrayList<>();
        for (int attempt = 0; attempt < 18; attempt++) {
            Send send = only(Send.class);
            assertEquals(attempt % 3, send.member());
            core.onReply(now, send, DOWN);
            if (core.nextDeadlineNanos() > now) {
                pauses.add(core.nextDeadlineNanos() - now);
            }
            waitForAlarm();
        }
        assertEquals(List.of(101L, 201L, 401L, 801L, 1601L, 1601L), pauses);
    }

    @Test
    void queryIsSentAgainOnlyToAMemberWhoseAttemptHasEnded() {
        long deadline = 100 * ATTEMPT;
        core.query(now, BYTES, false, deadline);
        List<Send> attempts = new ArrayList<>();
        for (int member = 0; member < 3; member++) {
            attempts.add(only(Send.class));
            assertEquals(deadline - now, attempts.get(member).timeoutNanos());
            waitForAlarm();
        }
        assertEquals(List.of(0, 1, 2), attempts.stream().map(Send::member).toList());
        assertEquals(List.of(), core.takeEffects());
        assertEquals(deadline, core.nextDeadlineNanos());

        core.onReply(now, attempts.get(1), DOWN);
        waitForAlarm();
        assertEquals(1, only(Send.class).member());

        core.onReply(now, attempts.get(0), new MemberReply.Answered(BYTES));
        assertInstanceOf(RequestOutcome.Done.class, only(Complete.class).outcome());
    }

    @Test
    void commandThatGetsNoSessionReportsWhy() {
        core.execute(now, BYTES, 10);
        core.onReply(now, only(Send.class), DOWN);
        waitForAlarm();
        only(Send.class);
        waitForAlarm();
        assertEquals(
                new RequestOutcome.Unavailable("down"), only(Complete.class).outcome());
    }

    @Test
    void aCommandThatWasNotExecutedMovesToANewSession() {
        core.onReply(now, firstCommand(), new MemberReply.Expired());
        SessionId next = new SessionId(7, 9);
        core.onReply(now, only(Send.class), new MemberReply.Opened(next));
        assertEquals(new MemberCall.Execute(next, 1, 1, BYTES), only(Send.class).call());
    }

    @Test
    void sessionsThatKeepExpiringAreReplacedAfterPausesThatDiffer() {
        Send command = firstCommand();
        List<Long> pauses = new ArrayList<>();
        for (int session = 10; session < 20; session++) {
            long expiredNanos = now;
            core.onReply(now, command, new MemberReply.Expired());
            if (session > 11) {
                assertEquals(List.of(), core.takeEffects());
                waitForAlarm();
                pauses.add(now - expiredNanos);
            }
            core.onReply(now, only(Send.class), new MemberReply.Opened(new SessionId(7, session)));
            command = only(Send.class);
        }
        assertEquals(4, pauses.stream().skip(4).distinct().count(), pauses::toString);
    }

    @Test
    void aRefusalAfterAnUnansweredAttemptLeavesTheOutcomeUnknown() {
        firstCommand();
        waitForAlarm();
        core.onReply(now, only(Send.class), new MemberReply.Refused("no"));
        assertEquals(new RequestOutcome.Unknown("no"), only(Complete.class).outcome());
    }

    @Test
    void closingEndsSentCommandsAsUnknownAndWaitingOnesAsNotExecuted() {
        firstCommand();
        for (int i = 0; i < ClientCore.SEQUENCES_MAX; i++) {
            core.execute(now, BYTES, NEVER);
        }
        assertEquals(63, core.takeEffects().size());
        assertEquals(Optional.of(SESSION), core.close());
        List<ClientEffect> ends = core.takeEffects();
        assertInstanceOf(RequestOutcome.Unknown.class, ((Complete) ends.get(63)).outcome());
        assertInstanceOf(RequestOutcome.Unavailable.class, ((Complete) ends.get(64)).outcome());
    }

    private Send firstCommand() {
        core.execute(now, BYTES, NEVER);
        core.onReply(now, only(Send.class), new MemberReply.Opened(SESSION));
        return only(Send.class);
    }

    private void waitForAlarm() {
        now = core.nextDeadlineNanos();
        core.onTime(now);
    }

    private <E> E only(Class<E> kind) {
        List<ClientEffect> effects = core.takeEffects();
        assertEquals(1, effects.size(), effects::toString);
        return assertInstanceOf(kind, effects.get(0));
    }
}
