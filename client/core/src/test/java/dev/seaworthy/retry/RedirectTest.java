package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.retry.ClientEffect.Send;
import org.junit.jupiter.api.Test;

class RedirectTest {
    private final ClientCore core = new ClientCore(5, 1_000);

    @Test
    void namedMemberIsAskedNextAlthoughItHasFailedBefore() {
        core.query(0, new byte[0], false, 10_000);
        refuse(sent(0));

        Send second = sent(1);
        core.onRedirect(0);
        refuse(second);

        sent(0);
    }

    private void refuse(Send attempt) {
        core.onReply(0, attempt, new MemberReply.Failed(true, "not the leader"));
        core.onTime(0);
    }

    private Send sent(int member) {
        Send send = (Send) core.takeEffects().get(0);
        assertEquals(member, send.member());
        return send;
    }
}
