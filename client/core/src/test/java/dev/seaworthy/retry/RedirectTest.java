package dev.seaworthy.retry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seaworthy.retry.ClientEffect.Send;
import org.junit.jupiter.api.Test;

class RedirectTest {
    private static final MemberReply NOT_LEADER = new MemberReply.Failed(true, "not the leader");

    private final ClientCore core = new ClientCore(5, 1_000);

    @Test
    void namedMemberIsAskedNextAlthoughItHasFailedBefore() {
        core.query(0, new byte[0], false, 10_000);
        refuse(sent(0));

        Send second = sent(1);
        core.onNamed(0, NOT_LEADER);
        refuse(second);

        sent(0);
    }

    private void refuse(Send attempt) {
        core.onReply(0, attempt, NOT_LEADER);
        core.onTime(0);
    }

    private Send sent(int member) {
        Send send = (Send) core.takeEffects().get(0);
        assertEquals(member, send.member());
        return send;
    }
}
