package dev.seaworthy.retry;

import static dev.seaworthy.retry.ClientCoreHarness.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seaworthy.retry.ClientEffect.Send;
import dev.seaworthy.retry.StoreReply.EventPage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventCursorTest {
    private final ClientCoreHarness client = new ClientCoreHarness();
    private final EventCursor cursor = new EventCursor("jobs", 0);

    @BeforeEach
    void establish() {
        client.core.awaitEvents(0, cursor);
        assertEquals(new StoreCall.AwaitEvents("jobs", 0, 0), client.lastSend().call());
        client.reply(new EventPage(7, 5, ""));
    }

    @Test
    void silentMemberIsLeftAndItsLateAnswerIgnored() {
        long request = client.core.awaitEvents(0, cursor);
        Send silent = client.lastSend();
        client.runUntil(3 * SECOND);
        assertEquals(silent, client.lastSend());
        client.runUntil(4 * SECOND);
        assertNotEquals(silent.member(), client.lastSend().member());
        assertEquals(silent.call(), client.lastSend().call());
        client.reply(new EventPage(7, 9, "first"));
        client.reply(silent, new EventPage(7, 6, "late"));
        assertEquals(new RequestOutcome.Returned(new EventPage(7, 9, "first")), client.outcome(request));

        client.core.awaitEvents(client.now, cursor);
        assertEquals(
                new StoreCall.AwaitEvents("jobs", 9, 2 * SECOND),
                client.failOver().call());
    }

    @Test
    void pageOfAnotherClusterEndsTheSubscription() {
        long request = client.core.awaitEvents(0, cursor);
        client.reply(new EventPage(8, 9, ""));
        String reason = assertInstanceOf(RequestOutcome.EventsMissed.class, client.outcome(request))
                .reason();
        assertTrue(reason.contains("changed from 7 to 8"), reason);
    }
}
